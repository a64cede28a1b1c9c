import { expect, test } from 'vitest'
import { alignSequences } from './align.ts'

const lines = Array.from({ length: 20_000 }, (_, index) => `key${index}`)

test('aligns a long text with thousands of changed lines', () => {
  const pairs = alignSequences(
    lines,
    lines.map((line, index) => (index % 2 === 0 ? `${line}!` : line)),
  )
  expect(pairs).toEqual(Array.from({ length: 10_000 }, (_, index) => [2 * index + 1, 2 * index + 1]))
})

test('pairs only the prefix and suffix when the edit limit is exceeded', () => {
  expect(alignSequences(['a', ...lines, 'z'], ['a', ...lines.toReversed(), 'z'])).toEqual([
    [0, 0],
    [20_001, 20_001],
  ])
})
