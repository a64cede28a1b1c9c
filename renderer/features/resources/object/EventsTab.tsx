import { useMemo, useState } from 'react'
import { Button, ScrollGroup } from '#renderer/components/ui/index.ts'
import type { EventRecord, ObjectState } from '#shared/ipc/index.ts'
import { useCurrentObject } from './currentObject.ts'
import { NoEvents, NoUid, StaleEventsBanner } from './EventList.tsx'
import styles from './Object.module.css'
import { EntryTable } from './timeline/EntryTable.tsx'
import { buildTimeline } from './timeline/entries.ts'
import { Timeline } from './timeline/Timeline.tsx'
import { useEvents } from './timeline/useEvents.ts'

const noEvents: readonly EventRecord[] = []

/** Shows the object's events, revisions and condition changes as a timeline and a table. */
export function EventsTab({ state }: { readonly state: ObjectState }) {
  const { object } = useCurrentObject()
  const { value, hasUid } = useEvents()
  const [isEventsOnly, setIsEventsOnly] = useState(false)
  const events = value?.events ?? noEvents
  const isCountKnown = value?.source.state === 'live' || value?.source.state === 'stale'
  const { revisions } = state
  const entries = useMemo(() => buildTimeline(object, revisions, events), [object, revisions, events])
  const visibleEntries = isEventsOnly ? entries.filter(({ type }) => type === 'event') : entries
  return (
    <ScrollGroup className={styles.scrollArea} aria-label="Events">
      <div className="stack gap-5">
        <Timeline entries={entries} />
        {!hasUid && <NoUid />}
        {value !== null && <StaleEventsBanner events={value} />}
        {value !== null && events.length === 0 && <NoEvents events={value} />}
        <div className={styles.parts}>
          <Button isPressed={!isEventsOnly} onPress={() => setIsEventsOnly(false)}>
            {`All activity ${entries.length.toLocaleString()}`}
          </Button>
          <Button isPressed={isEventsOnly} onPress={() => setIsEventsOnly(true)}>
            {isCountKnown ? `Events ${events.length.toLocaleString()}` : 'Events'}
          </Button>
        </div>
        <EntryTable entries={visibleEntries} caption="Activity, newest first" />
        {value !== null && value.omitted > 0 && (
          <p className="help-text">{`${value.omitted.toLocaleString()} older events are not shown.`}</p>
        )}
      </div>
    </ScrollGroup>
  )
}
