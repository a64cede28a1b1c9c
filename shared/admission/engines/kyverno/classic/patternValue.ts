/** Compares a value with a leaf of a pattern. Source: kyverno, pkg/engine/pattern and pkg/engine/operator. */
import { LRUCache } from 'lru-cache'
import { isNumeric } from '#shared/kube/index.ts'
import { compareQuantities, type Quantity } from '#shared/quantity/quantity.ts'
import type { Budget } from './budget.ts'
import { toFloat, toQuantity, toSeconds } from './values.ts'

interface Comparison {
  /** Empty for equality. */
  readonly operator: string
  readonly operand: string
  readonly seconds: number | null
  readonly quantity: Quantity | null
}

const bound = String.raw`([-|+]?\d+(?:\.\d+)?[A-Za-z]*)`
const rangePattern = new RegExp(`^${bound}(!?)-${bound}$`)

/** Whether the text is a range such as `1-5`. */
export const isRange = (text: string): boolean => rangePattern.exec(text)?.[2] === ''

function toComparison(operator: string, operand: string): Comparison {
  return { operator, operand, seconds: toSeconds(operand), quantity: toQuantity(operand) }
}

/** Returns alternatives, each with comparisons that must all hold. */
function parseTerm(text: string): readonly (readonly Comparison[])[] {
  const [, low, negation, high = ''] = rangePattern.exec(text) ?? []
  if (low === undefined) {
    const operator = text.length < 2 ? '' : (/^([<>]=?|!)/.exec(text)?.[0] ?? '')
    return [[toComparison(operator, text.slice(operator.length).trim())]]
  }
  return negation
    ? [[toComparison('<', low)], [toComparison('>', high)]]
    : [[toComparison('>=', low), toComparison('<=', high)]]
}

const parsed = new LRUCache<string, ReturnType<typeof parseTerm>[][]>({
  max: 5000,
  maxSize: 1_000_000,
  sizeCalculation: (_, text) => text.length + 1,
  memoMethod: text => text.split('|').map(part => part.split('&').map(term => parseTerm(term.trim()))),
})

/** Whether the result of a comparison satisfies an operator such as `<=`. */
export function satisfies(operator: string, order: number): boolean {
  if (operator === '!') return order !== 0
  return (operator || '=').includes(order < 0 ? '<' : order > 0 ? '>' : '=')
}

function compare(
  value: unknown,
  { operator, operand, seconds, quantity }: Comparison,
  budget: Budget,
): boolean {
  budget.spend()
  if (seconds !== null || quantity !== null) {
    const text =
      typeof value === 'number' ? value.toFixed(6) : isNumeric(value) ? String(value) : (value ?? '0')
    const actualSeconds = seconds === null ? null : toSeconds(text)
    if (seconds !== null && actualSeconds !== null) return satisfies(operator, actualSeconds - seconds)
    const actual = quantity && toQuantity(text)
    if (quantity && actual) return satisfies(operator, compareQuantities(actual, quantity))
  }
  if (/[<>]/.test(operator) || typeof value === 'object' || value === undefined) return false
  const text =
    typeof value === 'number'
      ? value
          .toExponential()
          .toUpperCase()
          .replace(/(?<=E.)\d$/, '0$&')
      : String(value)
  return budget.matches(operand, text) === (operator === '')
}

export function matchesValue(value: unknown, pattern: unknown, budget: Budget): boolean {
  if (value === pattern) return true
  if (pattern === null) return !value
  if (typeof pattern === 'bigint' && typeof value === 'string' && !/^[+-]?\d+$/.test(value)) return false
  if (isNumeric(pattern)) return Number(pattern) === (isNumeric(value) ? Number(value) : toFloat(value))
  if (typeof pattern !== 'string') return false
  budget.spendText(pattern.length)
  return parsed
    .memo(pattern)
    .some(terms =>
      terms.every(term => term.some(comparisons => comparisons.every(item => compare(value, item, budget)))),
    )
}
