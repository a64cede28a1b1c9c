import { expect, it } from 'vitest'
import { OutputDecoder } from './outputDecoder.ts'

const encode = (text: string) => new TextEncoder().encode(text)

/** Chunk boundaries may fall inside a character. */
function decodeInChunks(text: string, chunkSize: number): string {
  const decoder = new OutputDecoder()
  const bytes = encode(text)
  let result = ''
  for (let offset = 0; offset < bytes.length; offset += chunkSize)
    result += decoder.decode(bytes.subarray(offset, offset + chunkSize))
  return result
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
])('%s', (_name, text, expected) => {
  for (const chunkSize of [1, 2, 3, 7, 100_000]) expect(decodeInChunks(text, chunkSize)).toBe(expected)
})

it('discards a partial character on reset', () => {
  const decoder = new OutputDecoder()
  const [first = 0] = encode('ü')
  expect(decoder.decode(Uint8Array.of(first))).toBe('')
  decoder.reset()
  expect(decoder.decode(encode('a'))).toBe('a')
})
