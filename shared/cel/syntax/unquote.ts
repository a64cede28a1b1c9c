const simpleEscapes: ReadonlyMap<string, number> = new Map([
  ['a', 7],
  ['b', 8],
  ['f', 12],
  ['n', 10],
  ['r', 13],
  ['t', 9],
  ['v', 11],
  ['\\', 0x5c],
  ["'", 0x27],
  ['"', 0x22],
  ['`', 0x60],
  ['?', 0x3f],
])

/** A decoded element of a quoted literal: a code point, or a byte if `isByte` is set. */
interface DecodedChar {
  readonly value: number
  readonly isByte: boolean
}

/**
 * Decodes a string literal, normalizing line endings to `\n`.
 * @returns null if an escape is not a valid code point
 */
export function unquoteString(literal: string): string | null {
  const { content, isRaw } = stripQuotes(literal)
  if (isRaw) return content
  let text = ''
  for (const { value } of decodeChars(content, false)) {
    if (value > 0x10ffff || (value >= 0xd800 && value <= 0xdfff)) return null
    text += String.fromCodePoint(value)
  }
  return text
}

/**
 * Decodes a bytes literal. Characters become UTF-8; `\x` and octal escapes are single bytes.
 * @returns null if the literal contains a `\u` or `\U` escape
 */
export function unquoteBytes(literal: string): Uint8Array | null {
  const { content, isRaw } = stripQuotes(literal.slice(1))
  const encoder = new TextEncoder()
  if (isRaw) return encoder.encode(content)
  if (/(?:^|[^\\])(?:\\\\)*\\[uU]/.test(content)) return null
  const bytes: number[] = []
  for (const { value, isByte } of decodeChars(content, true)) {
    if (isByte) bytes.push(value)
    else bytes.push(...encoder.encode(String.fromCodePoint(value)))
  }
  return Uint8Array.from(bytes)
}

function stripQuotes(literal: string): { readonly content: string; readonly isRaw: boolean } {
  const text = literal.replaceAll(/\r\n?/g, '\n')
  const isRaw = /^r/i.test(text)
  const quoted = isRaw ? text.slice(1) : text
  const quoteLength = /^(?:"""|''')/.test(quoted) && quoted.length >= 6 ? 3 : 1
  return { content: quoted.slice(quoteLength, -quoteLength), isRaw }
}

/** Assumes well-formed escapes, which the lexer guarantees. */
function* decodeChars(content: string, isBytesLiteral: boolean): Generator<DecodedChar> {
  for (let index = 0; index < content.length; ) {
    const codePoint = content.codePointAt(index) ?? 0
    if (content[index] !== '\\') {
      yield { value: codePoint, isByte: false }
      index += codePoint > 0xffff ? 2 : 1
      continue
    }
    const escapeChar = content[index + 1] ?? ''
    const escaped = simpleEscapes.get(escapeChar)
    if (escaped !== undefined) {
      yield { value: escaped, isByte: isBytesLiteral }
      index += 2
    } else if (/[0-3]/.test(escapeChar)) {
      yield { value: Number.parseInt(content.slice(index + 1, index + 4), 8), isByte: isBytesLiteral }
      index += 4
    } else {
      const digits = escapeChar === 'u' ? 4 : escapeChar === 'U' ? 8 : 2
      yield {
        value: Number.parseInt(content.slice(index + 2, index + 2 + digits), 16),
        isByte: isBytesLiteral,
      }
      index += 2 + digits
    }
  }
}
