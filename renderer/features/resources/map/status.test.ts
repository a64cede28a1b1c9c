import { expect, it } from 'vitest'
import { toGraphStatus } from './status.ts'

it.each([
  [true, null, 'good'],
  [false, null, null],
  [true, 1000, null],
])('shows healthy with complete=%s and staleSince=%s as %s', (complete, staleSince, tone) => {
  const coverage = { complete, staleSince, unreadable: [] }
  expect(toGraphStatus('healthy', coverage).tone).toBe(tone)
  // A degraded object is always marked as bad.
  expect(toGraphStatus('degraded', coverage).tone).toBe('bad')
})
