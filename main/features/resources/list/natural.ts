const asciiZero = 48
const asciiNine = 57

/**
 * Case-insensitive natural order, with ties broken by code unit so that only equal strings return 0. It runs
 * about 20 times per row in a large table, and `Intl.Collator` is ten times slower.
 */
export function compareNatural(a: string, b: string): number {
  if (a === b) return 0
  let i = 0
  let j = 0
  while (i < a.length && j < b.length) {
    const codeA = a.charCodeAt(i)
    const codeB = b.charCodeAt(j)
    if (isDigit(codeA) && isDigit(codeB)) {
      const endA = endOfDigits(a, i)
      const endB = endOfDigits(b, j)
      const order = compareDigits(a, i, endA, b, j, endB)
      if (order !== 0) return order
      i = endA
      j = endB
    } else {
      const order = toLower(codeA) - toLower(codeB)
      if (order !== 0) return order
      i++
      j++
    }
  }
  const lengthDiff = a.length - i - (b.length - j)
  return lengthDiff !== 0 ? lengthDiff : a < b ? -1 : 1
}

const isDigit = (code: number): boolean => code >= asciiZero && code <= asciiNine
const toLower = (code: number): number => (code >= 65 && code <= 90 ? code + 32 : code)

function endOfDigits(text: string, start: number): number {
  let end = start
  while (end < text.length && isDigit(text.charCodeAt(end))) end++
  return end
}

function compareDigits(
  a: string,
  startA: number,
  endA: number,
  b: string,
  startB: number,
  endB: number,
): number {
  let i = startA
  let j = startB
  while (i < endA && a.charCodeAt(i) === asciiZero) i++
  while (j < endB && b.charCodeAt(j) === asciiZero) j++
  if (endA - i !== endB - j) return endA - i - (endB - j)
  for (; i < endA; i++, j++) {
    const order = a.charCodeAt(i) - b.charCodeAt(j)
    if (order !== 0) return order
  }
  return 0
}
