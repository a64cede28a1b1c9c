/** Live events for a context: a grouped, filterable list, and a timeline for a single object. */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { ComputedState } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import type {
  Contract,
  EventFilter,
  EventGroups,
  HandlersOf,
  ObjectEvents,
  OpenState,
  ParamsOf,
} from '#shared/ipc/index.ts'
import { FollowedEvents } from './followed.ts'
import { grouped, shownGroups } from './groups.ts'
import type { EventFact } from './record.ts'

/** About two updates per second, to keep the list readable. */
const gatherFor = 600
const mostOfObject = 500

interface EventsSetup {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
}

export function createEvents({ contexts, watches, clock }: EventsSetup): HandlersOf<'events'> {
  return {
    'events.groups': ({ context, filter }, notify) =>
      eventGroups(filter, { api: contexts.get(context), watches, clock, notify }),
    'events.object': ({ context, ...scope }, notify) =>
      objectEvents(scope, { api: contexts.get(context), watches, clock, notify }),
  }
}

interface Open {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly notify: () => void
}

/** Watches events until the returned state is closed. */
function followed<Value>(
  { api, watches, clock, notify }: Open,
  scope: { readonly namespace: string; readonly uid: string },
  make: (events: FollowedEvents) => Value,
): ComputedState<Value> {
  const changed = (): void => state.changed()
  const later = { api, watches, changed: () => queueMicrotask(changed) }
  const events = new FollowedEvents(later, scope)
  const unsubscribe = api.discovery.subscribe(() => events.look())
  const state = new ComputedState<Value>({
    clock,
    notify,
    pause: gatherFor,
    make: () => make(events),
    release: () => {
      unsubscribe()
      events.close()
    },
  })
  state.changed()
  return state
}

function eventGroups(first: EventFilter, open: Open): OpenState<EventFilter, EventGroups> {
  let filter = first
  const state = followed(open, { namespace: '', uid: '' }, (events): EventGroups => {
    const { facts, omitted } = events
    const shown = shownGroups(grouped(facts), filter, open.api)
    return { source: events.source(), events: facts.length, omitted, ...shown }
  })
  return {
    take: () => state.take(),
    update: next => {
      filter = next
      state.changed()
    },
    close: () => state.close(),
  }
}

function objectEvents(
  { namespace, uid }: Omit<ParamsOf<Contract['events.object']>, 'context'>,
  open: Open,
): ComputedState<ObjectEvents> {
  return followed(open, { namespace, uid }, events => {
    const sorted = [...events.facts].sort((a, b) => b.last - a.last || (a.id < b.id ? -1 : 1))
    return {
      source: events.source(),
      events: sorted.slice(0, mostOfObject).map(recordOf),
      omitted: Math.max(0, sorted.length - mostOfObject),
    }
  })
}

function recordOf({ id, type, reason, message, source, fieldPath, count, first, last }: EventFact) {
  return { id, type, reason, message, source, fieldPath, count, first, last }
}
