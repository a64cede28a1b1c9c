import { getRequestUriError } from './urls.ts'

/** A named string format. Source: `library/format.go` and `k8s.io/apimachinery` validation. */
export interface Format {
  readonly name: string
  /** The nominal regex length, used to compute the cost. */
  readonly patternSize: number
  /** Returns error messages, or an empty list for valid text. */
  readonly validate: (text: string) => readonly string[]
}

const byteLength = (text: string): number => new TextEncoder().encode(text).length

/** The limit is always in bytes, but only label key and value messages say so. */
const tooLong = (text: string, maxLength: number, unit: 'bytes' | 'characters'): readonly string[] =>
  byteLength(text) > maxLength ? [`must be no more than ${maxLength} ${unit}`] : []

function mismatch(message: string, pattern: string, examples: readonly string[]): string {
  const exampleList = examples.map(example => `'${example}', `).join(' or ')
  return `${message} (e.g. ${exampleList}regex used for validation is '${pattern}')`
}

interface PatternRule {
  readonly pattern: string
  readonly maxLength: number
  readonly message: string
  readonly examples: readonly string[]
}

const label: PatternRule = {
  pattern: '[a-z0-9]([-a-z0-9]*[a-z0-9])?',
  maxLength: 63,
  message:
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character",
  examples: ['my-name', '123-abc'],
}

const subdomain: PatternRule = {
  pattern: `${label.pattern}(\\.${label.pattern})*`,
  maxLength: 253,
  message:
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
  examples: ['example.com'],
}

const label1035: PatternRule = {
  pattern: '[a-z]([-a-z0-9]*[a-z0-9])?',
  maxLength: 63,
  message:
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
  examples: ['my-name', 'abc-123'],
}

const keyName: PatternRule = {
  pattern: '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]',
  maxLength: 63,
  message:
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  examples: ['MyName', 'my.name', '123-abc'],
}

const labelValue: PatternRule = {
  pattern: `(${keyName.pattern})?`,
  maxLength: 63,
  message:
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  examples: ['MyValue', 'my_value', '12345'],
}

/** Linear-time equivalents of the displayed patterns, which would backtrack in JavaScript. */
const linearMatchers: ReadonlyMap<PatternRule, (text: string) => boolean> = new Map([
  [label, isLabel],
  [subdomain, (text: string) => text.split('.').every(isLabel)],
  [label1035, (text: string) => isLabel(text) && /^[a-z]/.test(text)],
  [keyName, isKeyName],
  [labelValue, (text: string) => text === '' || isKeyName(text)],
])

function isLabel(text: string): boolean {
  return /^[a-z0-9-]+$/.test(text) && !text.startsWith('-') && !text.endsWith('-')
}

function isKeyName(text: string): boolean {
  return /^[-A-Za-z0-9_.]+$/.test(text) && /^[A-Za-z0-9]/.test(text) && /[A-Za-z0-9]$/.test(text)
}

const matchesRule = (rule: PatternRule, text: string): boolean => linearMatchers.get(rule)?.(text) === true

function validatePattern(rule: PatternRule, text: string): readonly string[] {
  const lengthErrors = tooLong(text, rule.maxLength, rule === labelValue ? 'bytes' : 'characters')
  return matchesRule(rule, text)
    ? lengthErrors
    : [...lengthErrors, mismatch(rule.message, rule.pattern, rule.examples)]
}

function validateLabel(text: string): readonly string[] {
  const isOnlyDotted = !matchesRule(label, text) && matchesRule(subdomain, text)
  return isOnlyDotted
    ? [...tooLong(text, label.maxLength, 'characters'), 'must not contain dots']
    : validatePattern(label, text)
}

export const validateDnsLabel: (text: string) => readonly string[] = validateLabel
export const validateDnsSubdomain = (text: string): readonly string[] => validatePattern(subdomain, text)

function validateQualifiedName(text: string): readonly string[] {
  const parts = text.split('/')
  const nameError = mismatch(keyName.message, keyName.pattern, keyName.examples)
  if (parts.length > 2)
    return [
      `a valid label key ${nameError} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ]
  const errors: string[] = []
  const [prefix, name = ''] = parts.length === 2 ? parts : [undefined, parts[0]]
  if (prefix === '') errors.push('prefix part must be non-empty')
  else if (prefix !== undefined)
    errors.push(
      ...validateDnsSubdomain(prefix).map(error => `prefix part ${error.replace(/ characters$/, ' bytes')}`),
    )
  if (name === '') errors.push('name part must be non-empty')
  else errors.push(...tooLong(name, keyName.maxLength, 'bytes').map(error => `name part ${error}`))
  if (!matchesRule(keyName, name)) errors.push(`name part ${nameError}`)
  return errors
}

/** A prefix may end in a dash, because the API server appends a generated suffix. */
function maskTrailingDash(text: string): string {
  return text.length > 1 && text.endsWith('-') ? `${text.slice(0, -2)}a` : text
}

function isDate(text: string): boolean {
  const match = /^(\d{4})-(\d{2})-(\d{2})$/.exec(text)
  if (match === null) return false
  const [year = 0, month = 0, day = 0] = match.slice(1).map(Number)
  const date = new Date(0)
  date.setUTCFullYear(year, month - 1, day)
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day
}

function isDateTime(text: string): boolean {
  const [date = '', time] = text.toLowerCase().split('t')
  if (time === undefined || !isDate(date)) return false
  // Any character is accepted as the decimal separator.
  const match = /^([0-9]{2}):([0-9]{2}):([0-9]{2})(?:.[0-9]+)?(?:z|[+-][0-9]{2}:[0-9]{2})$/u.exec(time)
  const [, hours = '99', minutes = '99', seconds = '99'] = match ?? []
  return hours <= '23' && minutes <= '59' && seconds <= '59'
}

const isBase64 = (text: string): boolean =>
  text !== '' && text.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text)

const uuid = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i

const fromPredicate =
  (isValid: (text: string) => boolean, error: string) =>
  (text: string): readonly string[] =>
    isValid(text) ? [] : [error]

function validateUri(text: string): readonly string[] {
  const error = getRequestUriError(text)
  return error === null ? [] : [error]
}

/** Keyed by CEL function name. */
export const formats: ReadonlyMap<string, Format> = new Map([
  ['dns1123Label', { name: 'DNS1123Label', patternSize: 30, validate: validateLabel }],
  ['dns1123Subdomain', { name: 'DNS1123Subdomain', patternSize: 60, validate: validateDnsSubdomain }],
  [
    'dns1035Label',
    { name: 'DNS1035Label', patternSize: 30, validate: (text: string) => validatePattern(label1035, text) },
  ],
  ['qualifiedName', { name: 'QualifiedName', patternSize: 60, validate: validateQualifiedName }],
  [
    'dns1123LabelPrefix',
    {
      name: 'DNS1123LabelPrefix',
      patternSize: 30,
      validate: (text: string) => validateLabel(maskTrailingDash(text)),
    },
  ],
  [
    'dns1123SubdomainPrefix',
    {
      name: 'DNS1123SubdomainPrefix',
      patternSize: 60,
      validate: (text: string) => validateDnsSubdomain(maskTrailingDash(text)),
    },
  ],
  [
    'dns1035LabelPrefix',
    {
      name: 'DNS1035LabelPrefix',
      patternSize: 30,
      validate: (text: string) => validatePattern(label1035, maskTrailingDash(text)),
    },
  ],
  [
    'labelValue',
    { name: 'LabelValue', patternSize: 40, validate: (text: string) => validatePattern(labelValue, text) },
  ],
  ['uri', { name: 'URI', patternSize: 1103, validate: validateUri }],
  [
    'uuid',
    {
      name: 'uuid',
      patternSize: 70,
      validate: fromPredicate(text => uuid.test(text), 'does not match the UUID format'),
    },
  ],
  ['byte', { name: 'byte', patternSize: 84, validate: fromPredicate(isBase64, 'invalid base64') }],
  ['date', { name: 'date', patternSize: 71, validate: fromPredicate(isDate, 'invalid date') }],
  [
    'datetime',
    { name: 'datetime', patternSize: 71, validate: fromPredicate(isDateTime, 'invalid datetime') },
  ],
])
