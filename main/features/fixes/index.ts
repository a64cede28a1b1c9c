import type { HandlersOf } from '#shared/ipc/index.ts'

export function createFixHandlers(): HandlersOf<'fixes'> {
  return { 'fixes.advise': async () => ({ fixes: [], change: null, differences: [] }) }
}
