/** JMESPath functions. Source: kyverno/go-jmespath, functions.go, and kyverno, pkg/engine/jmespath. */
import type { RE2JS } from 're2js'
import { compareUtf8, getBase64Error, toGoJson } from '#shared/apiserver/go/index.ts'
import {
  CelError,
  compareSemver,
  compilePattern,
  formatGoDuration,
  parseDuration,
} from '#shared/cel/index.ts'
import { type Fields, isDateTime, isMapping, ownValue } from '#shared/kube/index.ts'
import { decodeUtf8 } from '#shared/text/index.ts'
import { calculate } from './arithmetic.ts'
import { type Budget, RuleError, Undetermined } from './budget.ts'
import { satisfies } from './patternValue.ts'
import { isIdentical, sprint, toFloat } from './values.ts'

export interface FunctionHost {
  readonly budget: Budget
  /** Milliseconds since the epoch. */
  readonly now: number
}

const isListOf = (type: string) => (value: unknown) =>
  Array.isArray(value) && value.every(item => typeof item === type)

const typeTests: Readonly<Record<string, (value: unknown) => boolean>> = {
  any: () => true,
  expref: isMapping,
  object: isMapping,
  array: Array.isArray,
  string: value => typeof value === 'string',
  number: value => typeof value === 'number',
  'array[string]': isListOf('string'),
  'array[number]': isListOf('number'),
}

/** The parameter types, such as `string array|object`, and the implementation unless the library has it. */
type Definition = readonly [parameters: string, run?: (this: FunctionHost, ...args: never[]) => unknown]

/** Stops the evaluation for an input whose result or error message is not modeled. */
function reject(): never {
  throw new RangeError()
}

function toRegex(pattern: string, text: string, budget: Budget): RE2JS {
  budget.spendText((pattern.length + 16) * text.length)
  const regex = compilePattern(pattern)
  return regex instanceof CelError ? reject() : regex
}

function replace(this: FunctionHost, text: string, old: string, replacement: string, count = -1): string {
  const parts = old === '' ? reject() : text.split(old)
  this.budget.spendText(parts.length * replacement.length)
  const end = count < 0 ? parts.length : count + 1
  return [parts.slice(0, end).join(replacement), ...parts.slice(end)].join(old)
}

/** Like Go's `ReplaceAll`, which skips an empty match directly after another match. */
function replaceMatches(this: FunctionHost, pattern: string, text: unknown, template: unknown): string {
  const { budget } = this
  const [source, replacement] = [String(text), String(template)]
  const matcher = toRegex(pattern, source, budget).matcher(source)
  const expand = (_: string, braced?: string, bare?: string): string => {
    const name = braced ?? bare
    if (name === undefined) return '$'
    if (!/^\d+$/.test(name)) return /\(\?P?</.test(pattern) ? reject() : ''
    const group = Number(name) > matcher.groupCount() ? '' : (matcher.group(Number(name)) ?? '')
    budget.spendText(group.length)
    return group
  }
  let [result, end] = ['', -1]
  while (matcher.find()) {
    if (matcher.end() === end) continue
    // Each search can read the rest of the text.
    budget.spendText(replacement.length + source.length)
    result += source.slice(Math.max(end, 0), matcher.start())
    result += replacement.replace(/\$(?:\{(\w+)\}|(\w+)|\$)/g, expand)
    end = matcher.end()
  }
  return result + source.slice(Math.max(end, 0))
}

/** Supports the comparisons of a range, but not wildcards such as `1.x`. */
function matchesSemver(version: string, range: string): boolean {
  const test = (term: string): boolean => {
    const [, operator = '', bound = ''] = /^([<>=!]*)(.*)$/.exec(term) ?? []
    const order = compareSemver(version, bound) ?? compareSemver('0.0.0', bound) ?? reject()
    if (!/^([<>=!]=?)?$/.test(operator)) reject()
    return satisfies(operator.replace('!=', '!'), order)
  }
  const alternatives = range.replace(/([<>=]) +/g, '$1').split(' || ')
  return alternatives.map(terms => terms.trim().split(/ +/).map(test)).some(all => all.every(Boolean))
}

const parseTime = (text: string): number => (isDateTime(text) ? Date.parse(text) : reject())

const formatElapsed = (from: number, to: number): string =>
  formatGoDuration(parseDuration(`${to - from}ms`) ?? reject())

function formatNow(this: FunctionHost): string {
  return `${new Date(this.now).toISOString().slice(0, 19)}Z`
}

function timeSince(this: FunctionHost, layout: string, from: string, to: string): string {
  return layout === '' ? formatElapsed(parseTime(from), to === '' ? this.now : parseTime(to)) : reject()
}

function join(this: FunctionHost, separator: string, items: string[]): string {
  this.budget.spendText(separator.length * items.length)
  return items.join(separator)
}

function matchesRegex(this: FunctionHost, pattern: string, text: string | number): boolean {
  return toRegex(pattern, String(text), this.budget).matcher(String(text)).find()
}

function decodeBase64(text: string): string {
  if (getBase64Error(text) !== null) reject()
  return decodeUtf8(Uint8Array.from(atob(text), byte => byte.charCodeAt(0))) ?? reject()
}

function listItems(input: Fields, key: string, value: string): readonly Fields[] {
  const entries = Array.isArray(input)
    ? [...input.entries()]
    : Object.entries(input).sort(([a], [b]) => compareUtf8(a, b))
  return entries.map(([name, item]) => ({ [key]: name, [value]: item }))
}

const contains = (subject: string | unknown[], item: unknown): boolean =>
  Array.isArray(subject) ? subject.includes(item) : typeof item === 'string' && subject.includes(item)

const matchesLabels = (selector: Fields, labels: Fields): boolean =>
  Object.entries(selector).every(([key, value]) => isIdentical(value, ownValue(labels, key)))

const lookUp = (input: Fields, key: string | number): unknown =>
  Array.isArray(input) === Number.isInteger(key) ? (ownValue(input, String(key)) ?? null) : reject()

const toNumber = (value: unknown): number | null =>
  typeof value === 'bigint' ? reject() : typeof value === 'number' ? value : toFloat(value)

const arithmetic = (name: string): Definition => ['any any', calculate.bind(null, name)]
const compareItems = (a: string | number, b: string | number): number =>
  typeof a === 'string' ? compareUtf8(a, String(b)) : a - Number(b)

/** `max_by`, `min_by` and `sort_by` are left out, because the library's results differ from the fork's. */
const definitions: Readonly<Record<string, Definition>> = {
  abs: ['number'],
  avg: ['array[number]'],
  ceil: ['number'],
  ends_with: ['string string'],
  floor: ['number'],
  keys: ['object'],
  length: ['string|array|object'],
  map: ['expref array'],
  merge: [''],
  not_null: [''],
  reverse: ['array|string'],
  starts_with: ['string string'],
  to_array: ['any'],
  type: ['any'],
  values: ['object'],
  contains: ['array|string any', contains],
  join: ['string array[string]', join],
  max: ['array[number]|array[string]', (items: string[]) => items.toSorted(compareItems).at(-1) ?? null],
  min: ['array[number]|array[string]', (items: string[]) => items.toSorted(compareItems)[0] ?? null],
  sort: ['array[string]|array[number]', (items: string[]) => items.toSorted(compareItems)],
  to_number: ['any', toNumber],
  to_string: ['any', (value: unknown) => (typeof value === 'string' ? value : toGoJson(value))],

  add: arithmetic('add'),
  subtract: arithmetic('subtract'),
  multiply: arithmetic('multiply'),
  divide: arithmetic('divide'),
  modulo: arithmetic('modulo'),
  sum: ['array', (items: unknown[]) => items.reduce((total, item) => calculate('add', total, item))],
  base64_decode: ['string', decodeBase64],
  items: ['object|array string string', listItems],
  label_match: ['object object', matchesLabels],
  lookup: ['object|array string|number', lookUp],
  parse_json: ['string', (text: string) => JSON.parse(text)],
  regex_match: ['string string|number', matchesRegex],
  regex_replace_all: ['string string|number string|number', replaceMatches],
  replace: ['string string string number', replace],
  replace_all: ['string string string', replace],
  semver_compare: ['string string', matchesSemver],
  split: ['string string', (text: string, mark: string) => (mark === '' ? [...text] : text.split(mark))],
  time_after: ['string string', (a: string, b: string) => parseTime(a) > parseTime(b)],
  time_before: ['string string', (a: string, b: string) => parseTime(a) < parseTime(b)],
  time_diff: ['string string', (a: string, b: string) => formatElapsed(parseTime(a), parseTime(b))],
  time_now_utc: ['', formatNow],
  time_since: ['string string string', timeSince],
  to_lower: ['string', (text: string) => text.toLowerCase()],
  to_upper: ['string', (text: string) => text.toUpperCase()],
}

export function callFunction(
  name: string,
  args: readonly unknown[],
  host: FunctionHost,
  callLibrary: () => unknown,
): unknown {
  const [signature, run] = ownValue(definitions, name) ?? []
  if (signature === undefined)
    throw new Undetermined(`Gatehouse does not have the JMESPath function ${name}.`)
  const parameters = signature === '' ? [] : signature.split(' ')
  if (parameters.length > 0 && parameters.length !== args.length)
    throw new RuleError('incorrect number of args')
  for (const [index, parameter] of parameters.entries()) {
    const types = parameter.split('|')
    if (types.some(type => typeTests[type]?.(args[index]))) continue
    const expected = `[]jmespath.JpType{${types.map(type => `"${type}"`).join(', ')}}`
    throw new RuleError(`Invalid type for: ${sprint(args[index])}, expected: ${expected}`)
  }
  return run === undefined ? callLibrary() : run.apply(host, args as never[])
}
