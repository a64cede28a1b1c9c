import type { HandlersOf } from '#shared/ipc/index.ts'

export function createReportHandlers<Dependencies>(_deps: Dependencies): HandlersOf<'report'> {
  return {}
}
