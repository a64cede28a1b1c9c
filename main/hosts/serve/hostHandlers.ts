import { Observable, observeState } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { Throttled } from '../throttle.ts'
import { WindowIndexes } from './windowIndexes.ts'

/**
 * Implements the `host.*` methods for a browser, which has no launch requests or native dialogs.
 * @param reconnect triggered when the browser comes back online, since it shares this machine's network
 */
export function createBrowserHostHandlers(reconnect: Pick<Throttled, 'trigger'>): HandlersOf<'host'> {
  const windowIndexes = new WindowIndexes()
  const rejectDesktopOnly = async (): Promise<never> => {
    throw appError('invalid', 'This action is available only in the desktop app.')
  }
  return {
    'host.window': ({ page }, notify) => {
      const { index, release } = windowIndexes.claim(page)
      return { ...observeState(new Observable(index), notify), close: release }
    },
    'host.newWindow': rejectDesktopOnly,
    'host.openLink': rejectDesktopOnly,
    'host.requests': (_params, notify) => observeState(new Observable([]), notify),
    'host.acknowledge': async () => null,
    'host.setMenuState': async () => null,
    'host.online': async () => reconnect.trigger(),
    'host.pickPaths': async () => {
      const message = 'The file picker is unavailable in a browser. Type or paste the path instead.'
      throw appError('invalid', message)
    },
  }
}
