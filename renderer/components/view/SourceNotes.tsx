import { Age, Chip } from '#renderer/components/ui/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import styles from './SourceView.module.css'

/** Shows a note for each data source that is loading, unreadable, stale or incomplete. */
export function SourceNotes({ sources }: { readonly sources: readonly OverviewSource[] }) {
  return sources.map(source => <SourceNote key={source.kind} source={source} />)
}

function SourceNote({ source }: { readonly source: OverviewSource }) {
  const { kind, state, error, since, namespaces, received, expected } = source
  const plural = `${kind}s`
  if (state === 'loading' && received > 0)
    return (
      <p className={styles.note}>
        <Chip>{`Loading ${plural}`}</Chip>
        {expected === null
          ? received.toLocaleString()
          : `${received.toLocaleString()} of ${expected.toLocaleString()}`}
      </p>
    )
  if (state === 'unreadable')
    return (
      <p className={styles.note}>
        <Chip tone="unknown">{`Could not list ${plural}`}</Chip>
        <span>{error?.message}</span>
      </p>
    )
  if (state === 'stale')
    return (
      <p className={styles.note}>
        <Chip tone="warning">
          {plural} last updated <Age since={since} /> ago
        </Chip>
        <span>{error?.message}</span>
      </p>
    )
  if (error === null) return null
  return (
    <p className={styles.note}>
      <Chip tone="unknown">
        {namespaces.length === 0
          ? `Some ${plural} may be missing`
          : `Showing only ${plural} in ${namespaces.join(', ')}`}
      </Chip>
      <span>{error?.message}</span>
    </p>
  )
}
