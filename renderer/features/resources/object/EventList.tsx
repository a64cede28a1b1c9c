import type { ReactNode } from 'react'
import { Age, Banner, useDelay } from '#renderer/components/ui/index.ts'
import { useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { getListCaveats } from '#renderer/components/view/listCaveats.ts'
import { useIsDisconnected } from '#renderer/platform/live/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { ObjectEvents } from '#shared/ipc/index.ts'
import { useCurrentObject } from './currentObject.ts'
import { EntryTable } from './timeline/EntryTable.tsx'
import { toEventEntry } from './timeline/entries.ts'
import { useEvents } from './timeline/useEvents.ts'

/** Lists the object's events, newest first. */
export function EventList({ limit }: { readonly limit: number }) {
  const { value, error, hasUid } = useEvents()
  const isSlow = useDelay(200)
  if (!hasUid) return <NoUid />
  if (value === null) {
    if (error !== null) return <Banner tone="bad">{error.message}</Banner>
    return isSlow ? <p className="help-text">Loading events…</p> : null
  }
  const { events, omitted } = value
  const olderCount = events.length - limit + omitted
  if (events.length === 0) return <NoEvents events={value} />
  return (
    <>
      <StaleEventsBanner events={value} />
      <EntryTable entries={events.slice(0, limit).map(toEventEntry)} caption="Events, newest first" />
      {olderCount > 0 && (
        <p className="help-text">{`${olderCount.toLocaleString()} older events are not shown.`}</p>
      )}
    </>
  )
}

export function NoUid(): ReactNode {
  return <p className="help-text">Cannot look up events, because this object has no UID.</p>
}

/** Warns if the events are stale. */
export function StaleEventsBanner({ events: { source } }: { readonly events: ObjectEvents }) {
  const isDisconnected = useIsDisconnected(useCurrentObject().context)
  if (source.state !== 'stale' || isDisconnected) return null
  return (
    <Banner tone="warning">
      Events were last updated <Age since={source.since} /> ago. {source.error?.message}
    </Banner>
  )
}

/** Explains why there are no events. */
export function NoEvents({ events: { source } }: { readonly events: ObjectEvents }) {
  useCaveats(isNotInSnapshot(source.error) ? [] : getListCaveats([source]))
  switch (source.state) {
    case 'loading':
      return <p className="help-text">Loading events…</p>
    case 'unreadable':
      return (
        <p className="help-text">
          {isNotInSnapshot(source.error) ? 'The snapshot contains no events.' : 'Could not list events.'}
        </p>
      )
    case 'notServed':
      return <p className="help-text">This cluster does not serve events.</p>
    case 'live':
    case 'stale':
      return <p className="help-text">No events. By default, Kubernetes keeps events for one hour.</p>
  }
}
