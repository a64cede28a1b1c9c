import { expect, test } from 'vitest'
import { pluralize } from './pluralize.ts'

test.each([
  [0, 'policy', 'policies', '0 policies'],
  [1, 'policy', 'policies', '1 policy'],
  [2, 'policy', 'policies', '2 policies'],
  [1, 'row', undefined, '1 row'],
  [1204, 'row', undefined, '1,204 rows'],
])('pluralizes %i %s', (count, singular, plural, text) => {
  expect(pluralize(count, singular, plural)).toBe(text)
})
