import type { ApiClient } from '#main/cluster/api/index.ts'
import { shareStream } from '#main/cluster/live/index.ts'
import type { ClusterProblems, HandlersOf, StreamSource } from '#shared/ipc/index.ts'
import { createProblemsQuery, type ProblemOptions } from './problemsQuery.ts'
import { type DiagnosisDependencies, watchDiagnosis } from './watchDiagnosis.ts'

const intervalMs = 500

export function createProblemHandlers(
  deps: DiagnosisDependencies,
): Pick<HandlersOf<'graph'>, 'graph.problems'> {
  const open = (
    api: ApiClient,
    options: ProblemOptions,
    notify: () => void,
  ): StreamSource<unknown, ClusterProblems> =>
    watchDiagnosis(deps, {
      context: api.context,
      notify,
      intervalMs,
      createQuery: () => createProblemsQuery(api, options),
    })
  const openInBackground = shareStream((api, notify) => open(api, { isBackground: true }, notify))
  return {
    'graph.problems': ({ context, ...options }, notify) => {
      const api = deps.contexts.get(context)
      return options.isBackground ? openInBackground(api, notify) : open(api, options, notify)
    },
  }
}
