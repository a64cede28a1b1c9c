import { expect, it } from 'vitest'
import { findLatestTimestamp } from './times.ts'

const now = Date.parse('2026-01-02T00:00:00Z')
const early = '2026-01-01T01:00:00Z'
const late = '2026-01-01T02:00:00Z'

it.each([
  ['only the last write time', {}, late, late],
  ['a condition', { status: { conditions: [null, { lastTransitionTime: late }] } }, early, late],
  ['a heartbeat', { status: { conditions: [{ lastHeartbeatTime: late }] } }, early, late],
  ['an event', { lastTimestamp: late }, early, late],
  ['a series of events', { series: { lastObservedTime: late }, eventTime: early }, '', late],
  ['a lease', { spec: { renewTime: '2026-01-01T02:00:00.000000Z' } }, early, late],
  [
    'a future time, which is ignored',
    { status: { conditions: [{ lastTransitionTime: '2030-01-01T00:00:00Z' }] } },
    early,
    early,
  ],
  ['a certificate expiry, which is ignored', { status: { notAfter: late } }, early, early],
])('finds the latest timestamp given %s', (_label, object, lastWriteTime, expected) => {
  expect(findLatestTimestamp(object, lastWriteTime, now)).toBe(Date.parse(expected))
})

it('returns 0 if there is no valid timestamp', () => {
  expect(findLatestTimestamp({ status: 'invalid', spec: 3, lastTimestamp: 'not a date' }, 'zzz', now)).toBe(0)
})
