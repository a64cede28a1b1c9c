import { Text } from '@codemirror/state'
import { expect, it } from 'vitest'
import { normalizeLineEndings, restoreLineEndings, toNormalizedOffset } from './lineEndings.ts'

it.each(['a\nb\n', 'a\r\nb\r\n', 'a\r\nb\nc\r\n', 'a\nb\r\nc\n', '\r\n\r\n\n', 'a\rb\n', '', 'a'])(
  'round-trips %j',
  original => {
    const { text, lineEnding, exceptionOffsets: mixedEndings } = normalizeLineEndings(original)
    expect(text).not.toContain('\r\n')
    expect(restoreLineEndings(Text.of(text.split('\n')), lineEnding, new Set(mixedEndings))).toBe(original)
  },
)

it('counts CRLF as one character when mapping offsets', () => {
  const original = 'a\r\nb\nc\r\nd'
  const { text } = normalizeLineEndings(original)
  for (const letter of 'abcd')
    expect(text[toNormalizedOffset(original, original.indexOf(letter))]).toBe(letter)
})
