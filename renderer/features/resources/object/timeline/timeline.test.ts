import { describe, expect, test } from 'vitest'
import type { EventRecord, Revision } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { buildLanes, createAxis, getAxisPosition, getDefaultRange, getTicks } from './axis.ts'
import { buildTimeline, type TimelineEntry } from './entries.ts'

const now = Date.parse('2026-12-01T10:00:00Z')
const minutesAgo = (minutes: number) => now - minutes * 60_000
const isoMinutesAgo = (minutes: number) => new Date(minutesAgo(minutes)).toISOString()

const createEvent = (overrides: Partial<EventRecord>): EventRecord => ({
  id: 'e',
  type: 'Normal',
  reason: 'Pulled',
  message: 'Image pulled',
  source: 'kubelet, node-1',
  fieldPath: '',
  count: 1,
  firstSeen: minutesAgo(5),
  lastSeen: minutesAgo(5),
  ...overrides,
})
const createRevision = (overrides: Partial<Revision>): Revision => ({
  id: 'r',
  origin: 'observed',
  part: 'object',
  label: 'resourceVersion 1',
  timestamp: minutesAgo(1),
  managers: [],
  isStatusOnly: false,
  ...overrides,
})

const pod: KubeObject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', creationTimestamp: isoMinutesAgo(60) },
  status: {
    conditions: [
      { type: 'Ready', status: 'False', reason: 'NotReady', lastTransitionTime: isoMinutesAgo(3) },
    ],
    containerStatuses: [
      {
        name: 'main',
        restartCount: 4,
        ready: false,
        state: { running: { startedAt: isoMinutesAgo(2) } },
        lastState: {
          terminated: {
            startedAt: isoMinutesAgo(9),
            finishedAt: isoMinutesAgo(4),
            exitCode: 137,
            reason: 'OOMKilled',
          },
        },
      },
    ],
  },
}

describe('buildTimeline', () => {
  const entries = buildTimeline(
    pod,
    [
      createRevision({ id: '2', timestamp: minutesAgo(1) }),
      createRevision({ id: '1', timestamp: minutesAgo(30) }),
      createRevision({
        id: 'k',
        origin: 'stored',
        timestamp: minutesAgo(50),
        label: 'ReplicaSet web-1, revision 1',
      }),
    ],
    [
      createEvent({
        id: 'x',
        type: 'Warning',
        reason: 'BackOff',
        fieldPath: 'spec.containers{main}',
        count: 7,
        firstSeen: minutesAgo(8),
      }),
    ],
  )
  const titles = entries.map(({ title }) => title)

  test('combines events, changes, conditions and containers, newest first', () => {
    expect(titles).toEqual([
      'Object changed',
      'main started',
      'Ready became False',
      'main exited with code 137',
      'BackOff · main',
      'ReplicaSet web-1, revision 1',
      'Pod created',
    ])
  })

  test('does not count the initial revision as a change', () => {
    expect(entries.filter(({ title }) => title === 'Object changed')).toHaveLength(1)
  })

  test('marks failures and warnings', () => {
    const toneOf = (title: string) => entries.find(entry => entry.title === title)?.tone
    expect(
      ['main exited with code 137', 'Ready became False', 'BackOff · main', 'Pod created'].map(toneOf),
    ).toEqual(['bad', 'bad', 'warning', null])
  })

  test('groups entries into lanes: changes, conditions, containers, then events by reason', () => {
    const { lanes } = buildLanes(entries, createAxis('15m', entries, now))
    expect(lanes.map(({ name }) => name)).toEqual(['Changes', 'Conditions', 'main', 'BackOff'])
    expect(buildLanes(entries, createAxis('all', entries, now)).lanes.map(({ name }) => name)).toContain(
      'Revisions',
    )
  })
})

test('returns an empty timeline for a malformed object', () => {
  const malformed = {
    kind: 'Widget',
    metadata: {},
    status: { conditions: 'x', containerStatuses: [null, 3, {}] },
  }
  expect(buildTimeline(malformed as unknown as KubeObject, [], [])).toEqual([])
})

describe('axis', () => {
  const entryAt = (minutes: number): TimelineEntry => ({
    id: String(minutes),
    type: 'event',
    lane: 'Pulled',
    tone: null,
    title: '',
    detail: '',
    count: 1,
    source: '',
    from: minutesAgo(minutes),
    to: minutesAgo(minutes),
  })

  test('picks the default span from the age of the events', () => {
    expect(getDefaultRange([], now)).toBe('1h')
    expect(getDefaultRange([entryAt(2), entryAt(12)], now)).toBe('15m')
    expect(getDefaultRange([entryAt(2), entryAt(61)], now)).toBe('1h')
    expect(getDefaultRange([entryAt(2), entryAt(60 * 24 * 30)], now)).toBe('all')
  })

  test('fits every entry with at most 8 ticks when the span is "all"', () => {
    for (const minutes of [3, 50, 600, 20_000, 900_000]) {
      const axis = createAxis('all', [entryAt(minutes)], now)
      expect(getAxisPosition(axis, minutesAgo(minutes))).toBeGreaterThan(0)
      const ticks = getTicks(axis)
      expect(ticks.length).toBeGreaterThanOrEqual(1)
      expect(ticks.length).toBeLessThanOrEqual(8)
    }
  })
})
