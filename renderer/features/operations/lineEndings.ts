const lineEndingPattern = /\r\n|\r|\n/g

/** Converts all line endings to LF, as a textarea does. */
export function normalizeLineEndings(text: string): string {
  return text.replace(lineEndingPattern, '\n')
}

/**
 * Restores line endings after a textarea edit. Endings outside the edited range are preserved, and new lines
 * use the most common ending.
 */
export function restoreLineEndings(original: string, edited: string): string {
  const endings = original.match(lineEndingPattern) ?? []
  const normalized = normalizeLineEndings(original)
  const maxCommon = Math.min(normalized.length, edited.length)
  let start = 0
  while (start < maxCommon && normalized[start] === edited[start]) start++
  let suffixLength = 0
  while (
    suffixLength < maxCommon - start &&
    normalized.at(-1 - suffixLength) === edited.at(-1 - suffixLength)
  )
    suffixLength++
  const middleEnd = edited.length - suffixLength
  const defaultEnding = findDominantEnding(endings)
  let prefixIndex = 0
  const suffixCount = countEndings(edited.slice(middleEnd))
  const prefix = edited
    .slice(0, start)
    .replace(lineEndingPattern, () => endings[prefixIndex++] ?? defaultEnding)
  let suffixIndex = endings.length - suffixCount
  const suffix = edited
    .slice(middleEnd)
    .replace(lineEndingPattern, () => endings[suffixIndex++] ?? defaultEnding)
  return prefix + edited.slice(start, middleEnd).replace(lineEndingPattern, defaultEnding) + suffix
}

function countEndings(text: string): number {
  return text.match(lineEndingPattern)?.length ?? 0
}

function findDominantEnding(endings: readonly string[]): string {
  const count = (end: string) => endings.filter(ending => ending === end).length
  return ['\n', '\r\n', '\r'].reduce((best, ending) => (count(ending) > count(best) ? ending : best))
}
