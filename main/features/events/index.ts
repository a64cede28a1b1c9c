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
import { EventWatcher } from './eventWatcher.ts'
import { filterGroups, groupEvents } from './groups.ts'
import type { EventSummary } from './record.ts'

/** About two updates per second, to keep the list readable. */
const debounceMs = 600
const maxObjectEvents = 500

interface EventsDependencies {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
}

export function createEvents({ contexts, watches, clock }: EventsDependencies): HandlersOf<'events'> {
  return {
    'events.groups': ({ context, filter }, notify) =>
      eventGroups(filter, { api: contexts.get(context), watches, clock, notify }),
    'events.object': ({ context, ...scope }, notify) =>
      objectEvents(scope, { api: contexts.get(context), watches, clock, notify }),
  }
}

interface StreamOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'share'>
  readonly clock: Clock
  readonly notify: () => void
}

/** Watches events until the returned state is closed. */
function watchEvents<Value>(
  { api, watches, clock, notify }: StreamOptions,
  scope: { readonly namespace: string; readonly uid: string },
  compute: (events: EventWatcher) => Value,
): ComputedState<Value> {
  const onChange = (): void => state.invalidate()
  const watchOptions = { api, watches, onChange: () => queueMicrotask(onChange) }
  const events = new EventWatcher(watchOptions, scope)
  const unsubscribe = api.discovery.subscribe(() => events.refresh())
  const state = new ComputedState<Value>({
    clock,
    notify,
    debounceMs,
    compute: () => compute(events),
    release: () => {
      unsubscribe()
      events.close()
    },
  })
  state.invalidate()
  return state
}

function eventGroups(
  initialFilter: EventFilter,
  options: StreamOptions,
): OpenState<EventFilter, EventGroups> {
  let filter = initialFilter
  const state = watchEvents(options, { namespace: '', uid: '' }, (events): EventGroups => {
    const { facts, omitted } = events
    const result = filterGroups(groupEvents(facts), filter, options.api)
    return { source: events.source(), events: facts.length, omitted, ...result }
  })
  return {
    take: () => state.take(),
    update: next => {
      filter = next
      state.invalidate()
    },
    close: () => state.close(),
  }
}

function objectEvents(
  { namespace, uid }: Omit<ParamsOf<Contract['events.object']>, 'context'>,
  options: StreamOptions,
): ComputedState<ObjectEvents> {
  return watchEvents(options, { namespace, uid }, events => {
    const sorted = [...events.facts].sort((a, b) => b.last - a.last || (a.id < b.id ? -1 : 1))
    return {
      source: events.source(),
      events: sorted.slice(0, maxObjectEvents).map(toRecord),
      omitted: Math.max(0, sorted.length - maxObjectEvents),
    }
  })
}

function toRecord({
  id,
  type,
  reason,
  message,
  source,
  fieldPath,
  count,
  first: initialFilter,
  last,
}: EventSummary) {
  return { id, type, reason, message, source, fieldPath, count, first: initialFilter, last }
}
