import { Banner, EmptyState } from '#renderer/components/ui/index.ts'
import { useContextLabels } from '#renderer/platform/live/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { describeMissingKinds, isClusterLoading, staleSince } from './sources.ts'
import type { ClusterInventories } from './useClusterInventories.ts'

const timeFormat = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

/** Shows banners for contexts whose data is incomplete or stale. */
export function ClusterBanners({ members, failures }: ClusterInventories) {
  const getContextName = useContextLabels()
  return (
    <>
      {members.map(member => {
        const { context } = member
        const name = visibleText(getContextName(context))
        const [error, warning, since] = [
          failures.get(context),
          describeMissingKinds(member),
          staleSince(member),
        ]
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
            <Banner key={`${context} lack`} tone="unknown">
              {`${name}: ${warning}`}
            </Banner>
          ),
        ]
      })}
    </>
  )
}

/** The empty state, which distinguishes loading, load errors and having no policies. */
export function NoRows({ members, failures }: ClusterInventories) {
  const getContextName = useContextLabels()
  if (members.some(member => isClusterLoading(member) && !failures.has(member.context)))
    return <EmptyState title="Loading policies and webhooks…" />
  const causes = members.flatMap(member => {
    const warning = failures.get(member.context)?.message ?? describeMissingKinds(member)
    return warning === null ? [] : [`${visibleText(getContextName(member.context))}: ${warning}`]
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
      detail={`${pluralize(members.length, 'context')} ${members.length === 1 ? 'is' : 'are'} open.`}
    />
  )
}
