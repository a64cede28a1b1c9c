import { type StringField, stringFields } from '#shared/manifest/stringFields.ts'

/** A CEL expression and its location in the YAML text. */
export interface ExpressionPlace {
  /** The field path, such as `spec.validations[0].expression`. */
  readonly field: string
  readonly source: string
  readonly start: number
  readonly end: number
  /** Maps an offset in the expression to an offset in the YAML text. */
  at(offset: number): number
}

const expressionKeys = new Set(['expression', 'messageExpression', 'valueExpression'])
const maxPlaces = 500
/** Parsing a longer text on every keystroke would be noticeable. */
export const maxParsedLength = 300_000

/** The expressions of the policy in a text, in text order. Empty if the text is too long or cannot be parsed. */
export function expressionPlaces(text: string): readonly ExpressionPlace[] {
  return text.length > maxParsedLength ? [] : documentPlaces(text).slice(0, maxPlaces)
}

/** The expressions of one document, by default the first that is not empty. */
export function documentPlaces(text: string, document?: number): readonly ExpressionPlace[] {
  return stringFields(text, expressionKeys, document)
    .filter(({ field }) => /^(?:spec\.|webhooks\[)/.test(field))
    .map(field => placeOf(text, field))
}

/** The token that a compile error at an offset in the expression refers to, as a range in the text. */
export function issueRange(
  { source, at }: ExpressionPlace,
  offset: number,
): { readonly start: number; readonly end: number } {
  // The checker points at the dot before a field name.
  const word = /^(?:\.?\w+|\s*(?:[=!<>]=|&&|\|\||\S))/.exec(source.slice(offset))?.[0] ?? ''
  const start = at(Math.min(offset, Math.max(0, source.length - 1)))
  return { start, end: Math.max(start + 1, at(offset + Math.max(0, word.length - 1)) + 1) }
}

function placeOf(text: string, { field, value, start, end, isBlock }: StringField): ExpressionPlace {
  const header = text.indexOf('\n', start)
  const first = isBlock ? (header < 0 ? end : header + 1) : start
  const quote = isBlock ? '' : (/^['"]/.exec(text.charAt(start))?.[0] ?? '')
  const offsets = aligned(text, first + quote.length, end, value, quote)
  return { field, source: value, start: first, end, at: offset => offsets[offset] ?? end }
}

/** Maps each character of a scalar to its source offset, allowing for indentation, folding and quoting. */
function aligned(text: string, start: number, end: number, value: string, quote: string): readonly number[] {
  const offsets: number[] = []
  let at = start
  for (const character of value) {
    const isSpace = /\s/.test(character)
    if (!isSpace)
      while (at < end && !text.startsWith(character, at) && escapeLength(text, at, quote) === 0) at++
    const escaped = escapeLength(text, at, quote)
    for (let unit = 0; unit < character.length; unit++) offsets.push(Math.min(at + unit, end))
    if (escaped > 0) at += escaped
    else if (!isSpace || /\s/.test(text.charAt(at))) at += character.length
  }
  offsets.push(Math.min(at, end))
  return offsets
}

/** The length of the escape sequence for one character at an offset in a quoted scalar, or 0. */
function escapeLength(text: string, at: number, quote: string): number {
  if (quote === "'") return text.startsWith("''", at) ? 2 : 0
  if (quote === '' || text[at] !== '\\') return 0
  return /^\\(?:x..|u.{4}|U.{8}|[^\r\n])/.exec(text.slice(at, at + 10))?.[0].length ?? 0
}

/** Returns the location of a standalone expression. */
export function wholePlace(text: string): ExpressionPlace {
  return { field: 'expression', source: text, start: 0, end: text.length, at: offset => offset }
}
