import { findAccessibleNamespaces, guessNamespaces, type OpenContexts } from '#main/cluster/api/index.ts'
import { type Clock, Observable, observeState, once } from '#shared/async/index.ts'
import { isCanceled } from '#shared/errors/index.ts'
import type { HandlersOf, NamespaceList } from '#shared/ipc/index.ts'
import { backgroundStoreFactory, ObjectWatchHandle } from './objectStore.ts'
import type { ObjectWatch, Watches } from './types.ts'

const namespaceWatchTarget = {
  resource: { group: '', version: 'v1', resource: 'namespaces' },
  namespace: '',
  labelSelector: '',
  fieldSelector: '',
}

/** Serves the namespace names of a context and keeps them current. */
export function namespaceHandlers(
  contexts: OpenContexts,
  watches: Watches,
  clock: Clock,
): Pick<HandlersOf<'resources'>, 'resources.namespaces'> {
  return {
    'resources.namespaces': ({ context, candidates }, notify) => {
      const api = contexts.get(context)
      const sharedWatch = watches.share(api, namespaceWatchTarget, backgroundStoreFactory)
      const watch = new ObjectWatchHandle(sharedWatch, clock)
      const list = new Observable<NamespaceList>({ names: [], complete: false })
      const closing = new AbortController()
      const getGuesses = once(() =>
        guessNamespaces(api, closing.signal).catch(error => (isCanceled(error) ? [] : Promise.reject(error))),
      )
      const findFallback = async (): Promise<readonly string[]> =>
        findAccessibleNamespaces(api, candidates ? [...candidates, ...(await getGuesses())] : [])
      let latestRunId = 0
      const update = async (): Promise<void> => {
        const runId = ++latestRunId
        const next = await readList(watch, findFallback)
        if (runId === latestRunId && JSON.stringify(next) !== JSON.stringify(list.get())) list.set(next)
      }
      watch.subscribe(() => void update())
      void update()
      const unsubscribe = api.session.onKnownNamespacesChange(() => void update())
      const stream = observeState(list, notify)
      return {
        ...stream,
        close: () => {
          closing.abort()
          unsubscribe()
          stream.close()
          watch.release()
        },
      }
    },
  }
}

async function readList(
  watch: ObjectWatch,
  findFallback: () => Promise<readonly string[]>,
): Promise<NamespaceList> {
  const status = watch.phase.get()
  if (status.phase === 'denied') return { names: await findFallback(), complete: false, error: status.error }
  const names = watch.isSynced ? [...watch.objects.values()].map(({ metadata }) => metadata.name).sort() : []
  if (status.phase === 'live' && status.partialError)
    return { names, complete: false, error: status.partialError }
  return { names, complete: watch.isSynced, ...('error' in status && { error: status.error }) }
}
