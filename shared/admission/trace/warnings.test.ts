import { expect, it } from 'vitest'
import { Warnings } from './warnings.ts'

const collect = (...texts: readonly string[]): readonly string[] => {
  const warnings = new Warnings()
  for (const text of texts) warnings.add(text)
  return warnings.sent
}

it('drops duplicate and empty warnings', () => {
  expect(collect('a', 'b', 'a', '')).toEqual(['a', 'b'])
})

it('drops a warning with a line break', () => {
  expect(collect('a\nb', 'c')).toEqual(['c'])
})

it('truncates all warnings once the total limit is exceeded', () => {
  const longWarning = (letter: string): string => letter.repeat(3000)
  expect(collect(longWarning('a'), longWarning('b'), longWarning('c'))).toEqual(
    ['a', 'b', 'c'].map(letter => letter.repeat(256)),
  )
  const manyWarnings = Array.from({ length: 30 }, (_, index) =>
    String.fromCharCode(97 + (index % 26)).repeat(300 + index),
  )
  expect(collect(...manyWarnings)).toHaveLength(16)
})

it('counts code points instead of UTF-16 units', () => {
  expect(collect('😀'.repeat(4096))).toHaveLength(1)
  expect(collect('😀'.repeat(4097))).toEqual(['😀'.repeat(256)])
})
