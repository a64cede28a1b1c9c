import { computeReplacement } from '#renderer/components/ui/index.ts'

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
  const edit = computeReplacement(normalized, edited)
  if (edit === null) return original
  const prefixLength = edit.from
  const middleEnd = edit.from + edit.insert.length
  const defaultEnding = findDominantEnding(endings)
  let prefixIndex = 0
  const suffixCount = countEndings(edited.slice(middleEnd))
  const prefix = edited
    .slice(0, prefixLength)
    .replace(lineEndingPattern, () => endings[prefixIndex++] ?? defaultEnding)
  let suffixIndex = endings.length - suffixCount
  const suffix = edited
    .slice(middleEnd)
    .replace(lineEndingPattern, () => endings[suffixIndex++] ?? defaultEnding)
  return prefix + edited.slice(prefixLength, middleEnd).replace(lineEndingPattern, defaultEnding) + suffix
}

function countEndings(text: string): number {
  return text.match(lineEndingPattern)?.length ?? 0
}

function findDominantEnding(endings: readonly string[]): string {
  const count = (candidate: string) => endings.filter(ending => ending === candidate).length
  return ['\n', '\r\n', '\r'].reduce((best, ending) => (count(ending) > count(best) ? ending : best))
}
