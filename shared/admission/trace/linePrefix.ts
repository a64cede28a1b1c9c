/** Strips the per-line prefix added by CI logs, quoted replies or `docker compose`. */

/** One word of a prefix and its delimiter. A quote, "Error from", "Warning:" or "The " starts the error. */
const prefixPartPattern = /\s*(?!Error from|Warning:|The )[^\s"'>|\]:#]{0,200}[\s>|\]:#]/gy
const splitPrefix = (line = ''): readonly string[] => line.slice(0, 400).match(prefixPartPattern) ?? []
/** Ignores numbers, because timestamps and line numbers differ between lines. */
const normalizePart = (part = ''): string => part.trim().replace(/\d+/g, '0')

function getCommonPrefix(line: string | undefined, other: readonly string[]): readonly string[] {
  const parts = splitPrefix(line)
  const end = parts.findIndex(
    (part, index) => index >= other.length || normalizePart(part) !== normalizePart(other[index]),
  )
  return end < 0 ? parts : parts.slice(0, end)
}

/** Replaces the prefix with spaces, so that offsets stay the same. */
export function withoutLinePrefix(text: string): string {
  const lines = text.split('\n')
  const nonEmptyLines = lines.filter(line => line.trim() !== '')
  const errorIndex = nonEmptyLines.findIndex(line =>
    /error|fail|denied|forbidden|invalid|warning/i.test(line),
  )
  const [first, second = '', third] = nonEmptyLines.slice(
    Math.max(0, Math.min(errorIndex, nonEmptyLines.length - 2)),
  )
  let prefix = getCommonPrefix(first, splitPrefix(second))
  // Copied text often omits the first line's prefix, so compare the next two lines instead.
  if (prefix.length === 0 && /^(\[?\d|>|\S+ +\|)/.test(second))
    prefix = getCommonPrefix(third, splitPrefix(second))
  return lines
    .map(line => line.slice(getCommonPrefix(line, prefix).join('').length).padStart(line.length))
    .join('\n')
}
