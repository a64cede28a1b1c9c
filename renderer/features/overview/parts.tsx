import { type ReactNode, useId } from 'react'
import { Age, Chip, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { OverviewSource, Tally } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Overview.module.css'

const numberFormat = new Intl.NumberFormat()

export function formatNumber(value: number): string {
  return numberFormat.format(value)
}

export interface CardProps {
  readonly title: string
  /** Shown after the title. */
  readonly aside?: ReactNode
  /** The card's data sources. The header shows whether they are loading, stale or incomplete. */
  readonly sources?: readonly OverviewSource[]
  /** Shown at the end of the heading line. */
  readonly status?: ReactNode
  readonly children: ReactNode
}

/** An Overview card with a title and a data status indicator. */
export function Card({ title, aside, sources = [], status, children }: CardProps) {
  const id = useId()
  return (
    <section className="dashboard-card" aria-labelledby={id}>
      <div className={styles.header}>
        <h2 id={id} className="card-title">
          {title}
        </h2>
        {aside !== undefined && <span className="hint-text tabular">{aside}</span>}
        <span className="spacer" />
        <SourceState sources={sources} />
        {status}
      </div>
      {children}
    </section>
  )
}

function SourceState({ sources }: { readonly sources: readonly OverviewSource[] }) {
  const stale = sources.find(({ state }) => state === 'stale')
  if (stale !== undefined) {
    return (
      <Chip tone="warning" title={stale.error?.message}>
        {stale.since > 0 ? (
          <>
            stale for <Age since={stale.since} />
          </>
        ) : (
          'stale'
        )}
      </Chip>
    )
  }
  const loading = sources.filter(({ state }) => state === 'loading')
  if (loading.length > 0) return <Chip>{progressText(loading)}</Chip>
  const partial = sources.find(({ state, error }) => state === 'live' && error !== null)
  if (partial === undefined) return null
  return (
    <Chip tone="unknown" title={partial.error?.message}>
      {partial.namespaces.length === 0 ? 'incomplete' : `data only for ${partial.namespaces.join(', ')}`}
    </Chip>
  )
}

function progressText(loading: readonly OverviewSource[]): string {
  const received = loading.reduce((sum, source) => sum + source.received, 0)
  const expected = loading.reduce((sum, source) => sum + (source.expected ?? 0), 0)
  if (received === 0) return 'loading…'
  return expected > 0
    ? `${formatNumber(received)} of ${formatNumber(expected)}`
    : `${formatNumber(received)} loaded`
}

/** An in-app link. Clicks with a modifier key use the browser's default behavior. */
export function AppLink({
  to,
  children,
  className = styles.link,
}: {
  readonly to: string
  readonly children: ReactNode
  readonly className?: string | undefined
}) {
  return (
    <a
      className={className}
      href={to}
      onClick={event => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        navigate(to)
      }}
    >
      {children}
    </a>
  )
}

/** Returns the URL of the list of objects behind a count, or null if the kind has no list. */
export function getListUrl(
  context: ContextId,
  { resource, namespaces }: OverviewSource,
  query: { readonly filter?: string } = {},
): string | null {
  return resource === null ? null : addressOf.list(context, resource, { namespaces, ...query })
}

/** A state count that links to the matching objects. */
export function TallyLink({
  context,
  source,
  tally,
}: {
  readonly context: ContextId
  readonly source: OverviewSource
  readonly tally: Tally
}) {
  const to = tally.filter === null ? null : getListUrl(context, source, { filter: tally.filter })
  return (
    <li className="shrinkable">
      <TallyTag to={to} tally={tally} />
    </li>
  )
}

/** A count with its state label. Renders a link if `to` is set. */
export function TallyTag({
  to,
  tally,
}: {
  readonly to: string | null
  readonly tally: Pick<Tally, 'state' | 'count' | 'tone'>
}) {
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
    <AppLink to={to} className={className}>
      {content}
    </AppLink>
  )
}

export function Tallies({
  context,
  source,
  tallies,
  label,
}: {
  readonly context: ContextId
  readonly source: OverviewSource
  readonly tallies: readonly Tally[]
  readonly label: string
}) {
  return (
    <ul className={styles.tallies} aria-label={label}>
      {tallies.map(tally => (
        <TallyLink key={tally.state} context={context} source={source} tally={tally} />
      ))}
    </ul>
  )
}

/** Explains why a source has no data: it is forbidden, not served or still loading. */
export function UnavailableNotice({
  source,
  plural,
}: {
  readonly source: OverviewSource
  readonly plural: string
}) {
  switch (source.state) {
    case 'unreadable':
      return (
        <Remark tone="unknown">
          {isNotInSnapshot(source.error)
            ? `The snapshot contains no ${plural}.`
            : source.error?.kind === 'denied'
              ? `No permission to list ${plural}.`
              : `Could not load ${plural}.`}
        </Remark>
      )
    case 'notServed':
      return <Remark>{`This cluster does not serve ${plural}.`}</Remark>
    case 'loading':
      return <Remark>{`Loading ${plural}…`}</Remark>
    case 'live':
    case 'stale':
      return null
  }
}

export function isUnavailable({ state }: OverviewSource): boolean {
  return state === 'unreadable' || state === 'notServed'
}

export function Remark({
  children,
  tone,
}: {
  readonly children: ReactNode
  readonly tone?: Tone | undefined
}) {
  return (
    <p className={styles.remark}>
      {tone !== undefined && <StatusIcon tone={tone} />}
      <span>{children}</span>
    </p>
  )
}
