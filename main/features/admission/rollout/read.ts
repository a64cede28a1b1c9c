import { LiveView, mapSources, type Sources, waitForSettled } from '#main/cluster/live/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { AuditDependencies } from '../audit/handlers.ts'

/** Repeats `read` until everything that it asks for has loaded, and then returns its result or its error. */
export async function readLoaded<T>(
  deps: AuditDependencies,
  { context, signal }: Readonly<{ context: ContextId; signal: AbortSignal }>,
  read: (sources: Sources) => T,
): Promise<T> {
  const attempt = async (liveSources: Sources): Promise<PromiseSettledResult<T> | null> => {
    let isLoading = false
    const sources = mapSources(liveSources, list => {
      isLoading ||= list.state === 'loading'
      return list
    })
    const [result] = await Promise.allSettled([Promise.resolve(sources).then(read)])
    return isLoading ? null : result
  }
  const options = { ...deps, api: deps.contexts.get(context), debounceMs: 20 }
  const result = await waitForSettled(
    notify => new LiveView({ ...options, notify }).start(attempt),
    Boolean,
    signal,
  )
  if (result === null) throw appError('unreachable', 'Loading the policy timed out. Try again.')
  if (result.status === 'rejected') throw result.reason
  return result.value
}
