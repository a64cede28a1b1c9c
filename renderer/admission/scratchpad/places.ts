import { type StringField, stringFields } from '../../../shared/manifest/index.ts'

/** An expression of a policy's YAML and where its characters stand in the text. */
export interface ExpressionPlace {
  /** As the engine names it, e.g. `spec.validations[0].expression`. */
  readonly field: string
  readonly source: string
  readonly start: number
  readonly end: number
  /** Offset in the text for one in the expression. */
  at(offset: number): number
}

const expressionKeys = new Set(['expression', 'messageExpression', 'valueExpression'])
const mostPlaces = 500
/** Longer texts are shown without marks: reading them at every key would be felt. */
const longestText = 300_000

/** Where the expressions of a policy stand; none where the text cannot be read. */
export function expressionPlaces(text: string): readonly ExpressionPlace[] {
  if (text.length > longestText) return []
  return stringFields(text, expressionKeys)
    .filter(({ field }) => field.startsWith('spec.'))
    .slice(0, mostPlaces)
    .map(field => placeOf(text, field))
}

function placeOf(text: string, { field, value, start, end, isBlock }: StringField): ExpressionPlace {
  const header = text.indexOf('\n', start)
  const first = isBlock ? (header < 0 ? end : header + 1) : start
  const offsets = aligned(text, first, end, value)
  return { field, source: value, start: first, end, at: offset => offsets[offset] ?? end }
}

/** For each character of a value where it stands in the text, whatever indents, folds or quotes it. */
function aligned(text: string, start: number, end: number, value: string): readonly number[] {
  const offsets: number[] = []
  let at = start
  for (const character of value) {
    const isSpace = /\s/.test(character)
    if (!isSpace) while (at < end && !text.startsWith(character, at)) at++
    for (let unit = 0; unit < character.length; unit++) offsets.push(Math.min(at + unit, end))
    if (!isSpace || /\s/.test(text.charAt(at))) at += character.length
  }
  offsets.push(Math.min(at, end))
  return offsets
}

/** An expression that is the whole text. */
export function wholePlace(text: string): ExpressionPlace {
  return { field: 'expression', source: text, start: 0, end: text.length, at: offset => offset }
}
