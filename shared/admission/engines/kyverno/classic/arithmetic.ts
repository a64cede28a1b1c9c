/** Kyverno's arithmetic functions, for numbers and quantities. Source: pkg/engine/jmespath/arithmetic.go. */
import { addQuantities, formatQuantity, negateQuantity, type Quantity } from '#shared/quantity/quantity.ts'
import { RuleError, Undetermined } from './budget.ts'
import { toQuantity } from './values.ts'

const toNumber = ({ unscaled, exponent }: Quantity): number => Number(unscaled) * 10 ** exponent

function calculateNumbers(name: string, a: number, b: number): number | null {
  if (name === 'add') return a + b
  if (name === 'subtract') return a - b
  if (name === 'multiply') return a * b
  if (b === 0) throw new RuleError(`JMESPath function '${name}': Zero divisor passed`)
  if (name === 'divide') return a / b
  return Number.isInteger(a) && Number.isInteger(b) ? a % b : null
}

function calculateQuantities(name: string, a: Quantity, b: Quantity): number | string | null {
  if (name === 'divide') return calculateNumbers(name, toNumber(a), toNumber(b))
  if (name !== 'add' && name !== 'subtract') return null
  const total = addQuantities(a, name === 'add' ? b : negateQuantity(b))
  return typeof total === 'string' ? null : formatQuantity(total)
}

export function calculate(name: string, a: unknown, b: unknown): number | string {
  const [left, right] = [toQuantity(a), toQuantity(b)]
  const result =
    typeof a === 'number' && typeof b === 'number'
      ? calculateNumbers(name, a, b)
      : left && right && calculateQuantities(name, left, right)
  if (result === null) throw new Undetermined(`Gatehouse does not evaluate ${name} for these operand types.`)
  return result
}
