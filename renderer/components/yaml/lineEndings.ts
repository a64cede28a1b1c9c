import type { Text } from '@codemirror/state'

/** Text normalized to `\n` for the editor, with the data needed to restore its line endings. */
export interface NormalizedText {
  readonly text: string
  readonly lineEnding: '\n' | '\r\n'
  /** Offsets in `text` of the line endings that differ from `lineEnding`. */
  readonly exceptionOffsets: readonly number[]
}

/** Uses the most common line ending as the default. */
export function normalizeLineEndings(original: string): NormalizedText {
  const parts = original.split('\r\n')
  if (parts.length === 1) return { text: original, lineEnding: '\n', exceptionOffsets: [] }
  const text = parts.join('\n')
  const crlfOffsets: number[] = []
  let position = -1
  for (const part of parts.slice(0, -1)) {
    position += part.length + 1
    crlfOffsets.push(position)
  }
  const crlfSet = new Set(crlfOffsets)
  const lfOffsets: number[] = []
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1))
    if (!crlfSet.has(end)) lfOffsets.push(end)
  return crlfOffsets.length >= lfOffsets.length
    ? { text, lineEnding: '\r\n', exceptionOffsets: lfOffsets }
    : { text, lineEnding: '\n', exceptionOffsets: crlfOffsets }
}

export function restoreLineEndings(
  document: Text,
  lineEnding: '\n' | '\r\n',
  exceptionOffsets: ReadonlySet<number>,
): string {
  if (exceptionOffsets.size === 0) return document.sliceString(0, document.length, lineEnding)
  const otherEnding = lineEnding === '\n' ? '\r\n' : '\n'
  const pieces: string[] = []
  let position = -1
  for (const line of document.iterLines()) {
    if (pieces.length > 0) pieces.push(exceptionOffsets.has(position) ? otherEnding : lineEnding)
    pieces.push(line)
    position += line.length + 1
  }
  return pieces.join('')
}

/** Maps an offset in the original text to the normalized text. */
export function toNormalizedOffset(original: string, offset: number): number {
  let crlfCount = 0
  for (
    let position = original.indexOf('\r\n');
    position >= 0 && position < offset;
    position = original.indexOf('\r\n', position + 2)
  )
    crlfCount++
  return offset - crlfCount
}
