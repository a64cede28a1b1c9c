import { expect, it } from 'vitest'
import { webhook } from '#test/support/admission/trace.ts'
import { describeMaxDelay } from './TraceNotes.tsx'

const validatingWebhook = (timeoutSeconds: number) =>
  webhook('v', { phase: 'validatingWebhook', timeoutSeconds })

it('adds up mutating timeouts and the longest validating timeout', () => {
  const steps = [
    webhook('a', { timeoutSeconds: 10 }),
    webhook('b', { timeoutSeconds: 5 }),
    validatingWebhook(3),
    validatingWebhook(7),
  ]
  expect(describeMaxDelay(steps)).toContain('by 22 s')
})

it('ignores webhooks that are not called', () => {
  expect(
    describeMaxDelay([webhook('a', { outcome: 'notMatched' }), webhook('b', { isNotReached: true })]),
  ).toBe('')
})
