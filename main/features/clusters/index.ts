import type { HandlersOf } from '#shared/ipc/index.ts'

export function createClusterHandlers<Dependencies>(_deps: Dependencies): HandlersOf<'clusters'> {
  return {}
}
