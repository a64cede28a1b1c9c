import { useMemo, useState } from 'react'
import { useIsRecentlyVisible } from '#renderer/components/charts/useVisibleStream.ts'
import { column, type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import {
  Banner,
  EmptyState,
  Loading,
  SplitPane,
  useLastLoaded,
  useMinWidth,
} from '#renderer/components/ui/index.ts'
import { toLoadStates } from '#renderer/components/view/listCaveats.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import styles from '#renderer/components/view/SourceView.module.css'
import { useContextEntry, useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { EventFilter, EventGroup, EventGroups } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { EventDetail } from './EventDetail.tsx'
import { EventFilters, type EventFiltersProps, noFilter } from './EventFilters.tsx'

const columns = [
  column('Last seen', 'date'),
  column('Type'),
  column('Reason'),
  column('Name'),
  column('Message'),
  column('Count', 'integer', 'Total number of occurrences'),
  column('Kind'),
  column('Namespace'),
  column('First seen', 'date'),
]
/** The columns for narrow windows. The details pane shows the omitted fields. */
const narrowColumns = columns.slice(0, 5)
const newestFirst = { column: 'Last seen', descending: false } // Date columns sort by age.
/** The minimum window width, in pixels, at which the details fit beside the list. */
const wideLayoutWidth = 1150

/** A live list of cluster events, with similar events grouped into one row. */
export function EventsView({ context }: ContextProps) {
  const [filter, setFilter] = useState<EventFilter>(noFilter)
  const namespaces = useSelectedNamespaces(context)
  const { value, error } = useEventGroups(context, { ...filter, namespaces: [...namespaces] })
  if (value === null) {
    if (error !== null) return <EmptyState tone="bad" title="Could not load events" detail={error.message} />
    return <Loading title="Loading events…" />
  }
  return (
    <>
      {error !== null && <Banner tone="bad">{error.message} This data may be out of date.</Banner>}
      <EventsContent context={context} events={value} filter={filter} onFilterChange={setFilter} />
    </>
  )
}

type EventsProps = ContextProps & EventFiltersProps

function EventsContent({ context, events, filter, onFilterChange }: EventsProps) {
  const contextName = useContextEntry(context)?.label ?? context
  const [activeId, setActiveId] = useState<string | null>(null)
  const isWide = useMinWidth(wideLayoutWidth)
  const group = events.groups.find(({ id }) => id === activeId) ?? null
  const detail = group === null ? null : <EventDetail context={context} group={group} />
  return (
    <div className={styles.view}>
      <h1 className="visually-hidden">{`Events of ${contextName}`}</h1>
      <EventFilters events={events} filter={filter} onFilterChange={onFilterChange} />
      <ConnectionBanners context={context} sources={toLoadStates([events.source])} error={null} />
      <SplitPane
        direction={isWide ? 'columns' : 'rows'}
        label="Resize details pane"
        initialPercent={isWide ? 26 : 30}
        first={<EventTable context={context} events={events} onActiveChange={setActiveId} />}
        second={detail}
      />
    </div>
  )
}

interface EventTableProps extends Pick<EventsProps, 'context' | 'events'> {
  readonly onActiveChange: (id: string | null) => void
}

function EventTable({ context, events, onActiveChange }: EventTableProps) {
  const rows = useMemo(() => events.groups.map(toRow), [events.groups])
  const fitsAllColumns = useMinWidth(1400)
  const openObject = ({ key }: LocalRow) => {
    const objectRef = events.groups.find(({ id }) => id === key)?.objectRef ?? null
    if (objectRef !== null) navigate(urlFor.object(context, objectRef, 'events'))
  }
  if (rows.length === 0) return <EmptyState {...getEmptyState(events)} />
  return (
    <LocalTable
      label="Events"
      context={context}
      columns={fitsAllColumns ? columns : narrowColumns}
      rows={rows}
      initialSort={newestFirst}
      onOpen={openObject}
      onActiveChange={row => onActiveChange(row?.key ?? null)}
    />
  )
}

function toRow(group: EventGroup): LocalRow {
  const { id, lastSeen, type, count, reason, namespace, kind, name, message, firstSeen } = group
  return {
    key: id,
    namespace,
    name,
    cells: [lastSeen, type, reason, name, message, count, kind, namespace, firstSeen],
  }
}

function getEmptyState({ source, total }: EventGroups) {
  if (total > 0)
    return { title: 'No events match the filter', detail: 'Change the filter or the selected namespaces.' }
  switch (source.state) {
    case 'loading':
      return { title: 'Loading events…' }
    case 'unreadable':
      return {
        tone: 'unknown' as const,
        title: isNotInSnapshot(source.error) ? 'The snapshot contains no events' : 'Could not list events',
        detail: source.error?.message,
      }
    case 'notServed':
      return { tone: 'unknown' as const, title: 'This cluster does not serve events' }
    case 'live':
    case 'stale':
      return {
        title: 'No events',
        detail: 'By default, Kubernetes keeps events for one hour. New events appear here automatically.',
      }
  }
}

/** Streams the event groups that match a filter. Filter changes update the open stream. */
function useEventGroups(context: ContextId, filter: EventFilter) {
  const params = useIsRecentlyVisible() ? { context, filter } : null
  const { value, error } = useStream('events.groups', params, { updateWith: 'filter' })
  return { value: useLastLoaded(value), error }
}
