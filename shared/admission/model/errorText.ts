/** Removes the escaping and line wrapping that terminals, JSON, YAML and logs add to an error message. */

/** The longest text that is searched for denials, in characters. */
export const maxErrorLength = 65_536

export interface CompactText {
  readonly text: string
  /** For each character of `text`, its index in the original. */
  readonly offsets: readonly number[]
}

/** A terminal color code, an escape sequence with any number of backslashes, or one character. */
const tokenPattern = /\x1b\[[\d;]{0,32}m|\\+(?:u[\da-fA-F]{4}|[nrt])?|[\s\S]/g

/** The character that a token represents. Empty for a color code or a backslash. */
function decode(token: string): string {
  if (token.length === 1 && token !== '\\') {
    if ('‘’'.includes(token)) return "'"
    if ('“”'.includes(token)) return '"'
    return token === '│' ? ' ' : token
  }
  if (!token.startsWith('\\')) return ''
  const code = token.replaceAll('\\', '')
  if (code.length === 5) return String.fromCharCode(Number.parseInt(code.slice(1), 16))
  return code === '' ? '' : ' '
}

/**
 * The text without escapes or whitespace. A line can be wrapped in the middle of a word, so messages
 * are compared in this form. Repeated single quotes, as in YAML, count as one.
 */
export function compactText(original: string): CompactText {
  const characters: string[] = []
  const offsets: number[] = []
  for (const { 0: token, index } of original.matchAll(tokenPattern)) {
    const character = decode(token)
    if (character.trim() === '' || (character === "'" && characters.at(-1) === "'")) continue
    characters.push(character)
    offsets.push(index)
  }
  return { text: characters.join(''), offsets }
}

/** The text without escapes, on one line. */
export function toUnescapedLine(original: string): string {
  return original.replace(tokenPattern, decode).replace(/\s+/g, ' ').trim()
}

/** How a line starts that was pasted after an error: with a shell prompt, a command or a manifest. */
const unrelatedLineStarts = [
  /(?:\(\S{1,64}\) )?(?:\S{0,128}[$#]|%)\s/,
  /(?:\(\S{1,64}\) )?[\w.-]{1,253}:\S{1,128} [\w.-]{1,64}[$#] /, // Bash on macOS
  /\+{1,8} /, // `set -x` in a CI log
  /(?:\S{1,128} ){0,4}[➜❯λ]/,
  /(?:\(\S{1,64}\) )?\[?[\w.-]{1,64}@[\w.-]{1,253}[: ](?:[~/]|[^\n]{0,256}[$%#>])/,
  /(?:PS )?[A-Z]:\\/,
  /(?:kubectl|helm|export) /,
  /(?:apiVersion|kind|data|stringData):\s/,
]
const unrelatedLinePattern = new RegExp(`\n(?:${unrelatedLineStarts.map(({ source }) => source).join('|')})`)

/** Removes the terminal text that follows an error, which can contain Secret values. */
export function cutAtUnrelatedLine(original: string): string {
  return original.split(unrelatedLinePattern, 1)[0] ?? ''
}

const errorWordPattern = /^(errors?|failed|forbidden|denied|invalid|unable|cannot|refused|exceeded)[:,.]?$/i

/** Whether the text reads like an error message, not like a name, a selector or a command. */
export function looksLikeError(text: string): boolean {
  if (text.length > maxErrorLength) return true
  const words = text.trim().split(/\s+/)
  if (words.length < 3) return words.length === 2 && /^error:$/i.test(words[0] ?? '')
  return (
    /\btime(d )?out waiting\b/.test(text) ||
    words.some(word => errorWordPattern.test(word) || word.endsWith(':') || word.includes('"'))
  )
}
