import { StatusIcon } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { OverviewSource, StateCount } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { CardLink } from './Card.tsx'
import styles from './Overview.module.css'

/** Returns the URL of the list of objects behind a count, or null if the kind has no list. */
export function getListUrl(
  context: ContextId,
  { resource, namespaces }: OverviewSource,
  query: { readonly filter?: string } = {},
): string | null {
  return resource === null ? null : urlFor.list(context, resource, { namespaces, ...query })
}

interface StateCountTagProps extends ContextProps {
  readonly source: OverviewSource
  readonly stateCount: StateCount
}

/** A count with its state label. Links to the matching objects if they have a list. */
export function StateCountTag({ context, source, stateCount }: StateCountTagProps) {
  const to = stateCount.filter === null ? null : getListUrl(context, source, { filter: stateCount.filter })
  const props = { className: styles.tally, 'data-tone': stateCount.tone }
  const content = (
    <>
      {stateCount.tone !== null && <StatusIcon tone={stateCount.tone} />}
      <strong className="strong tabular">{stateCount.count.toLocaleString()}</strong>{' '}
      <span className="ellipsis">{stateCount.state === '' ? 'no status' : stateCount.state}</span>
    </>
  )
  if (to === null) return <span {...props}>{content}</span>
  return (
    <CardLink to={to} {...props}>
      {content}
    </CardLink>
  )
}
