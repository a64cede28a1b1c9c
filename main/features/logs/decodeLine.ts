import { Buffer } from 'node:buffer'
import { type ParsedAnsiLine, parseAnsiLine } from '#shared/logs/ansi.ts'
import { detectLevel } from '#shared/logs/levels.ts'
import { levelCode } from './block.ts'

/** Bytes to scan for a log level. In JSON, the level can be far from the start. */
const levelScanBytes = 400
const jsonLevelScanBytes = 16_384
const openBrace = 0x7b
const escapeByte = 0x1b

/** Filters and searches ignore the rest of a longer line. */
export const maxSearchBytes = 64 * 1024

export function detectLevelCode(bytes: Uint8Array, prefixLength: number): number {
  const maxBytes = bytes[prefixLength] === openBrace ? jsonLevelScanBytes : levelScanBytes
  const end = Math.min(bytes.length, prefixLength + maxBytes)
  const text = asBuffer(bytes).toString('latin1', prefixLength, end)
  const isAnsiFree = bytes[prefixLength] !== escapeByte && !text.includes('\u001b')
  return levelCode(detectLevel(isAnsiFree ? text : parseAnsiLine(text, end < bytes.length).text))
}

/** Decodes up to `maxBytes` for display. Invalid UTF-8 becomes U+FFFD. */
export function decodeLine(bytes: Buffer, maxBytes: number): ParsedAnsiLine {
  const isTruncated = bytes.length > maxBytes
  const visibleBytes = isTruncated ? bytes.subarray(0, findCharBoundary(bytes, maxBytes)) : bytes
  return parseAnsiLine(visibleBytes.toString('utf8'), isTruncated)
}

export function toSearchText(bytes: Buffer): string {
  return decodeLine(bytes, maxSearchBytes).text
}

/** Returns the last UTF-8 character boundary at or before `maxBytes`. */
function findCharBoundary(bytes: Buffer, maxBytes: number): number {
  let end = maxBytes
  // Continuation bytes are 10xxxxxx; no character has more than three.
  for (let steps = 0; steps < 3 && ((bytes[end] ?? 0) & 0xc0) === 0x80; steps++) end--
  return end
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
