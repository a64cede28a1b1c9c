import { findStringFields, type StringField } from '#shared/manifest/stringFields.ts'

/** A CEL expression and its location in the YAML text. */
export interface ExpressionLocation {
  /** The field path, such as `spec.validations[0].expression`. */
  readonly field: string
  readonly source: string
  readonly start: number
  readonly end: number
  /** Maps an offset in the expression to an offset in the YAML text. */
  toTextOffset(offset: number): number
}

const expressionKeys = new Set(['expression', 'messageExpression', 'valueExpression'])
const maxExpressions = 500
/** Parsing a longer text on every keystroke would be noticeable. */
export const maxParsedLength = 300_000

/** Returns the expressions in a policy's YAML, in order. Empty if the YAML is too long or invalid. */
export function findExpressions(text: string): readonly ExpressionLocation[] {
  return text.length > maxParsedLength ? [] : findDocumentExpressions(text).slice(0, maxExpressions)
}

/** The expressions of one document, by default the first that is not empty. */
export function findDocumentExpressions(text: string, documentIndex?: number): readonly ExpressionLocation[] {
  return findStringFields(text, expressionKeys, documentIndex)
    .filter(({ field }) => /^(?:spec\.|webhooks\[)/.test(field))
    .map(field => toLocation(text, field))
}

/** Returns the YAML text range of the token at `offset` in the expression, for marking a compile error. */
export function issueRange(
  { source, toTextOffset }: ExpressionLocation,
  offset: number,
): { readonly start: number; readonly end: number } {
  // The checker points at the dot before a field name.
  const token = /^(?:\.?\w+|\s*(?:[=!<>]=|&&|\|\||\S))/.exec(source.slice(offset))?.[0] ?? ''
  const start = toTextOffset(Math.min(offset, Math.max(0, source.length - 1)))
  return { start, end: Math.max(start + 1, toTextOffset(offset + Math.max(0, token.length - 1)) + 1) }
}

function toLocation(text: string, { field, value, start, end, isBlock }: StringField): ExpressionLocation {
  const headerEnd = text.indexOf('\n', start)
  const contentStart = isBlock ? (headerEnd < 0 ? end : headerEnd + 1) : start
  const quote = isBlock ? '' : (/^['"]/.exec(text.charAt(start))?.[0] ?? '')
  const offsets = mapOffsets(text, contentStart + quote.length, end, value, quote)
  return { field, source: value, start: contentStart, end, toTextOffset: offset => offsets[offset] ?? end }
}

/** Maps each character of a scalar to its source offset, allowing for indentation, folding and quoting. */
function mapOffsets(
  text: string,
  start: number,
  end: number,
  value: string,
  quote: string,
): readonly number[] {
  const offsets: number[] = []
  let position = start
  for (const character of value) {
    const isSpace = /\s/.test(character)
    if (!isSpace)
      while (
        position < end &&
        !text.startsWith(character, position) &&
        escapeLength(text, position, quote) === 0
      )
        position++
    const escapeSize = escapeLength(text, position, quote)
    for (let codeUnit = 0; codeUnit < character.length; codeUnit++)
      offsets.push(Math.min(position + codeUnit, end))
    if (escapeSize > 0) position += escapeSize
    else if (!isSpace || /\s/.test(text.charAt(position))) position += character.length
  }
  offsets.push(Math.min(position, end))
  return offsets
}

/** The length of the escape sequence for one character at an offset in a quoted scalar, or 0. */
function escapeLength(text: string, position: number, quote: string): number {
  if (quote === "'") return text.startsWith("''", position) ? 2 : 0
  if (quote === '' || text[position] !== '\\') return 0
  return /^\\(?:x..|u.{4}|U.{8}|[^\r\n])/.exec(text.slice(position, position + 10))?.[0].length ?? 0
}

/** Returns the location of a standalone expression. */
export function wholeTextLocation(text: string): ExpressionLocation {
  return { field: 'expression', source: text, start: 0, end: text.length, toTextOffset: offset => offset }
}
