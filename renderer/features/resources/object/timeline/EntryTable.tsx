import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Chip, type DataColumn, DataTable } from '#renderer/components/ui/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { getEndTime, type TimelineEntry } from './entries.ts'

const eventType = ({ tone }: TimelineEntry) =>
  tone === null ? 'Normal' : tone === 'warning' ? 'Warning' : 'Other'

interface EntryTableProps {
  readonly entries: readonly TimelineEntry[]
  readonly caption: string
}

/** Lists timeline entries, newest first. */
export function EntryTable({ entries, caption }: EntryTableProps) {
  const { context, ref } = useCurrentObject()
  const columns: DataColumn<TimelineEntry>[] = [
    { title: 'Last seen', className: 'no-wrap', cell: entry => <Age since={getEndTime(entry)} /> },
    {
      title: 'Type',
      className: 'no-wrap',
      cell: entry => (
        <Chip tone={entry.tone ?? undefined}>{entry.type === 'event' ? eventType(entry) : entry.type}</Chip>
      ),
    },
    {
      title: 'Reason',
      className: entry => (entry.type === 'event' ? 'no-wrap' : styles.short),
      cell: entry => entry.title,
    },
    {
      title: 'Count',
      className: 'no-wrap',
      cell: entry => entry.type === 'event' && <OccurrenceCount entry={entry} />,
    },
    { title: 'Source', className: styles.short, cell: entry => entry.source },
    {
      title: 'Message',
      className: styles.message,
      cell: entry => <LinkedMessage context={context} namespace={ref.namespace} text={entry.detail} />,
    },
  ]
  return (
    <DataTable
      className={styles.table}
      caption={caption}
      columns={columns}
      rows={entries}
      getKey={entry => entry.id}
    />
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
