import { diffArrays } from 'diff'
import { measureCommonEnds } from '#shared/diff/index.ts'
import { toLineRanges } from '../lineRanges.ts'

export interface TextDiffLine {
  readonly kind: 'same' | 'removed' | 'added'
  readonly text: string
}

/** Above this line count, the whole changed region is reported as replaced. */
const maxComparedLines = 1500

export function computeTextDiff(before: string, after: string): readonly TextDiffLine[] {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)]
  const { prefixLength, suffixLength } = measureCommonEnds(oldLines, newLines)
  return [
    ...toLines('same', oldLines.slice(0, prefixLength)),
    ...diffChangedRegion(
      oldLines.slice(prefixLength, oldLines.length - suffixLength),
      newLines.slice(prefixLength, newLines.length - suffixLength),
    ),
    ...toLines('same', oldLines.slice(oldLines.length - suffixLength)),
  ]
}

/** A trailing newline does not produce an empty last line. */
function splitLines(text: string): readonly string[] {
  if (text === '') return []
  const lines = text.split('\n')
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}

function diffChangedRegion(oldLines: string[], newLines: string[]): readonly TextDiffLine[] {
  if (oldLines.length + newLines.length > maxComparedLines)
    return [...toLines('removed', oldLines), ...toLines('added', newLines)]
  return diffArrays(oldLines, newLines).flatMap(({ added, removed, value }) =>
    toLines(added ? 'added' : removed ? 'removed' : 'same', value),
  )
}

function toLines(kind: TextDiffLine['kind'], lines: readonly string[]): readonly TextDiffLine[] {
  return lines.map(text => ({ kind, text }))
}

/** The number of unchanged lines shown around each change. */
const contextLines = 3

export type DiffChunk =
  | { readonly type: 'lines'; readonly lines: readonly TextDiffLine[] }
  | { readonly type: 'fold'; readonly count: number }

/** Collapses runs of unchanged lines that are not near a change. */
export function foldUnchangedLines(lines: readonly TextDiffLine[]): readonly DiffChunk[] {
  const nearChange = lines.map((_, index) =>
    lines
      .slice(Math.max(0, index - contextLines), index + contextLines + 1)
      .some(({ kind }) => kind !== 'same'),
  )
  // Folding a single line would save no space.
  return toLineRanges(nearChange, 2).map(({ type, from, to }) =>
    type === 'fold' ? { type, count: to - from } : { type, lines: lines.slice(from, to) },
  )
}

const signs = { same: ' ', removed: '-', added: '+' } as const

/** Formats the lines with unified diff prefixes. */
export function formatTextDiff(name: string, lines: readonly TextDiffLine[]): string {
  return [`--- ${name}`, `+++ ${name}`, ...lines.map(({ kind, text }) => signs[kind] + text), ''].join('\n')
}
