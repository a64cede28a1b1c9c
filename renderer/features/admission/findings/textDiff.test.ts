import { describe, expect, it } from 'vitest'
import { computeTextDiff, foldText, formatTextDiff } from './textDiff.ts'

const compactDiff = (before: string, after: string) =>
  computeTextDiff(before, after).map(({ kind, text }) => `${kind[0]} ${text}`)

describe('textDiff', () => {
  it.each([
    ['a\nb\nc\n', 'a\nx\nc\n', ['s a', 'r b', 'a x', 's c']],
    ['', 'a\nb\n', ['a a', 'a b']],
    ['a\nb\n', '', ['r a', 'r b']],
    ['a\n', 'a\n', ['s a']],
    ['a\nb\nc\nd\n', 'a\nc\nx\nd\n', ['s a', 'r b', 's c', 'a x', 's d']],
    ['b\nb\n', 'b\nb\nb\n', ['s b', 's b', 'a b']],
  ])('diffs %j and %j line by line', (before, after, lines) => {
    expect(compactDiff(before, after)).toEqual(lines)
  })

  it('diffs long texts in bounded time without losing lines', () => {
    const createLongText = (word: string) =>
      Array.from({ length: 20_000 }, (_, index) => `${word} ${index}`).join('\n')
    const lines = computeTextDiff(createLongText('a'), createLongText('b'))
    expect(lines).toHaveLength(40_000)
  })
})

it('collapses unchanged lines that are far from a change', () => {
  const before = Array.from({ length: 20 }, (_, index) => `line ${index}`)
  const after = before.with(10, 'other')
  const parts = foldText(computeTextDiff(before.join('\n'), after.join('\n')))
  expect(
    parts.map(part => (part.type === 'fold' ? `${part.count} folded` : `${part.lines.length} shown`)),
  ).toEqual(['7 folded', '8 shown', '6 folded'])
})

it('formats a diff with patch prefixes', () => {
  expect(formatTextDiff('Service web', computeTextDiff('a\nb\n', 'a\nc\n'))).toBe(
    '--- Service web\n+++ Service web\n a\n-b\n+c\n',
  )
})
