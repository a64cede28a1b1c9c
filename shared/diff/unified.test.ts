import { expect, it } from 'vitest'
import { unifiedDiff } from './unified.ts'

const joinLines = (...values: readonly (string | number)[]): string =>
  values.map(value => `${value}\n`).join('')

it('returns no lines for equal inputs', () => {
  expect(unifiedDiff('a\n', 'a\n', ['x', 'y'])).toEqual([])
})

it('groups changes into hunks with three context lines, like diff -u', () => {
  const before = joinLines(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16)
  const after = joinLines(1, 'two', 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 'new', 15, 16)
  expect(unifiedDiff(before, after, ['old', 'new'])).toEqual([
    ...['--- old', '+++ new'],
    ...['@@ -1,5 +1,5 @@', ' 1', '-2', '+two', ' 3', ' 4', ' 5'],
    ...['@@ -12,5 +12,6 @@', ' 12', ' 13', ' 14', '+new', ' 15', ' 16'],
  ])
})

it('uses the range 0,0 for an empty input', () => {
  expect(unifiedDiff('', 'a\n', ['old', 'new'])).toEqual(['--- old', '+++ new', '@@ -0,0 +1,1 @@', '+a'])
})
