import { type ReactNode, useMemo, useState } from 'react'
import { objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { column, filterRows, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { EmptyState, formatDuration, SplitPane } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import {
  type ClusterTimeline,
  type TimelineChange,
  type TimeSpan,
  timelineLimits,
} from '#shared/ipc/index.ts'
import { ChangeDetail } from './ChangeDetail.tsx'

const columns = [
  column('Age', 'date'),
  ...['Kind', 'Name', 'Namespace', 'Field manager', 'Message'].map(name => column(name)),
]

const idOf = ({ object, time, summary, versions }: TimelineChange): string =>
  [objectKey(object), time, summary, versions].join()

/** The changes and gaps in one table, with the details of the selected change. */
export function ChangeList(
  props: ContextProps & { readonly timeline: ClusterTimeline; readonly filter: string },
): ReactNode {
  const { context, filter } = props
  const { changes, gaps, incomplete } = props.timeline
  const [activeKey, setActiveKey] = useState<string>()
  const rows = useMemo(() => filterRows(changes.map(toRow), filter), [changes, filter])
  const allRows = useMemo(() => [...rows, ...gaps.map(toGapRow)], [rows, gaps])
  const change = changes.find(item => idOf(item) === activeKey)
  if (rows.length === 0) {
    const title = incomplete.length > 0 ? 'No changes in what could be read' : 'No changes found'
    const gapMs = gaps.reduce((sum, { from, to }) => sum + to - from, 0)
    const gap = gapMs > 0 ? `${describeGap(gapMs)}, so changes may be missing.` : ''
    return (
      <EmptyState title={title} detail={`${gap} ${timelineLimits} Try a longer time or other filters.`} />
    )
  }
  const table = (
    <LocalTable
      {...{ context, columns, rows: allRows, label: 'Changes' }}
      initialSort={{ column: 'Age', descending: false }}
      onOpen={() => change?.object.ref && navigate(urlFor.object(context, change.object.ref))}
      onActiveChange={row => setActiveKey(row?.key)}
    />
  )
  const detail = change ? <ChangeDetail key={activeKey} context={context} change={change} /> : null
  return (
    <SplitPane direction="rows" label="Resize details" initialPercent={45} first={table} second={detail} />
  )
}

function toRow(change: TimelineChange, index: number): LocalRow {
  const { kind, namespace, name } = change.object
  const summary = change.earliest ? `${change.summary} (while not watching)` : change.summary
  const related = change.related?.map(objectKey).join(' ') ?? ''
  // The fraction keeps the order of changes in the same second. The last cell is only for the filter.
  const cells = [change.time - index / 1000, kind, name, namespace, change.manager, summary, related]
  return { key: idOf(change), namespace, name, cells }
}

function toGapRow({ from, to }: TimeSpan): LocalRow {
  const cells = [to, 'Gap', '', '', '', 'Changes may be missing']
  return { key: String(from), namespace: '', name: describeGap(to - from), cells }
}

function describeGap(durationMs: number): string {
  return `Not watching for ${formatDuration(durationMs)}`
}
