/** Hides the prefix that a CI log, a quotation or `docker compose` puts on every line. */

/** Matches only at the start of a line. Quotes and these words belong to the error, not to a prefix. */
const prefixParts = /\s*(?!Error from|Warning:|The )[^\s"'>|\]:#]{0,200}[\s>|\]:#]/gy
const partsOf = (line = ''): readonly string[] => line.slice(0, 400).match(prefixParts) ?? []
/** Timestamps and line numbers differ between lines. */
const shapeOf = (part = ''): string => part.trim().replace(/\d+/g, '0')

function sharedParts(line: string | undefined, other: readonly string[]): readonly string[] {
  const parts = partsOf(line)
  const end = parts.findIndex((part, at) => at >= other.length || shapeOf(part) !== shapeOf(other[at]))
  return end < 0 ? parts : parts.slice(0, end)
}

/** Replaces the prefix with spaces, so that offsets stay the same. */
export function withoutLinePrefix(text: string): string {
  const lines = text.split('\n')
  const filled = lines.filter(line => line.trim() !== '')
  const errorAt = filled.findIndex(line => /error|fail|denied|forbidden|invalid|warning/i.test(line))
  const [first, second = '', third] = filled.slice(Math.max(0, Math.min(errorAt, filled.length - 2)))
  let prefix = sharedParts(first, partsOf(second))
  // A selection often starts after the prefix of its first line.
  if (prefix.length === 0 && /^(\[?\d|>|\S+ +\|)/.test(second)) prefix = sharedParts(third, partsOf(second))
  return lines
    .map(line => line.slice(sharedParts(line, prefix).join('').length).padStart(line.length))
    .join('\n')
}
