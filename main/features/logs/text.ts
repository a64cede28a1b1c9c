import { Buffer } from 'node:buffer'
import { type PlainLine, plainLine } from '#shared/logs/ansi.ts'
import { levelOf } from '#shared/logs/levels.ts'
import { levelCode } from './block.ts'

/** Bytes to scan for a log level. In JSON, the level can be far from the start. */
const levelBytes = 400
const jsonLevelBytes = 16_384
const openBrace = 0x7b
const esc = 0x1b

/** Filters and searches ignore the rest of a longer line. */
export const searchedBytes = 64 * 1024

export function levelOfBytes(bytes: Uint8Array, prefix: number): number {
  const most = bytes[prefix] === openBrace ? jsonLevelBytes : levelBytes
  const end = Math.min(bytes.length, prefix + most)
  const text = asBuffer(bytes).toString('latin1', prefix, end)
  const isPlain = bytes[prefix] !== esc && !text.includes('\u001b')
  return levelCode(levelOf(isPlain ? text : plainLine(text, end < bytes.length).text))
}

/** Decodes up to `maxBytes` for display. Invalid UTF-8 becomes U+FFFD. */
export function shownLine(bytes: Buffer, most: number): PlainLine {
  const isCut = bytes.length > most
  const part = isCut ? bytes.subarray(0, wholeCharacters(bytes, most)) : bytes
  return plainLine(part.toString('utf8'), isCut)
}

export function searchedText(bytes: Buffer): string {
  return shownLine(bytes, searchedBytes).text
}

/** Returns the last UTF-8 character boundary at or before `maxBytes`. */
function wholeCharacters(bytes: Buffer, most: number): number {
  let end = most
  // Continuation bytes are 10xxxxxx; no character has more than three.
  for (let back = 0; back < 3 && ((bytes[end] ?? 0) & 0xc0) === 0x80; back++) end--
  return end
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
