const maxEdits = 2

/** Returns the closest name for a "did you mean" hint, or null if none is close enough. */
export function nearestName(input: string, names: Iterable<string>): string | null {
  let nearest: string | null = null
  let minDistance = Math.min(maxEdits, Math.floor(input.length / 3)) + 1
  for (const name of names) {
    if (name === input || Math.abs(name.length - input.length) >= minDistance) continue
    const distance = editDistance(input.toLowerCase(), name.toLowerCase())
    if (distance >= minDistance) continue
    minDistance = distance
    nearest = name
  }
  return nearest
}

/**
 * The only name that the input can be a misspelling of. Stricter than `nearestName`, because the result is
 * written to a cluster: `db-1` and `db-2`, or `api-ro` and `api-rw`, are different things.
 */
export function findIntendedName(input: string, names: Iterable<string>): string | null {
  const [match = null, other] = [...new Set(names)].filter(
    name => name !== input && isMisspelling(input, name),
  )
  return other === undefined ? match : null
}

function isMisspelling(input: string, name: string): boolean {
  const digitsOf = (text: string): string => text.match(/\d+/g)?.join() ?? ''
  const wordsOf = (text: string): readonly string[] => text.toLowerCase().split(/[-_./]+/)
  const squeeze = (text: string): string =>
    wordsOf(text)
      .join('')
      .replace(/(\D)\1+/g, '$1')
  if (digitsOf(input) !== digitsOf(name)) return false
  if (squeeze(input) === squeeze(name)) return true
  const typed = wordsOf(input)
  const intended = wordsOf(name)
  const [pair, otherPair] = typed.flatMap((word, index) =>
    word === intended[index] ? [] : { word, other: intended[index] ?? '' },
  )
  if (typed.length !== intended.length || pair === undefined || otherPair !== undefined) return false
  const { word, other } = pair
  // A last letter can number things too, as in `tenanta` and `tenantb`.
  if (word.slice(0, -1) === other.slice(0, -1)) return false
  const distance = editDistance(word, other)
  const isSwap = distance === 2 && [...word].sort().join() === [...other].sort().join()
  const length = Math.max(word.length, other.length)
  // Another letter in a short word often makes another word, as in `cart` and `card`.
  return isSwap ? length >= 3 : distance === 1 && length >= (word.length === other.length ? 6 : 4)
}

function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i)
  for (const [i, letter] of [...a].entries()) {
    const next = [i + 1]
    for (let j = 0; j < b.length; j++) {
      const substitutionCost = (row[j] ?? 0) + (letter === b[j] ? 0 : 1)
      next.push(Math.min(substitutionCost, (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1))
    }
    row = next
  }
  return row[b.length] ?? 0
}
