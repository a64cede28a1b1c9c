const maxEdits = 2

/** Returns the closest name for a "did you mean" hint, or null if none is close enough. */
export function nearestName(word: string, names: Iterable<string>): string | null {
  let nearest: string | null = null
  let least = Math.min(maxEdits, Math.floor(word.length / 3)) + 1
  for (const name of names) {
    if (name === word || Math.abs(name.length - word.length) >= least) continue
    const edits = editDistance(word.toLowerCase(), name.toLowerCase())
    if (edits >= least) continue
    least = edits
    nearest = name
  }
  return nearest
}

function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, at) => at)
  for (const [at, letter] of [...one].entries()) {
    const next = [at + 1]
    for (let place = 0; place < other.length; place++) {
      const replaced = (row[place] ?? 0) + (letter === other[place] ? 0 : 1)
      next.push(Math.min(replaced, (row[place + 1] ?? 0) + 1, (next[place] ?? 0) + 1))
    }
    row = next
  }
  return row[other.length] ?? 0
}
