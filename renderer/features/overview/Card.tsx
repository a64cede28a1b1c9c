import { type ComponentProps, type ReactNode, useId } from 'react'
import { Age, Chip, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { AppLink } from '#renderer/components/view/AppLink.tsx'
import { isNotInSnapshot, partialSnapshotReason } from '#shared/errors/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import styles from './Overview.module.css'

export interface CardProps {
  readonly title: string
  /** Shown after the title. */
  readonly subtitle?: ReactNode
  /** The card's data sources. The header shows whether they are loading, stale or incomplete. */
  readonly sources?: readonly OverviewSource[]
  /** Shown at the end of the heading line. */
  readonly status?: ReactNode
  readonly children: ReactNode
}

/** An Overview card with a title and a data status indicator. */
export function Card({ title, subtitle, sources = [], status, children }: CardProps) {
  const id = useId()
  return (
    <section className="dashboard-card" aria-labelledby={id}>
      <div className={styles.header}>
        <h2 id={id} className="card-title">
          {title}
        </h2>
        {subtitle !== undefined && <span className="hint-text tabular">{subtitle}</span>}
        <span className="spacer" />
        <SourceStatusChip sources={sources} />
        {status}
      </div>
      {children}
    </section>
  )
}

function SourceStatusChip({ sources }: { readonly sources: readonly OverviewSource[] }) {
  const staleSource = sources.find(({ state }) => state === 'stale')
  if (staleSource !== undefined) {
    return (
      <Chip tone="warning" title={staleSource.error?.message}>
        {staleSource.since > 0 ? (
          <>
            stale for <Age since={staleSource.since} />
          </>
        ) : (
          'stale'
        )}
      </Chip>
    )
  }
  const loadingSources = sources.filter(({ state }) => state === 'loading')
  if (loadingSources.length > 0) return <Chip>{formatLoadProgress(loadingSources)}</Chip>
  const partial = sources.find(
    ({ state, error }) => state === 'live' && error !== null && error.kind !== 'denied',
  )
  if (partial === undefined) return null
  return (
    <Chip tone="unknown" title={partial.error?.message}>
      incomplete
    </Chip>
  )
}

function formatLoadProgress(loadingSources: readonly OverviewSource[]): string {
  const received = loadingSources.reduce((sum, source) => sum + source.received, 0)
  const expected = loadingSources.reduce((sum, source) => sum + (source.expected ?? 0), 0)
  if (received === 0) return 'loading…'
  return expected > 0
    ? `${received.toLocaleString()} of ${expected.toLocaleString()}`
    : `${received.toLocaleString()} loaded`
}

interface UnavailableNoticeProps {
  readonly source: OverviewSource
  readonly plural: string
}

/** Explains why a source has no data: it is unreadable, not served or still loading. */
export function UnavailableNotice({ source, plural }: UnavailableNoticeProps) {
  const { state } = source
  if (state === 'notServed') return <CardNote>{`This cluster does not serve ${plural}.`}</CardNote>
  if (state === 'loading') return <CardNote>{`Loading ${plural}…`}</CardNote>
  if (state !== 'unreadable') return null
  const text = isAbsentFromSnapshot(source)
    ? `The snapshot contains no ${plural}.`
    : `Could not load ${plural}.`
  return <CardNote tone="unknown">{text}</CardNote>
}

export function isAbsentFromSnapshot({ error }: OverviewSource): boolean {
  return isNotInSnapshot(error) || error?.reason === partialSnapshotReason
}

export function isUnavailable({ state }: OverviewSource): boolean {
  return state === 'unreadable' || state === 'notServed'
}

interface CardNoteProps {
  readonly children: ReactNode
  readonly tone?: Tone | undefined
}

export function CardNote({ children, tone }: CardNoteProps) {
  return (
    <p className={styles.remark}>
      {tone !== undefined && <StatusIcon tone={tone} />}
      <span>{children}</span>
    </p>
  )
}

export function CardLink(props: ComponentProps<typeof AppLink>) {
  return <AppLink className={styles.link} {...props} />
}
