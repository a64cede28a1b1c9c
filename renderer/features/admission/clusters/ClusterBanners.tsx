import { Banner, EmptyState } from '#renderer/components/ui/index.ts'
import { useContextLabels } from '#renderer/platform/live/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeMissingKinds, getStaleSince, isClusterLoading } from './sources.ts'
import type { ClusterInventories } from './useClusterInventories.ts'

const timeFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

/** Shows banners for contexts whose data is incomplete or stale. */
export function ClusterBanners({ clusters, failures }: ClusterInventories) {
  const getContextName = useContextLabels()
  return (
    <>
      {clusters.map(cluster => {
        const { context } = cluster
        const name = getContextName(context)
        const error = failures.get(context)
        const warning = describeMissingKinds(cluster)
        const since = getStaleSince(cluster)
        return [
          error !== undefined && (
            <Banner key={`${context} error`} tone="bad">
              {`${name}: ${error.message} The data may be out of date.`}
            </Banner>
          ),
          since !== null && (
            <Banner key={`${context} stale`} tone="warning">
              {`${name}: connection lost. Showing data from ${timeFormat.format(since)} while reconnecting.`}
            </Banner>
          ),
          warning !== null && (
            <Banner key={`${context} missing`} tone="unknown">
              {`${name}: ${warning}`}
            </Banner>
          ),
        ]
      })}
    </>
  )
}

/** The empty state, which distinguishes loading, load errors and having no policies. */
export function ClustersEmptyState({ clusters, failures }: ClusterInventories) {
  const getContextName = useContextLabels()
  if (clusters.some(cluster => isClusterLoading(cluster) && !failures.has(cluster.context)))
    return <EmptyState title="Loading policies and webhooks…" />
  const causes = clusters.flatMap(cluster => {
    const warning = failures.get(cluster.context)?.message ?? describeMissingKinds(cluster)
    return warning === null ? [] : [`${getContextName(cluster.context)}: ${warning}`]
  })
  if (causes.length > 0)
    return (
      <EmptyState
        tone="unknown"
        title="Could not load policies and webhooks"
        detail="Policies and webhooks may still be active in these clusters."
        causes={causes}
      />
    )
  return (
    <EmptyState
      title="No policies or webhooks in any open context"
      detail={`${pluralize(clusters.length, 'context')} ${clusters.length === 1 ? 'is' : 'are'} open.`}
    />
  )
}
