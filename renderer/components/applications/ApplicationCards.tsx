import { memo, type ReactNode, useState } from 'react'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { StatusIcon, TimeAgo, type Tone } from '#renderer/components/ui/index.ts'
import { AppLink } from '#renderer/components/view/AppLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { StreamState } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { type ResourceMap, type Risks, selectGaps } from '#shared/ipc/index.ts'
import type { Application } from '#shared/kinds/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './ApplicationCards.module.css'
import { type ApplicationCard, isCurrentReport, toCards } from './cards.ts'

interface ApplicationCardsProps extends ContextProps {
  readonly state: StreamState<ResourceMap>
  /** Null if the cluster is too large to check for problems and risks here. */
  readonly risks: StreamState<Risks> | null
  readonly canFold?: boolean
}

/** With the button, these fill two and four rows. */
const minUnfolded = 7
const maxUnfolded = 15
const maxMarks = 16
/** Without these, an application cannot be called healthy. */
const essentialKinds = ['Pod', 'Service', 'Deployment', 'StatefulSet', 'DaemonSet']
const toneLabels = {
  bad: 'Failing',
  warning: 'Warning',
  unknown: 'Unknown',
  good: 'Healthy',
  none: 'Idle',
} as const
const sourceLabels: Readonly<Record<Application['source'], string>> = {
  'Helm release': 'Helm',
  'Helm hook': 'Helm hook',
  'Argo CD': 'Argo CD',
  'Flux HelmRelease': 'Flux',
  'Flux Kustomization': 'Flux',
  Labels: '',
}

/** A card for each application, which opens its tree. */
export function ApplicationCards({
  context,
  state: { value: map, error },
  risks,
  canFold,
}: ApplicationCardsProps): ReactNode {
  const [showAll, setShowAll] = useState(false)
  const report = useProblems(context)
  const isChecked =
    risks === null || (isCurrentReport(report) && risks.error === null && risks.value?.complete === true)
  if (error !== null)
    return <p className="hint-text">{`Could not load the applications: ${error.message}`}</p>
  if (map === null || (!map.complete && map.groups.length === 0))
    return <p className="hint-text">Loading applications…</p>
  if (map.groups.length === 0)
    return (
      <p className="hint-text">
        {map.unreadable.length > 0
          ? 'No applications in the objects that could be read.'
          : 'No applications found.'}
      </p>
    )
  const namespaces = map.groups.map(({ namespace }) => namespace).filter(Boolean)
  const hasGap = selectGaps(map, namespaces).some(({ kind }) => essentialKinds.includes(kind))
  const cards = toCards(
    map.groups,
    [...(report?.problems ?? []), ...(risks?.value?.risks ?? [])],
    isChecked && !hasGap && map.complete && map.staleSince === null,
  )
  const troubledCount = cards.filter(({ tone }) => tone === 'bad' || tone === 'warning').length
  const limit = Math.min(maxUnfolded, Math.max(minUnfolded, troubledCount))
  const folded = canFold && cards.length > limit + 1 ? cards.slice(limit) : []
  const isHealthy = map.omittedGroups === 0 && folded.every(({ tone }) => tone === 'good')
  const isFolded = folded.length > 0 && !showAll
  return (
    <>
      <ul className={styles.cards} aria-label="Applications" aria-busy={!map.complete}>
        {(isFolded ? cards.slice(0, limit) : cards).map(card => (
          <Card key={card.group.id} context={context} {...card} />
        ))}
        {folded.length > 0 && (
          <li>
            <button
              type="button"
              className={styles.more}
              aria-expanded={showAll}
              onClick={() => setShowAll(!showAll)}
            >
              {showAll
                ? 'Show fewer'
                : `${folded.length + map.omittedGroups} more${isHealthy ? ', all healthy' : ''}`}
            </button>
          </li>
        )}
      </ul>
      {!isFolded && map.omittedGroups > 0 && (
        <p className="hint-text">{`${pluralize(map.omittedGroups, 'application')} not shown. Select a namespace, or search in Map.`}</p>
      )}
    </>
  )
}

const Card = memo(function Card({
  context,
  group,
  tone,
  marks,
  reason,
}: ContextProps & ApplicationCard): ReactNode {
  const { deployer, version = '', deployedAt = 0, workloadCount = 0 } = group.summary ?? {}
  const source = group.application === null ? '' : sourceLabels[group.application.source]
  const details = [source, version, deployedAt > 0 && (source ? ' ' : 'deployed ')]
    .filter(Boolean)
    .join(' · ')
  const counts = [...Map.groupBy(marks, mark => toneLabels[mark.tone ?? 'none'])].map(
    ([label, { length }]) => `${length} ${label}`,
  )
  return (
    <li>
      <AppLink
        className={styles.card}
        data-state={tone}
        to={deployer ? urlFor.object(context, deployer, 'tree') : urlFor.map(context, null, group.id)}
      >
        <span className="tight-row">
          <Mark tone={tone} />
          <span className="card-title truncated" title={group.title}>
            {group.title}
          </span>
          <span className="visually-hidden">{toneLabels[tone ?? 'none']}</span>
        </span>
        <span className="hint-text break-anywhere">
          {details}
          {deployedAt > 0 && <TimeAgo since={deployedAt} />}
        </span>
        <span className={styles.marks} role="img" aria-label={`Workloads: ${counts.join(', ') || 'none'}`}>
          {marks.slice(0, maxMarks).map(mark => (
            <span
              key={mark.name}
              className="centered"
              title={`${mark.name}: ${toneLabels[mark.tone ?? 'none']}`}
            >
              <Mark tone={mark.tone} />
            </span>
          ))}
          {workloadCount > maxMarks && `+${workloadCount - maxMarks}`}
        </span>
        {reason !== '' && <span className="hint-text break-anywhere">{reason}</span>}
      </AppLink>
    </li>
  )
}, isEqual)

function Mark({ tone }: { readonly tone: Tone | null }): ReactNode {
  return tone === null ? <span className={styles.idle} /> : <StatusIcon tone={tone} />
}
