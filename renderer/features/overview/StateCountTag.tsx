import { StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { addressOf } from '#renderer/routing/index.ts'
import type { OverviewSource, StateCount } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { CardLink, formatNumber } from './Card.tsx'
import styles from './Overview.module.css'

/** Returns the URL of the list of objects behind a count, or null if the kind has no list. */
export function getListUrl(
  context: ContextId,
  { resource, namespaces }: OverviewSource,
  query: { readonly filter?: string } = {},
): string | null {
  return resource === null ? null : addressOf.list(context, resource, { namespaces, ...query })
}

interface TallyTagProps extends ContextProps {
  readonly source: OverviewSource
  readonly tally: StateCount
}

/** A count with its state label. Links to the matching objects if they have a list. */
export function StateCountTag({ context, source, tally }: TallyTagProps) {
  const to = tally.filter === null ? null : getListUrl(context, source, { filter: tally.filter })
  const className = `${styles.tally} ${tally.tone === null ? styles.plain : styles[tally.tone]}`
  const content = (
    <>
      {tally.tone !== null && <StatusIcon tone={tally.tone} />}
      <strong className="strong tabular">{formatNumber(tally.count)}</strong>{' '}
      <span className="ellipsis">{tally.state === '' ? 'no status' : tally.state}</span>
    </>
  )
  if (to === null) return <span className={className}>{content}</span>
  return (
    <CardLink to={to} className={className}>
      {content}
    </CardLink>
  )
}
