import { Observable, observeState } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { Throttled } from '../throttle.ts'
import { WindowIndexes } from './windowIndexes.ts'

/**
 * Implements the `host.*` methods for a browser, which has no launch requests or native dialogs.
 * @param reconnect triggered when the browser comes back online, since it shares this machine's network
 */
export function createBrowserHostHandlers(wake: Pick<Throttled, 'trigger'>): HandlersOf<'host'> {
  const indexes = new WindowIndexes()
  const desktopOnly = async (): Promise<never> => {
    throw appError('invalid', 'This action is available only in the desktop app.')
  }
  return {
    'host.window': ({ page }, notify) => {
      const { index, release } = indexes.claim(page)
      return { ...observeState(new Observable(index), notify), close: release }
    },
    'host.newWindow': desktopOnly,
    'host.openLink': desktopOnly,
    'host.requests': (_params, notify) => observeState(new Observable([]), notify),
    'host.acknowledge': async () => null,
    'host.setMenuState': async () => null,
    'host.online': async () => wake.trigger(),
    'host.pickPaths': async () => {
      throw appError(
        'invalid',
        'The file picker is unavailable in a browser. Type or paste the path instead.',
      )
    },
  }
}
