import type { HandlersOf } from '#shared/ipc/index.ts'

export function createPromotionHandlers<Dependencies>(_deps: Dependencies): HandlersOf<'promotion'> {
  return {}
}
