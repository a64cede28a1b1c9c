import { type ParsedSelector, SelectorSyntaxError, tryParse } from './selectorSyntax.ts'

export interface FieldRequirement {
  readonly field: string
  readonly negated: boolean
  readonly value: string
}

export type FieldSelector = readonly FieldRequirement[]

/**
 * Parses `--field-selector` syntax: comma-separated `=`, `==` and `!=` terms, with the escapes `\\`, `\,` and
 * `\=`. See k8s.io/apimachinery/pkg/fields/selector.go.
 */
export function parseFieldSelector(text: string): ParsedSelector<FieldSelector> {
  return tryParse(() =>
    splitTerms(text)
      .filter(({ term }) => term !== '')
      .map(({ term, offset }) => parseTerm(term, offset)),
  )
}

/** @param getField returns a field's value, or `''` if absent, as the API server does */
export function matchesFields(selector: FieldSelector, getField: (field: string) => string): boolean {
  return selector.every(({ field, negated, value }) => (getField(field) === value) !== negated)
}

/** Returns the value at a dotted path such as `status.phase` as a string, or `''` if absent. */
export function fieldText(object: unknown, path: string): string {
  let value = object
  for (const segment of path.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, segment)) return ''
    value = (value as Readonly<Record<string, unknown>>)[segment]
  }
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value)
    : ''
}

interface FieldTerm {
  readonly term: string
  readonly offset: number
}

function splitTerms(text: string): readonly FieldTerm[] {
  const terms: FieldTerm[] = []
  let start = 0
  for (let index = 0; index < text.length; index++) {
    if (text[index] === '\\') index++
    else if (text[index] === ',') {
      terms.push({ term: text.slice(start, index), offset: start })
      start = index + 1
    }
  }
  terms.push({ term: text.slice(start), offset: start })
  return terms
}

function parseTerm(term: string, offset: number): FieldRequirement {
  const match = /^([^=!]*)(!=|==|=)([\s\S]*)$/.exec(term)
  if (match === null)
    throw new SelectorSyntaxError(`"${term}" is invalid: expected field=value or field!=value`, offset)
  const [, field = '', operator = '', raw = ''] = match
  if (field === '') throw new SelectorSyntaxError('a field name is missing', offset)
  return {
    field,
    negated: operator === '!=',
    value: unescapeValue(raw, offset + field.length + operator.length),
  }
}

function unescapeValue(text: string, offset: number): string {
  let value = ''
  for (let index = 0; index < text.length; index++) {
    const character = text[index]
    if (character === '=') throw new SelectorSyntaxError('escape "=" in a value as "\\="', offset + index)
    if (character !== '\\') {
      value += character
      continue
    }
    const next = text[++index]
    if (next === undefined || !'\\,='.includes(next))
      throw new SelectorSyntaxError('"\\" must be followed by "\\", "," or "="', offset + index - 1)
    value += next
  }
  return value
}
