import type { ReactNode } from 'react'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Chip, StatusIcon, TimeAgo } from '#renderer/components/ui/index.ts'
import { AppLink } from '#renderer/components/view/AppLink.tsx'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useSession, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { ClusterCount } from '#shared/ipc/index.ts'
import { parseMinorVersion } from '#shared/kube/index.ts'
import { useOpenQueue } from '../groups/openQueue.ts'
import { type ContextStatus, getSessionStatus } from '../rows.ts'
import { countProblems, describeCount, loadingCount } from './countText.ts'

interface ClusterRowProps extends ContextProps {
  /** Null while the window is hidden, which stops the checks. */
  readonly checkedAfter: number | null
}

export function ClusterRow({ context, checkedAfter }: ClusterRowProps): ReactNode {
  const entry = useContextEntry(context)
  const session = useSession(context)
  const isWaiting = useOpenQueue(queue => queue.waiting.includes(context))
  const error = useOpenQueue(queue => queue.errors.get(context)) ?? entry?.problem?.message
  const getStatus = (): ContextStatus => {
    if (entry === null) return { text: 'not found in any kubeconfig', tone: 'warning' }
    if (session === null && error !== undefined) return { text: 'cannot open', tone: 'bad' }
    return (
      getSessionStatus(session, entry.origin === 'snapshot') ?? { text: isWaiting ? 'queued' : 'not open' }
    )
  }
  const { text, tone } = getStatus()
  const name = <BreakableName name={entry?.label ?? context} />
  return (
    <tr className="hover-row">
      <th scope="row" title={entry?.name}>
        <span className="inline-row medium break-anywhere">
          <span className="context-dot" data-context-color={entry?.color ?? 11} />
          {entry === null ? name : <AppLink to={urlFor.context(context)}>{name}</AppLink>}
        </span>
      </th>
      {session?.phase === 'ready' ? (
        <Counts context={context} checkedAfter={checkedAfter} />
      ) : (
        <td colSpan={6}>
          <Chip tone={tone}>{text}</Chip> {session === null ? error : session.reason?.message}
        </td>
      )}
    </tr>
  )
}

function Counts({ context, checkedAfter }: ClusterRowProps): ReactNode {
  const isSnapshot = useContextEntry(context)?.origin === 'snapshot'
  const version = useSession(context)?.serverVersion
  const problems = useProblems(context)
  const { value, error } = useStream(
    'clusters.summary',
    checkedAfter === null ? null : { context, checkedAfter },
  )
  const orError = (count: ClusterCount = loadingCount): ClusterCount =>
    error === null ? count : { count: 0, gaps: [error.message] }
  return (
    <>
      <td className="no-wrap">
        <AppLink to={urlFor.overview(context)}>
          {parseMinorVersion(version) === null ? 'Unknown' : version}
        </AppLink>{' '}
        {isSnapshot && <span className="secondary-text">(snapshot)</span>}
      </td>
      <Count count={countProblems(problems)} to={urlFor.overview(context)} />
      <Count count={orError(value?.findings)} to={urlFor.findings(context)} />
      <Count count={orError(value?.enforcedPolicies)} to={urlFor.policies(context)} />
      <Count count={orError(value?.upgradeBlockers)} to={urlFor.view(context, 'upgrade')} />
      <td className="secondary-text no-wrap">{value?.checkedAt && <TimeAgo since={value.checkedAt} />}</td>
    </>
  )
}

const maxTooltipLines = 5

function Count({ count, to }: { readonly count: ClusterCount; readonly to: string }): ReactNode {
  const { text, note, tone } = describeCount(count)
  return (
    <td className="no-wrap tabular" title={count.gaps.slice(0, maxTooltipLines).join('\n')}>
      <AppLink to={to} className="icon-label">
        {tone !== undefined && <StatusIcon tone={tone} />}
        {text} <span className="secondary-text hide-empty">{note}</span>
      </AppLink>
    </td>
  )
}
