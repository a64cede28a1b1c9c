import { expect, test } from 'vitest'
import { normalizeLineEndings, restoreLineEndings } from './lineEndings.ts'

test('preserves line endings outside the edited range', () => {
  const before = 'a\r\nb\nc\rd\r\n'
  expect(restoreLineEndings(before, normalizeLineEndings(before))).toBe(before)
  expect(restoreLineEndings(before, 'a\nb2\nc\nd\n')).toBe('a\r\nb2\nc\rd\r\n')
  expect(restoreLineEndings(before, 'a\nb\nc\nd\ne\n')).toBe('a\r\nb\nc\rd\r\ne\r\n')
  expect(restoreLineEndings(before, '')).toBe('')
})

test('uses the most common line ending for new lines', () => {
  expect(restoreLineEndings('a\r\nb\r\n', 'a\nx\nb\n')).toBe('a\r\nx\r\nb\r\n')
  expect(restoreLineEndings('', 'a\nb')).toBe('a\nb')
})
