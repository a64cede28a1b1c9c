import type { HandlersOf } from '#shared/ipc/index.ts'

export function createDriftHandlers<Dependencies>(_deps: Dependencies): HandlersOf<'drift'> {
  return {} as HandlersOf<'drift'>
}
