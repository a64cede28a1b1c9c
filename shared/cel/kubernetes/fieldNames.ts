import { reservedWords } from '../syntax/grammar.ts'

/** Escapes for field names that are not valid CEL identifiers. Source: `pkg/cel/escaping.go`. */

const escapes: ReadonlyMap<string, string> = new Map([
  ['__', 'underscores'],
  ['.', 'dot'],
  ['-', 'dash'],
  ['/', 'slash'],
])

/** Returns null if the name cannot be escaped. */
export function escapeName(name: string): string | null {
  if (name === '' || /^[0-9]/.test(name) || /[^a-zA-Z0-9\-./_]/.test(name)) return null
  if (reservedWords.has(name)) return `__${name}__`
  return name.replace(/__|[-./]/g, part => `__${escapes.get(part) ?? ''}__`)
}

const unescapes = new Map([...escapes].map(([part, word]) => [word, part] as const))

/** Returns null if the text contains an invalid escape. */
export function unescapeName(text: string): string | null {
  let isInvalid = false
  const name = text.replace(/__([^_]+)__/g, (match, word: string) => {
    const part = unescapes.get(word)
    if (part !== undefined) return part
    if (!reservedWords.has(word) || match !== text) isInvalid = true
    return word
  })
  return isInvalid ? null : name
}
