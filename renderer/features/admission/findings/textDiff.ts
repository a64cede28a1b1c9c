export interface TextDiffLine {
  readonly kind: 'same' | 'removed' | 'added'
  readonly text: string
}

/** Above this line count, the whole changed region is reported as replaced. */
const maxLcsLines = 1500

export function computeTextDiff(before: string, after: string): readonly TextDiffLine[] {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)]
  const minLength = Math.min(oldLines.length, newLines.length)
  let prefixLength = 0
  while (prefixLength < minLength && oldLines[prefixLength] === newLines[prefixLength]) prefixLength++
  let suffixLength = 0
  while (
    suffixLength < minLength - prefixLength &&
    oldLines[oldLines.length - 1 - suffixLength] === newLines[newLines.length - 1 - suffixLength]
  )
    suffixLength++
  const toUnchanged = (lines: readonly string[]) =>
    lines.map((text): TextDiffLine => ({ kind: 'same', text }))
  return [
    ...toUnchanged(oldLines.slice(0, prefixLength)),
    ...diffChangedRegion(
      oldLines.slice(prefixLength, oldLines.length - suffixLength),
      newLines.slice(prefixLength, newLines.length - suffixLength),
    ),
    ...toUnchanged(oldLines.slice(oldLines.length - suffixLength)),
  ]
}

/** A trailing newline does not produce an empty last line. */
function splitLines(text: string): readonly string[] {
  if (text === '') return []
  const lines = text.split('\n')
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines
}

/** Diffs the changed region using the longest common subsequence (LCS). */
function diffChangedRegion(
  oldLines: readonly string[],
  newLines: readonly string[],
): readonly TextDiffLine[] {
  const lengths = oldLines.length + newLines.length > maxLcsLines ? null : buildLcsTable(oldLines, newLines)
  const lines: TextDiffLine[] = []
  let [oldIndex, newIndex] = [0, 0]
  while (lengths !== null && oldIndex < oldLines.length && newIndex < newLines.length) {
    if (oldLines[oldIndex] === newLines[newIndex]) {
      lines.push({ kind: 'same', text: oldLines[oldIndex] ?? '' })
      oldIndex++
      newIndex++
    } else if ((lengths[oldIndex + 1]?.[newIndex] ?? 0) >= (lengths[oldIndex]?.[newIndex + 1] ?? 0))
      lines.push({ kind: 'removed', text: oldLines[oldIndex++] ?? '' })
    else lines.push({ kind: 'added', text: newLines[newIndex++] ?? '' })
  }
  return [
    ...lines,
    ...oldLines.slice(oldIndex).map((text): TextDiffLine => ({ kind: 'removed', text })),
    ...newLines.slice(newIndex).map((text): TextDiffLine => ({ kind: 'added', text })),
  ]
}

function buildLcsTable(oldLines: readonly string[], newLines: readonly string[]): readonly Uint16Array[] {
  const lengths = Array.from({ length: oldLines.length + 1 }, () => new Uint16Array(newLines.length + 1))
  for (let oldIndex = oldLines.length - 1; oldIndex >= 0; oldIndex--) {
    const [row, below] = [lengths[oldIndex], lengths[oldIndex + 1]]
    if (row === undefined || below === undefined) continue
    for (let newIndex = newLines.length - 1; newIndex >= 0; newIndex--)
      row[newIndex] =
        oldLines[oldIndex] === newLines[newIndex]
          ? (below[newIndex + 1] ?? 0) + 1
          : Math.max(below[newIndex] ?? 0, row[newIndex + 1] ?? 0)
  }
  return lengths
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
  const chunks: DiffChunk[] = []
  for (let index = 0; index < lines.length; ) {
    const isNear = nearChange[index] === true
    let end = index
    while (end < lines.length && (nearChange[end] === true) === isNear) end++
    // Folding a single line would save no space.
    const isVisible = isNear || end - index < 2
    const last = chunks.at(-1)
    const run = lines.slice(index, end)
    if (!isVisible) chunks.push({ type: 'fold', count: end - index })
    else if (last?.type === 'lines')
      chunks[chunks.length - 1] = { type: 'lines', lines: [...last.lines, ...run] }
    else chunks.push({ type: 'lines', lines: run })
    index = end
  }
  return chunks
}

const signs = { same: ' ', removed: '-', added: '+' } as const

/** Formats the lines with unified diff prefixes. */
export function formatTextDiff(name: string, lines: readonly TextDiffLine[]): string {
  return [`--- ${name}`, `+++ ${name}`, ...lines.map(({ kind, text }) => signs[kind] + text), ''].join('\n')
}
