import { expect, it } from 'vitest'
import { webhook } from '#test/support/admission/trace.ts'
import { describeMaxDelay } from './TraceNotes.tsx'

const validating = (timeoutSeconds: number) => webhook('v', { phase: 'validatingWebhook', timeoutSeconds })

it('adds up mutating timeouts and the longest validating timeout', () => {
  const steps = [webhook('a', { timeoutSeconds: 10 }), webhook('b', { timeoutSeconds: 5 }), validating(3), validating(7)]
  expect(describeMaxDelay(steps)).toContain('by 22 s')
})

it('ignores webhooks that are not called', () => {
  expect(
    describeMaxDelay([webhook('a', { outcome: 'notMatched' }), webhook('b', { isNotReached: true })]),
  ).toBe('')
})
