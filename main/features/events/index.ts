/** Live events for a context: a grouped, filterable list, and a timeline for a single object. */

import { LiveView, type ViewDependencies } from '#main/cluster/live/index.ts'
import type { EventGroups, HandlersOf } from '#shared/ipc/index.ts'
import { EventWatcher } from './eventWatcher.ts'
import { filterGroups, groupEvents } from './groups.ts'
import type { EventSummary } from './record.ts'

/** About two updates per second, to keep the list readable. */
const debounceMs = 600
const maxObjectEvents = 500

export function createEventHandlers({ contexts, watches, clock }: ViewDependencies): HandlersOf<'events'> {
  const createView = (context: string, notify: () => void) =>
    new LiveView({ api: contexts.get(context), watches, clock, notify, debounceMs, isLazy: true })
  return {
    'events.groups': ({ context, filter: initialFilter }, notify) => {
      const view = createView(context, notify)
      const events = view.register(new EventWatcher(view, { namespace: '', uid: '' }))
      let filter = initialFilter
      const compute = (): EventGroups => {
        const { summaries, omittedCount } = events
        const result = filterGroups(groupEvents(summaries), filter, view.api)
        return { source: events.source(), eventCount: summaries.length, omitted: omittedCount, ...result }
      }
      return view.start(compute, next => {
        filter = next
      })
    },
    'events.object': ({ context, ...scope }, notify) => {
      const view = createView(context, notify)
      const events = view.register(new EventWatcher(view, scope))
      return view.start(() => {
        const sorted = events.summaries.toSorted((a, b) => b.lastSeen - a.lastSeen || (a.id < b.id ? -1 : 1))
        return {
          source: events.source(),
          events: sorted.slice(0, maxObjectEvents).map(toRecord),
          omitted: Math.max(0, sorted.length - maxObjectEvents),
        }
      })
    },
  }
}

function toRecord(event: EventSummary) {
  const { id, type, reason, message, source, fieldPath, count, firstSeen, lastSeen } = event
  return { id, type, reason, message, source, fieldPath, count, firstSeen, lastSeen }
}
