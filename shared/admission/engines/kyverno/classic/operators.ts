/** The operators of conditions. Source: kyverno, pkg/engine/variables/operator. */
import { compareSemver } from '#shared/cel/index.ts'
import { isMapping, isNumeric, ownValue, tryParseJson } from '#shared/kube/index.ts'
import { compareQuantities } from '#shared/quantity/quantity.ts'
import { type Budget, Undetermined } from './budget.ts'
import { isRange, matchesValue, satisfies } from './patternValue.ts'
import { isIdentical, sprint, toFloat, toQuantity, toSeconds } from './values.ts'

type Operator = (key: unknown, value: unknown, budget: Budget) => boolean

/** The difference in seconds, or null. A number counts as whole seconds. */
function compareSeconds(key: unknown, value: unknown): number | null {
  const [a = null, b = null] = [key, value].map(item =>
    isNumeric(item) ? Math.trunc(Number(item)) : toSeconds(item),
  )
  return a === null || b === null ? null : a - b
}

/** Compares as durations if at least one side has a unit. */
const compareDurations = (key: unknown, value: unknown): number | null =>
  key === '0' || value === '0' || (isNumeric(key) && isNumeric(value)) ? null : compareSeconds(key, value)

const toNumber = (value: unknown): number | null => (isNumeric(value) ? Number(value) : toFloat(value))

const equals: Operator = (key, value, budget) => {
  if (isNumeric(key)) return Number(key) === toNumber(value)
  if (typeof key !== 'string') return key !== null && isIdentical(key, value)
  const order = compareDurations(key, value)
  if (order !== null) return order === 0
  if (typeof value !== 'string') return false
  const [quantity, other] = [toQuantity(key), toQuantity(value)]
  if (quantity === null) return budget.matches(value, key)
  return other !== null && compareQuantities(quantity, other) === 0
}

const notEquals: Operator = (key, value, budget) => key !== null && !equals(key, value, budget)

function compareOrder(key: unknown, value: unknown): number | null {
  const order = compareDurations(key, value)
  if (order !== null) return order
  const [quantity, other] = [toQuantity(key), toQuantity(value)]
  if (quantity !== null && other !== null) return compareQuantities(quantity, other)
  const [a, b] = [toNumber(key), toNumber(value)]
  if (a !== null) return b === null ? compareDurations(a, value) : a - b
  return typeof key === 'string' && typeof value === 'string' ? compareSemver(key, value) : null
}

const ordering =
  (operator: string, compare: typeof compareOrder): Operator =>
  (key, value) => {
    const order = compare(key, value)
    return order !== null && satisfies(operator, order)
  }

/** Reads a string as a JSON list of strings. Returns undefined if it is not JSON, and null for other JSON. */
function parseList(text: string): readonly string[] | null | undefined {
  const list = tryParseJson(text)
  if (list === undefined) return undefined
  if (list === null) return []
  return Array.isArray(list) && list.every(item => typeof item === 'string') ? list : null
}

const overlaps = (key: string, items: readonly unknown[], budget: Budget): boolean =>
  items.map(sprint).some(item => budget.matches(item, key) || budget.matches(key, item))

/** Whether a single key is in the value. Null if the value has the wrong type. */
function contains(key: string, value: unknown, budget: Budget, isDeprecated = false): boolean | null {
  if (Array.isArray(value)) return overlaps(key, value, budget)
  if (typeof value !== 'string') return null
  if (budget.matches(value, key)) return true
  if (isRange(value) && !isDeprecated) return matchesValue(key, value, budget)
  const list = parseList(value)
  if (list === undefined) return isDeprecated ? null : false
  return list?.includes(key) ?? null
}

const membership =
  (quantifier: 'some' | 'every', isIn: boolean): Operator =>
  (key, value, budget) => {
    if (key === null || isMapping(key)) return false
    if (!Array.isArray(key)) return contains(sprint(key), value, budget) === isIn
    const keys = key.map(sprint)
    let items = Array.isArray(value)
      ? value
      : quantifier === 'some' && typeof value !== 'object'
        ? [value]
        : null
    if (typeof value === 'string') {
      if (keys.length === 1 && keys[0] === value) return isIn
      if (isRange(value) && quantifier === 'some' && !isIn)
        return keys.some(item => matchesValue(item, value.replace('-', '!-'), budget))
      if (isRange(value)) return keys[quantifier](item => matchesValue(item, value, budget) === isIn)
      const list = parseList(value)
      items = list === undefined ? [value] : list && [...list]
    }
    return items !== null && keys[quantifier](item => overlaps(item, items, budget) === isIn)
  }

/** `In` and `NotIn`, which compare lists without wildcards. */
const deprecatedMembership =
  (isIn: boolean): Operator =>
  (key, value, budget) => {
    if (key === null || isMapping(key)) return false
    if (!Array.isArray(key)) return contains(sprint(key), value, budget, true) === isIn
    if (key.some(item => typeof item !== 'string'))
      throw new Undetermined('In and NotIn need a list of strings.')
    if (key.length === 1 && key[0] === value) return true
    const items = typeof value === 'string' ? parseList(value) : value
    if (!Array.isArray(items) || items.some(item => typeof item !== 'string')) return false
    return new Set(key).isSubsetOf(new Set(items)) === isIn
  }

const orderings = { GreaterThan: '>', GreaterThanOrEquals: '>=', LessThan: '<', LessThanOrEquals: '<=' }

const operators: Readonly<Record<string, Operator>> = {
  Equal: equals,
  Equals: equals,
  NotEqual: notEquals,
  NotEquals: notEquals,
  AnyIn: membership('some', true),
  AllIn: membership('every', true),
  AnyNotIn: membership('some', false),
  AllNotIn: membership('every', false),
  In: deprecatedMembership(true),
  NotIn: deprecatedMembership(false),
  ...Object.fromEntries(
    Object.entries(orderings).flatMap(([name, operator]) => [
      [name, ordering(operator, compareOrder)],
      [`Duration${name}`, ordering(operator, compareSeconds)],
    ]),
  ),
}

export function applyOperator(name: string, key: unknown, value: unknown, budget: Budget): boolean {
  const operator = ownValue(operators, name)
  if (operator === undefined) throw new Undetermined(`Gatehouse does not know the operator "${name}".`)
  return operator(key, value, budget)
}
