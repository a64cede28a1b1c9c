import { dnsSubdomainErrors, labelValueErrors, qualifiedNameErrors } from './nameValidation.ts'
import { type ParsedSelector, SelectorSyntaxError, tryParse } from './selectorSyntax.ts'

/** `=` and `==` are normalized to `in` with one value, and `!=` to `notIn`. */
export type LabelOperator = 'in' | 'notIn' | 'exists' | 'notExists' | 'greater' | 'less'

export interface LabelRequirement {
  readonly key: string
  readonly operator: LabelOperator
  readonly values: readonly string[]
}

/** All requirements must match. An empty selector matches everything. */
export type LabelSelector = readonly LabelRequirement[]

/** `metav1.LabelSelector`, as used in `spec.selector`. */
export interface LabelSelectorObject {
  readonly matchLabels?: Readonly<Record<string, string>>
  readonly matchExpressions?: readonly {
    readonly key: string
    readonly operator: string
    readonly values?: readonly string[] | null
  }[]
}

export type Labels = Readonly<Record<string, string>>

/** Parses `kubectl -l` syntax. Follows k8s.io/apimachinery/pkg/labels/selector.go. */
export function parseLabelSelector(text: string): ParsedSelector<LabelSelector> {
  return tryParse(() => {
    const reader = new TokenReader(text)
    const requirements: LabelRequirement[] = []
    if (reader.peek() === '') return requirements
    for (;;) {
      requirements.push(readRequirement(reader))
      if (reader.peek() === '') return requirements
      reader.expect(',')
    }
  })
}

/** The inverse of `parseLabelSelector`. */
export function printLabelSelector(selector: LabelSelector): string {
  return selector.map(printRequirement).join(',')
}

/** Absent keys satisfy `notIn`, `!=` and `!key`, as they do on the server. */
export function matchesLabels(selector: LabelSelector, labels: Labels | undefined): boolean {
  return selector.every(requirement => matchesRequirement(requirement, labels))
}

/** Converts a `metav1.LabelSelector`. Like LabelSelectorAsSelector, fails if any requirement is invalid. */
export function toLabelSelector(object: LabelSelectorObject): ParsedSelector<LabelSelector> {
  return tryParse(() => [
    ...Object.entries(object.matchLabels ?? {}).map(([key, value]) => createRequirement(key, 'In', [value])),
    ...(object.matchExpressions ?? []).map(({ key, operator, values }) =>
      createRequirement(key, operator, values ?? []),
    ),
  ])
}

function createRequirement(
  key: string,
  operatorName: string,
  rawValues: readonly string[],
): LabelRequirement {
  const operator = expressionOperators.get(operatorName)
  if (operator === undefined)
    throw new SelectorSyntaxError(`unknown operator "${operatorName}" for "${key}"`, 0)
  const values = rawValues.map(value => String(value ?? ''))
  const [error] = requirementErrors(String(key ?? ''), operatorName, values)
  if (error !== undefined)
    throw new SelectorSyntaxError(`invalid requirement for "${key}": ${error.message}`, 0)
  return { key, operator, values }
}

interface RequirementError {
  readonly field: string
  readonly value: unknown
  readonly message: string
}

/** The API server's errors for a requirement with a known operator. Source: apimachinery, labels.NewRequirement. */
export function requirementErrors(
  key: string,
  operator: string,
  values: readonly string[],
): readonly RequirementError[] {
  const errors: RequirementError[] = []
  const add = (field: string, value: unknown, messages: readonly string[]): void => {
    if (messages.length > 0) errors.push({ field, value, message: messages.join('; ') })
  }
  add('key', key, qualifiedNameErrors(key))
  const takesValues = operator !== 'Exists' && operator !== 'DoesNotExist'
  if (takesValues && values.length === 0)
    add('values', null, ["for 'in', 'notin' operators, values set can't be empty"])
  if (!takesValues && values.length > 0)
    add('values', values, ['values set must be empty for exists and does not exist'])
  for (const [index, value] of values.entries())
    add(`values[${index}][${key}]`, value, labelValueErrors(value))
  return errors
}

const expressionOperators: ReadonlyMap<string, LabelOperator> = new Map([
  ['In', 'in'],
  ['NotIn', 'notIn'],
  ['Exists', 'exists'],
  ['DoesNotExist', 'notExists'],
])

/** A tokenizer that tracks offsets for error messages. */
class TokenReader {
  readonly #tokens: readonly { readonly text: string; readonly offset: number }[]
  readonly #endOffset: number
  #index = 0

  constructor(text: string) {
    this.#tokens = [...text.matchAll(/==|!=|[=!(),<>]|[^\s=!(),<>]+/g)].map(match => ({
      text: match[0],
      offset: match.index,
    }))
    this.#endOffset = text.length
  }

  /** The next token, or the empty string at the end. */
  peek(): string {
    return this.#tokens[this.#index]?.text ?? ''
  }

  get offset(): number {
    return this.#tokens[this.#index]?.offset ?? this.#endOffset
  }

  consume(): string {
    const token = this.peek()
    this.#index++
    return token
  }

  expect(symbol: string): void {
    if (this.peek() !== symbol)
      throw new SelectorSyntaxError(`expected "${symbol}" ${this.#describePosition()}`, this.offset)
    this.#index++
  }

  expectIdentifier(description: string): string {
    if (!isIdentifier(this.peek()))
      throw new SelectorSyntaxError(`expected ${description} ${this.#describePosition()}`, this.offset)
    return this.consume()
  }

  #describePosition(): string {
    return this.peek() === '' ? 'at the end' : `before "${this.peek()}"`
  }
}

const isIdentifier = (token: string): boolean => token !== '' && !/^[=!(),<>]/.test(token)

function readRequirement(reader: TokenReader): LabelRequirement {
  if (reader.peek() === '!') {
    reader.consume()
    return { key: readKey(reader), operator: 'notExists', values: [] }
  }
  const key = readKey(reader)
  const operatorOffset = reader.offset
  switch (reader.peek()) {
    case '':
    case ',':
      return { key, operator: 'exists', values: [] }
    case '=':
    case '==':
      reader.consume()
      return { key, operator: 'in', values: [readValue(reader)] }
    case '!=':
      reader.consume()
      return { key, operator: 'notIn', values: [readValue(reader)] }
    case '<':
    case '>':
      return { key, operator: reader.consume() === '<' ? 'less' : 'greater', values: [readInteger(reader)] }
    case 'in':
    case 'notin':
      return { key, operator: reader.consume() === 'in' ? 'in' : 'notIn', values: readValues(reader) }
    default:
      throw new SelectorSyntaxError(
        `expected =, !=, in, notin, < or > before "${reader.peek()}"`,
        operatorOffset,
      )
  }
}

function readKey(reader: TokenReader): string {
  const offset = reader.offset
  const key = reader.expectIdentifier('a label key')
  const slash = key.indexOf('/')
  const name = key.slice(slash + 1)
  const prefix = slash < 0 ? null : key.slice(0, slash)
  if (name === '' || labelValueErrors(name).length > 0)
    throw new SelectorSyntaxError(
      `"${name}" is not a valid label name: use up to 63 letters, digits, "-", "_" or ".", starting and ending with a letter or digit`,
      offset,
    )
  if (prefix !== null && dnsSubdomainErrors(prefix).length > 0)
    throw new SelectorSyntaxError(`"${prefix}" is not a valid label prefix: use a lowercase DNS name`, offset)
  return key
}

/** A value may be empty: `key=` and `key in (,a)` name the empty label value. */
function readValue(reader: TokenReader): string {
  const offset = reader.offset
  if (!isIdentifier(reader.peek())) return ''
  const value = reader.consume()
  if (labelValueErrors(value).length > 0)
    throw new SelectorSyntaxError(
      `"${value}" is not a valid label value: use up to 63 letters, digits, "-", "_" or ".", starting and ending with a letter or digit`,
      offset,
    )
  return value
}

function readInteger(reader: TokenReader): string {
  const offset = reader.offset
  const value = reader.expectIdentifier('an integer')
  if (!isInteger(value)) throw new SelectorSyntaxError(`"${value}" is not an integer`, offset)
  return value
}

const isInteger = (text: string): boolean => /^[+-]?[0-9]{1,19}$/.test(text)

function readValues(reader: TokenReader): readonly string[] {
  reader.expect('(')
  const values = [readValue(reader)]
  while (reader.peek() === ',') {
    reader.consume()
    values.push(readValue(reader))
  }
  reader.expect(')')
  return [...new Set(values)]
}

function printRequirement({ key, operator, values }: LabelRequirement): string {
  switch (operator) {
    case 'exists':
      return key
    case 'notExists':
      return `!${key}`
    case 'greater':
      return `${key}>${values[0] ?? ''}`
    case 'less':
      return `${key}<${values[0] ?? ''}`
    case 'in':
      return values.length === 1 ? `${key}=${values[0]}` : `${key} in (${values.join(',')})`
    case 'notIn':
      return values.length === 1 ? `${key}!=${values[0]}` : `${key} notin (${values.join(',')})`
  }
}

function matchesRequirement(
  { key, operator, values }: LabelRequirement,
  labels: Labels | undefined,
): boolean {
  // The API server treats a null label value as the empty string (kubernetes#129176).
  const value = labels && Object.hasOwn(labels, key) ? String(labels[key] ?? '') : undefined
  switch (operator) {
    case 'exists':
      return value !== undefined
    case 'notExists':
      return value === undefined
    case 'in':
      return value !== undefined && values.includes(value)
    case 'notIn':
      return value === undefined || !values.includes(value)
    case 'greater':
    case 'less': {
      const bound = values[0] ?? ''
      if (value === undefined || !isInteger(value) || !isInteger(bound)) return false
      return operator === 'greater' ? BigInt(value) > BigInt(bound) : BigInt(value) < BigInt(bound)
    }
  }
}
