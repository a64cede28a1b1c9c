import { expect, it } from 'vitest'
import { hitsOf, patternProblem } from './hits.ts'

const search = (text: string, change: { isPattern?: boolean; isCaseSensitive?: boolean } = {}) => ({
  text,
  isPattern: false,
  isCaseSensitive: false,
  ...change,
})

it.each([
  ['ignores case by default', search('err'), 'Err no err', [0, 3, 7, 10]],
  ['supports case-sensitive search', search('err', { isCaseSensitive: true }), 'Err no err', [7, 10]],
  ['matches plain text literally', search('a.c'), 'abc a.c', [4, 7]],
  ['supports regular expressions', search('\\d+', { isPattern: true }), 'a1 b22', [1, 2, 4, 6]],
  ['skips empty matches', search('x*', { isPattern: true }), 'abc', []],
])('%s', (_rule, asked, text, edges) => {
  expect(hitsOf(asked)?.(text).flatMap(({ from, to }) => [from, to])).toEqual(edges)
})

it.each([null, search(''), search('(', { isPattern: true })])('returns no matcher for %j', asked => {
  expect(hitsOf(asked)).toBeNull()
})

it('does not backtrack catastrophically', () => {
  const hits = hitsOf(search('(a+)+c', { isPattern: true }))
  expect(hits?.(`${'a'.repeat(1000)}b`)).toEqual([])
})

it('reports an invalid pattern', () => {
  expect(patternProblem(search('(a', { isPattern: true }))).toMatch(/^Invalid regular expression: .+/)
  expect(patternProblem(search('(a'))).toBeNull()
})
