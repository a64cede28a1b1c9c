import { expect, it } from 'vitest'
import { toGraphStatus } from './status.ts'

it.each([
  ['marks a healthy object as good if the data is complete and current', true, null, 'good'],
  ['does not mark a healthy object as good if the data is incomplete', false, null, null],
  ['does not mark a healthy object as good if the data is stale', true, 1000, null],
])('%s', (_title, complete, staleSince, tone) => {
  const loadStatus = { complete, staleSince, unreadable: [] }
  expect(toGraphStatus('healthy', loadStatus).tone).toBe(tone)
  // A degraded object is always marked as bad.
  expect(toGraphStatus('degraded', loadStatus).tone).toBe('bad')
})
