import { expect, it } from 'vitest'
import { createMatcher, getPatternError } from './matcher.ts'

const createQuery = (text: string, overrides: { isPattern?: boolean; isCaseSensitive?: boolean } = {}) => ({
  text,
  isPattern: false,
  isCaseSensitive: false,
  ...overrides,
})

it.each([
  ['ignores case by default', createQuery('err'), 'Err no err', [0, 3, 7, 10]],
  ['supports case-sensitive search', createQuery('err', { isCaseSensitive: true }), 'Err no err', [7, 10]],
  ['matches plain text literally', createQuery('a.c'), 'abc a.c', [4, 7]],
  ['supports regular expressions', createQuery('\\d+', { isPattern: true }), 'a1 b22', [1, 2, 4, 6]],
  ['skips empty matches', createQuery('x*', { isPattern: true }), 'abc', []],
])('%s', (_title, query, text, offsets) => {
  expect(createMatcher(query)?.(text).flatMap(({ from, to }) => [from, to])).toEqual(offsets)
})

it.each([null, createQuery(''), createQuery('(', { isPattern: true })])(
  'returns no matcher for %j',
  query => {
    expect(createMatcher(query)).toBeNull()
  },
)

it('does not backtrack catastrophically', () => {
  const findMatches = createMatcher(createQuery('(a+)+c', { isPattern: true }))
  expect(findMatches?.(`${'a'.repeat(1000)}b`)).toEqual([])
})

it('reports an invalid pattern', () => {
  expect(getPatternError(createQuery('(a', { isPattern: true }))).toMatch(/^Invalid regular expression: .+/)
  expect(getPatternError(createQuery('(a'))).toBeNull()
})
