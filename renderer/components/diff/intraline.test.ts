import { expect, test } from 'vitest'
import { diffLineParts } from './intraline.ts'

function getChangedWords(before: string, after: string): readonly string[] | null {
  const parts = diffLineParts(before, after)
  return parts === null
    ? null
    : [parts.before, parts.after].map(side =>
        side.flatMap(part => (part.isChanged ? part.value : [])).join('|'),
      )
}

test('highlights only the words that differ', () => {
  expect(getChangedWords('  image: web:1.24', '  image: web:1.27')).toEqual(['24', '27'])
  expect(getChangedWords('replicas: 3', 'replicas: 30')).toEqual(['3', '30'])
  expect(getChangedWords('a: 1 b 2', 'a: 3 b 4')).toEqual(['1|2', '3|4'])
  expect(getChangedWords('a: x', 'a: x y')).toEqual(['', ' y'])
  expect(getChangedWords('a: x x', 'a: x x x')).toEqual(['', ' x'])
})

test('highlights nothing if the lines have nothing in common', () => {
  expect(getChangedWords('    a', '    b')).toBeNull()
  expect(getChangedWords('', 'b')).toBeNull()
})
