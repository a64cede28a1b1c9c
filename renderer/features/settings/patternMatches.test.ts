import { expect, it, test } from 'vitest'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { findMatchingNames, formatMatches } from './patternMatches.ts'

const contexts = ['prod-10', 'prod-9', 'dev', 'prod-9'].map(name => ({ name })) as unknown as ContextEntry[]

it.each([
  ['prod*', ['prod-9', 'prod-10']],
  [' dev ', ['dev']],
  ['', []],
  ['  ', []],
  ['x', []],
])('pattern %j matches the contexts %j', (pattern, names) =>
  expect(findMatchingNames(pattern, contexts)).toEqual(names),
)

test('truncates long lists of names', () => {
  expect(formatMatches(['a', 'b', 'c'], 2)).toBe('3 contexts: a, b and 1 more')
  expect(formatMatches(['a'])).toBe('1 context: a')
  expect(formatMatches([])).toBe('No contexts match.')
})
