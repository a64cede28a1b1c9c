import { expect, it } from 'vitest'
import { OutputText } from './outputText.ts'

const bytesOf = (text: string) => new TextEncoder().encode(text)

/** Chunk boundaries may fall inside a character. */
function read(text: string, size: number): string {
  const output = new OutputText()
  const bytes = bytesOf(text)
  let all = ''
  for (let place = 0; place < bytes.length; place += size)
    all += output.read(bytes.subarray(place, place + size))
  return all
}

it.each([
  [
    'preserves plain text and control characters',
    'a\tb\r\n\u001b[31mred\u0007\u0000\u009b1m',
    'a\tb\r\n\u001b[31mred\u0007\u0000\u009b1m',
  ],
  [
    'preserves non-Latin scripts',
    'שלום مرحبا ไทย नमस्ते 한글 e\u0301 👩‍👩‍👧',
    'שלום مرحبا ไทย नमस्ते 한글 e\u0301 👩‍👩‍👧',
  ],
  ['strips bidi controls', 'a\u202egnp.exe\u202c\u2066x\u2069\u200f', 'agnp.exex'],
  ['strips zero-width characters', 'pay\u200bload\ufeff\u2060!', 'payload!'],
  ['limits combining marks per cell', `a${'\u0301'.repeat(1000)}b`, `a${'\u0301'.repeat(8)}b`],
])('%s', (_rule, text, expected) => {
  for (const size of [1, 2, 3, 7, 100_000]) expect(read(text, size)).toBe(expected)
})

it('discards a partial character on reset', () => {
  const output = new OutputText()
  const [first = 0] = bytesOf('ü')
  expect(output.read(Uint8Array.of(first))).toBe('')
  output.restart()
  expect(output.read(bytesOf('a'))).toBe('a')
})
