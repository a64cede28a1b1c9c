import { useIsRecentlyVisible } from '#renderer/components/charts/useVisibleStream.ts'
import { useIsLargeCluster } from '#renderer/components/problems/ProblemWatchers.tsx'
import { type StreamState, useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import type { ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The applications in the selected namespaces, as map groups with a summary. */
export function useApplications(context: ContextId, isEnabled: boolean, find = ''): StreamState<ResourceMap> {
  const selected = useSelectedNamespaces(context)
  // Flux and Argo CD objects are usually in another namespace than their workloads.
  const namespace = useIsLargeCluster(context) && selected.length === 1 ? (selected[0] ?? '') : ''
  const filter = { groupBy: 'application', find, problemsOnly: false, group: '' } as const
  const options = { ...filter, expanded: [], collapsed: [], summarize: { namespaces: [...selected] } }
  const isVisible = useIsRecentlyVisible()
  return useStream(
    'graph.map',
    isEnabled && isVisible ? { context, scope: { type: 'namespace', namespace }, options } : null,
    { updateWith: 'options' },
  )
}
