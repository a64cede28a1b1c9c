import { expect, it } from 'vitest'
import { asPredicted } from './verdict.ts'

it.each<[boolean, readonly string[], Parameters<typeof asPredicted>[1], string]>([
  [true, [], 'allowed', 'The dry run result matches the prediction.'],
  [false, [], 'denied', 'The dry run result matches the prediction.'],
  [
    false,
    [],
    'unknown',
    'The trace could not predict the final result. The predictions for individual steps match the dry run.',
  ],
  [
    true,
    [],
    'incomplete',
    'The trace could not predict the final result. The predictions for individual steps match the dry run.',
  ],
  [false, ['x'], 'allowed', ''],
])('an answer is told beside its prediction (%#)', (allowed, differences, verdict, text) => {
  expect(asPredicted({ allowed, differences }, verdict)).toBe(text)
})
