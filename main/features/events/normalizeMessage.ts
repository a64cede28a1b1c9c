/** UUIDs, digests, quoted strings, generated name suffixes, durations, addresses and numbers. */
const variableParts: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/gi, '#'],
  [/sha256:[0-9a-f]{12,}/gi, '#'],
  [/"[^"]*"|'[^']*'|`[^`]*`/g, '""'],
  [/-[bcdfghjklmnpqrstvwxz2456789]{5,10}\b/g, '-#'],
  [/\b0x[0-9a-f]+\b/gi, '#'],
  [/(?:\d+(?:\.\d+)?(?:h|ms|m|us|µs|ns|s))+\b/g, '#'],
  [/\d+(?:\.\d+)*/g, '#'],
]

/** Replaces the variable parts of a message, so that similar messages compare equal. */
export function normalizeMessage(message: string): string {
  return variableParts.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), message)
}
