import type { Sources, ViewDependencies } from '#main/cluster/live/index.ts'
import { readModel } from '#main/cluster/model/index.ts'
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
  const {
    value: [result],
    status,
  } = await readModel({ api, watches: deps.watches, clock: deps.clock, signal }, ({ sources }) => {
    const cluster = toClusterState(sources, getMinorOrNewest(api.session.state.get().serverVersion))
    return Promise.allSettled([Promise.resolve().then(() => read(cluster, sources))])
  })
  if (!status.complete) throw appError('unreachable', 'Loading the policy timed out. Try again.')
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
