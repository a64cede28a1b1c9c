import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Chip } from '#renderer/components/ui/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from '../Object.module.css'
import { useSubject } from '../subject.ts'
import { getEndTime, type TimelineEntry } from './entries.ts'

const eventType = ({ tone }: TimelineEntry) =>
  tone === null ? 'Normal' : tone === 'warning' ? 'Warning' : 'Other'

/** Lists timeline entries, newest first. */
export function EntryTable({
  entries,
  caption,
}: {
  readonly entries: readonly TimelineEntry[]
  readonly caption: string
}) {
  const { context, ref } = useSubject()
  return (
    <table className={styles.table}>
      <caption className="visually-hidden">{caption}</caption>
      <thead>
        <tr>
          {['Last seen', 'Type', 'Reason', 'Count', 'Source', 'Message'].map(name => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {entries.map(entry => (
          <tr key={entry.id}>
            <td className={styles.noWrap}>
              <Age since={getEndTime(entry)} />
            </td>
            <td className={styles.noWrap}>
              <Chip tone={entry.tone ?? undefined}>
                {entry.type === 'event' ? eventType(entry) : entry.type}
              </Chip>
            </td>
            <td className={entry.type === 'event' ? styles.noWrap : styles.short}>
              {visibleText(entry.title)}
            </td>
            <td className={styles.noWrap}>
              {entry.type === 'event' ? <OccurrenceCount entry={entry} /> : ''}
            </td>
            <td className={styles.short}>{visibleText(entry.source)}</td>
            <td className={styles.message}>
              <LinkedMessage context={context} namespace={ref.namespace} text={entry.detail} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function OccurrenceCount({ entry: { count, from, to } }: { readonly entry: TimelineEntry }) {
  if (count <= 1) return <>1</>
  return (
    <>
      {count.toLocaleString()}
      {to !== null && to > from && (
        <span className="hint-text">
          {' '}
          in <Age since={from} />
        </span>
      )}
    </>
  )
}
