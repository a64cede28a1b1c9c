import {
  LiveView,
  mapSources,
  type Sources,
  type ViewDependencies,
  waitForSettled,
} from '#main/cluster/live/index.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import { type ContextId, getMinorOrNewest } from '#shared/kube/index.ts'
import { toEngineObjects } from '../engines.ts'

/** Repeats `read` until everything that it asks for has loaded, and then returns its result or its error. */
export async function readLoaded<T>(
  deps: ViewDependencies,
  { context, signal }: Readonly<{ context: ContextId; signal: AbortSignal }>,
  read: (cluster: ClusterState, sources: Sources) => T,
): Promise<T> {
  const api = deps.contexts.get(context)
  const attempt = async (liveSources: Sources): Promise<PromiseSettledResult<T> | null> => {
    let isLoading = false
    const sources = mapSources(liveSources, list => {
      isLoading ||= list.state === 'loading'
      return list
    })
    const cluster = toClusterState(sources, getMinorOrNewest(api.session.state.get().serverVersion))
    const [result] = await Promise.allSettled([Promise.resolve().then(() => read(cluster, sources))])
    return isLoading ? null : result
  }
  const options = { ...deps, api, debounceMs: 20 }
  const result = await waitForSettled(
    notify => new LiveView({ ...options, notify }).start(attempt),
    Boolean,
    signal,
  )
  if (result === null) throw appError('unreachable', 'Loading the policy timed out. Try again.')
  if (result.status === 'rejected') throw result.reason
  return result.value
}

/** Schemas, access reviews and webhook responses stay unknown. */
function toClusterState(sources: Sources, minor: number): ClusterState {
  return {
    ...toEngineObjects(sources),
    minor,
    now: sources.now,
    schema: () => ({ state: 'none' }),
    authorize: () => undefined,
    webhookResponse: () => null,
  }
}
