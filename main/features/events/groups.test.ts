import { expect, test } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { filterGroups, groupEvents } from './groups.ts'
import { normalizeMessage } from './normalizeMessage.ts'
import { type EventSummary, eventStoreFactory } from './record.ts'

const api = { findKind: () => null } as unknown as ApiClient
const noFilter = { types: [], reasons: [], kinds: [], namespaces: [], text: '' }

const store = eventStoreFactory.create(api, {
  resource: { group: '', version: 'v1', resource: 'events' },
  namespace: '',
  labelSelector: '',
  fieldSelector: '',
})
let lastId = 0

function parseEvent(object: object): EventSummary {
  const name = `e${++lastId}`
  store.put({
    namespace: 'shop',
    name,
    uid: `uid-${name}`,
    version: '1',
    created: 5000,
    deleting: false,
    cells: [],
    object: object as never,
  })
  const event = store.summaries.get(`shop/${name}`)
  if (event === undefined) throw new Error('the event was not stored')
  return event
}

const podRef = { kind: 'Pod', apiVersion: 'v1', namespace: 'shop', name: 'web-1' }
const timestamp = (seconds: number) => new Date(seconds * 1000).toISOString()

test('parses v1 and events.k8s.io events identically', () => {
  const coreEvent = parseEvent({
    involvedObject: podRef,
    type: 'Warning',
    reason: 'BackOff',
    message: 'Back-off restarting container',
    source: { component: 'kubelet', host: 'a' },
    firstTimestamp: timestamp(10),
    lastTimestamp: timestamp(20),
    count: 3,
  })
  const eventsApiEvent = parseEvent({
    regarding: podRef,
    type: 'Warning',
    reason: 'BackOff',
    note: 'Back-off restarting container',
    reportingController: 'kubelet',
    deprecatedSource: { host: 'a' },
    eventTime: timestamp(10),
    series: { count: 3, lastObservedTime: timestamp(20) },
  })
  expect({ ...eventsApiEvent, id: '' }).toEqual({ ...coreEvent, id: '' })
})

test('defaults the times and count of a malformed event', () => {
  expect(parseEvent({})).toMatchObject({ count: 1, firstSeen: 5000, lastSeen: 5000, reason: '', message: '' })
  expect(parseEvent({ count: 'x', lastTimestamp: 7, involvedObject: [] })).toMatchObject({
    count: 1,
    lastSeen: 5000,
  })
})

test.each([
  ['Back-off 10s restarting container', 'Back-off 5m40s restarting container'],
  ['Created pod: web-7c9d8f6b54-x2lqz', 'Created pod: web-7c9d8f6b54-9kzwq'],
  ['Readiness probe failed: Get "http://10.1.2.3:80/"', 'Readiness probe failed: Get "http://10.1.2.9:80/"'],
  ['pod 07ce850d-bf82-49b0-a33d-d4d03398c6f7', 'pod 17ce850d-bf82-49b0-a33d-d4d03398c6f7'],
])('ignores numbers and generated names: %s', (a, b) => {
  expect(normalizeMessage(a)).toBe(normalizeMessage(b))
})

test('distinguishes different messages', () => {
  expect(normalizeMessage('Liveness probe failed')).not.toBe(normalizeMessage('Readiness probe failed'))
})

test('groups similar events, sorts them newest first and filters them', () => {
  const event = (overrides: object) =>
    parseEvent({
      involvedObject: podRef,
      type: 'Warning',
      reason: 'Unhealthy',
      message: 'failed 1',
      ...overrides,
    })
  const events = [
    event({ count: 4, firstTimestamp: timestamp(1), lastTimestamp: timestamp(30) }),
    event({ count: 2, firstTimestamp: timestamp(3), lastTimestamp: timestamp(40), message: 'failed 2' }),
    event({ type: 'Normal', reason: 'Pulled', lastTimestamp: timestamp(50) }),
  ]
  const unfiltered = filterGroups(groupEvents(events), noFilter, api)
  expect(
    unfiltered.groups.map(({ reason, count, eventCount, firstSeen, lastSeen }) => [
      reason,
      count,
      eventCount,
      firstSeen,
      lastSeen,
    ]),
  ).toEqual([
    ['Pulled', 1, 1, 5000, 50_000],
    ['Unhealthy', 6, 2, 1000, 40_000],
  ])
  expect(unfiltered.types).toEqual([
    { value: 'Normal', groupCount: 1 },
    { value: 'Warning', groupCount: 1 },
  ])
  expect(filterGroups(groupEvents(events), { ...noFilter, types: ['Warning'] }, api).matchCount).toBe(1)
  expect(filterGroups(groupEvents(events), { ...noFilter, text: 'WEB failed' }, api).matchCount).toBe(2)
  expect(filterGroups(groupEvents(events), { ...noFilter, text: 'nonexistent' }, api)).toMatchObject({
    matchCount: 0,
    total: 2,
  })
})
