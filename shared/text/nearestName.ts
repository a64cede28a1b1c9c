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
