import type { ApiClient } from '#main/cluster/api/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  type EventFacet,
  type EventFilter,
  type EventGroup,
  type EventGroups,
  maxEventGroups,
} from '#shared/ipc/index.ts'
import { type ObjectRef, parseApiVersion, toRef } from '#shared/kube/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'
import { normalizeMessage } from './normalizeMessage.ts'
import type { EventSummary } from './record.ts'

const maxFacets = 100

interface Group {
  readonly key: string
  newest: EventSummary
  eventCount: number
  count: number // The sum of the events' own counts.
  firstSeen: number
}

const groupKeyCache = new WeakMap<EventSummary, string>()

function groupKey(event: EventSummary): string {
  return getOrCreate(groupKeyCache, event, () => {
    const { type, reason, kind, namespace, name, message } = event
    return JSON.stringify([type, reason, kind, namespace, name, normalizeMessage(message)])
  })
}

/** Groups events by object, reason and normalized message. */
export function groupEvents(events: readonly EventSummary[]): readonly Group[] {
  const groups = new Map<string, Group>()
  for (const event of events) {
    const key = groupKey(event)
    const group = groups.get(key)
    if (group === undefined) {
      groups.set(key, { key, newest: event, eventCount: 1, count: event.count, firstSeen: event.firstSeen })
      continue
    }
    group.eventCount++
    group.count += event.count
    group.firstSeen = Math.min(group.firstSeen, event.firstSeen)
    if (event.lastSeen > group.newest.lastSeen) group.newest = event
  }
  return [...groups.values()]
}

/** Filters the groups, sorts them newest first, and computes facet counts. */
export function filterGroups(
  groups: readonly Group[],
  filter: EventFilter,
  api: ApiClient,
): Omit<EventGroups, 'source' | 'eventCount' | 'omitted'> {
  const terms = splitFilterTerms(filter.text)
  const matchesFacet = (values: readonly string[], value: string): boolean =>
    values.length === 0 || values.includes(value)
  const matching = groups.filter(
    ({ newest }) =>
      matchesFacet(filter.types, newest.type) &&
      matchesFacet(filter.reasons, newest.reason) &&
      matchesFacet(filter.kinds, newest.kind) &&
      matchesFacet(filter.namespaces, newest.namespace) &&
      (terms.length === 0 || matchesSearch(newest, terms)),
  )
  const sorted = matching.sort((a, b) => b.newest.lastSeen - a.newest.lastSeen || (a.key < b.key ? -1 : 1))
  return {
    groups: sorted.slice(0, maxEventGroups).map(group => toEventGroup(group, api)),
    matchCount: matching.length,
    total: groups.length,
    types: countFacets(groups, 'type'),
    reasons: countFacets(groups, 'reason'),
    kinds: countFacets(groups, 'kind'),
    namespaces: countFacets(groups, 'namespace'),
  }
}

function matchesSearch(event: EventSummary, terms: readonly string[]): boolean {
  const { reason, message, kind, namespace, name, source } = event
  const text = [reason, message, kind, namespace, name, source].join('\n').toLowerCase()
  return terms.every(term => text.includes(term))
}

function countFacets(
  groups: readonly Group[],
  field: 'type' | 'reason' | 'kind' | 'namespace',
): readonly EventFacet[] {
  const counts = new Map<string, number>()
  for (const { newest } of groups) counts.set(newest[field], (counts.get(newest[field]) ?? 0) + 1)
  return [...counts]
    .map(([value, count]) => ({ value, groupCount: count }))
    .sort((a, b) => b.groupCount - a.groupCount || (a.value < b.value ? -1 : 1))
    .slice(0, maxFacets)
}

function toEventGroup({ key, newest, eventCount, count, firstSeen }: Group, api: ApiClient): EventGroup {
  const { type, reason, kind, namespace, name, message, source, lastSeen } = newest
  return {
    id: key,
    ...{ type, reason, kind, namespace, name, message, source },
    ...{ eventCount, count, firstSeen, lastSeen, objectRef: getInvolvedObjectRef(newest, api) },
  }
}

function getInvolvedObjectRef(event: EventSummary, api: ApiClient): ObjectRef | null {
  const { apiVersion, kind, namespace, name } = event
  if (name === '') return null
  const info = api.findKind(parseApiVersion(apiVersion).group, kind)
  return info && toRef(info, info.namespaced ? namespace : '', name)
}
