import { describe, expect, it } from 'vitest'
import { computeTextDiff, foldUnchangedLines, formatTextDiff } from './textDiff.ts'

const describeDiff = (before: string, after: string) =>
  computeTextDiff(before, after).map(({ kind, text }) => `${kind} ${text}`)

describe('textDiff', () => {
  it.each([
    ['a\nb\nc\n', 'a\nx\nc\n', ['same a', 'removed b', 'added x', 'same c']],
    ['', 'a\nb\n', ['added a', 'added b']],
    ['a\nb\n', '', ['removed a', 'removed b']],
    ['a\n', 'a\n', ['same a']],
    ['a\nb\nc\nd\n', 'a\nc\nx\nd\n', ['same a', 'removed b', 'same c', 'added x', 'same d']],
    ['b\nb\n', 'b\nb\nb\n', ['same b', 'same b', 'added b']],
  ])('diffs %j and %j line by line', (before, after, lines) => {
    expect(describeDiff(before, after)).toEqual(lines)
  })

  it('diffs 20,000-line texts without losing lines', () => {
    const createLongText = (word: string) =>
      Array.from({ length: 20_000 }, (_, index) => `${word} ${index}`).join('\n')
    const lines = computeTextDiff(createLongText('a'), createLongText('b'))
    expect(lines).toHaveLength(40_000)
  })
})

it('folds unchanged lines that are far from a change', () => {
  const before = Array.from({ length: 20 }, (_, index) => `line ${index}`)
  const after = before.with(10, 'other')
  const parts = foldUnchangedLines(computeTextDiff(before.join('\n'), after.join('\n')))
  expect(
    parts.map(part => (part.type === 'fold' ? `${part.count} folded` : `${part.lines.length} shown`)),
  ).toEqual(['7 folded', '8 shown', '6 folded'])
})

it('formats a diff with patch prefixes', () => {
  expect(formatTextDiff('Service web', computeTextDiff('a\nb\n', 'a\nc\n'))).toBe(
    '--- Service web\n+++ Service web\n a\n-b\n+c\n',
  )
})
