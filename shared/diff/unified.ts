import { alignSequences } from './align.ts'

const contextLines = 3

/** Returns the lines of a `diff -u` style diff, or an empty array if the inputs are equal. */
export function unifiedDiff(
  before: string,
  after: string,
  names: readonly [string, string],
): readonly string[] {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)]
  const rows = buildRows(oldLines, newLines)
  const changedIndices = rows.flatMap(({ prefix }, index) => (prefix === ' ' ? [] : [index]))
  if (changedIndices.length === 0) return []
  return [
    `--- ${names[0]}`,
    `+++ ${names[1]}`,
    ...findHunks(rows, changedIndices).flatMap(([from, to]) => formatHunk(rows, from, to)),
  ]
}

interface Row {
  readonly prefix: ' ' | '-' | '+'
  readonly text: string
  /** 0-based line indices in the old and new text. */
  readonly oldIndex: number
  readonly newIndex: number
}

function splitLines(text: string): readonly string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n')
}

function buildRows(oldLines: readonly string[], newLines: readonly string[]): readonly Row[] {
  const rows: Row[] = []
  let oldIndex = 0
  let newIndex = 0
  for (const [oldAnchor, newAnchor] of [
    ...alignSequences(oldLines, newLines),
    [oldLines.length, newLines.length] as const,
  ]) {
    while (oldIndex < oldAnchor)
      rows.push({ prefix: '-', text: oldLines[oldIndex] ?? '', oldIndex: oldIndex++, newIndex })
    while (newIndex < newAnchor)
      rows.push({ prefix: '+', text: newLines[newIndex] ?? '', oldIndex, newIndex: newIndex++ })
    if (oldIndex < oldLines.length && newIndex < newLines.length)
      rows.push({ prefix: ' ', text: oldLines[oldIndex] ?? '', oldIndex: oldIndex++, newIndex: newIndex++ })
  }
  return rows
}

function findHunks(
  rows: readonly Row[],
  changedIndices: readonly number[],
): readonly (readonly [number, number])[] {
  const hunks: [number, number][] = []
  for (const index of changedIndices) {
    const from = Math.max(0, index - contextLines)
    const to = Math.min(rows.length, index + contextLines + 1)
    const last = hunks.at(-1)
    if (last !== undefined && from <= last[1]) last[1] = to
    else hunks.push([from, to])
  }
  return hunks
}

function formatHunk(rows: readonly Row[], from: number, to: number): readonly string[] {
  const hunkRows = rows.slice(from, to)
  const countExcept = (prefix: Row['prefix']): number => hunkRows.filter(row => row.prefix !== prefix).length
  const [first] = hunkRows
  const formatRange = (start: number, count: number): string => `${count === 0 ? start : start + 1},${count}`
  const header = `@@ -${formatRange(first?.oldIndex ?? 0, countExcept('+'))} +${formatRange(first?.newIndex ?? 0, countExcept('-'))} @@`
  return [header, ...hunkRows.map(({ prefix, text }) => `${prefix}${text}`)]
}
