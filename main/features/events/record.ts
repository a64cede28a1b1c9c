import { defineSummaryStore } from '#main/cluster/live/index.ts'
import type { ReceivedItem } from '#main/cluster/watch/index.ts'
import type { EventRecord } from '#shared/ipc/index.ts'
import { at, type ManifestRef, numberAt, textAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

/** The event fields that are kept in memory, and the involved object. */
export type EventSummary = EventRecord & ManifestRef

const maxMessageLength = 600
/** Bounds memory use during event storms. */
const maxEvents = 30_000

/**
 * Normalizes an event from either API. `v1` has `count` or `series`; `events.k8s.io` prefixes the old fields
 * with `deprecated`. Source: kubernetes, pkg/apis/core/v1 and pkg/apis/events/v1, conversion.go.
 */
function readEvent({ object, namespace, name, uid, created }: ReceivedItem): EventSummary {
  const involvedObject = at(object, 'involvedObject') ?? at(object, 'regarding')
  const parseTimes = (...paths: readonly (readonly string[])[]): readonly number[] =>
    paths.map(path => Date.parse(textAt(object, ...path))).filter(time => time > 0)
  const firstTimes = parseTimes(['firstTimestamp'], ['deprecatedFirstTimestamp'], ['eventTime'])
  const lastTimes = parseTimes(
    ['series', 'lastObservedTime'],
    ['lastTimestamp'],
    ['deprecatedLastTimestamp'],
    ['eventTime'],
  )
  const lastSeen = lastTimes.length === 0 ? created : Math.max(...lastTimes)
  return {
    id: uid === '' ? `${namespace}/${name}` : uid,
    type: truncate(textAt(object, 'type'), 64),
    reason: truncate(textAt(object, 'reason'), 128),
    message: truncate((textAt(object, 'message') || textAt(object, 'note')).trim(), maxMessageLength),
    source: sourceOf(object),
    fieldPath: truncate(textAt(involvedObject, 'fieldPath'), 200),
    count: countOf(object),
    firstSeen: Math.min(lastSeen, firstTimes.length === 0 ? created || lastSeen : Math.min(...firstTimes)),
    lastSeen,
    kind: textAt(involvedObject, 'kind'),
    apiVersion: textAt(involvedObject, 'apiVersion'),
    namespace: textAt(involvedObject, 'namespace'),
    name: textAt(involvedObject, 'name'),
  }
}

function sourceOf(event: unknown): string {
  const component =
    textAt(event, 'source', 'component') ||
    textAt(event, 'deprecatedSource', 'component') ||
    textAt(event, 'reportingComponent') ||
    textAt(event, 'reportingController')
  const host = textAt(event, 'source', 'host') || textAt(event, 'deprecatedSource', 'host')
  return truncate(host === '' ? component : `${component}, ${host}`, 200)
}

function countOf(event: unknown): number {
  const counts = [
    numberAt(event, 'series', 'count'),
    numberAt(event, 'count'),
    numberAt(event, 'deprecatedCount'),
  ]
  return counts.find(count => count !== null && count > 0) ?? 1
}

export const eventStoreFactory = defineSummaryStore('objects', readEvent, maxEvents)
