import { expect, it } from 'vitest'
import { asPredicted } from './verdict.ts'

it.each<[boolean, readonly string[], Parameters<typeof asPredicted>[1], string]>([
  [true, [], 'allowed', 'This matches the prediction.'],
  [false, [], 'denied', 'This matches the prediction.'],
  [false, [], 'unknown', 'The result could not be predicted, but all predicted steps match.'],
  [true, [], 'incomplete', 'The result could not be predicted, but all predicted steps match.'],
  [false, ['x'], 'allowed', ''],
])('an answer is told beside its prediction (%#)', (allowed, differences, verdict, text) => {
  expect(asPredicted({ allowed, differences }, verdict)).toBe(text)
})
