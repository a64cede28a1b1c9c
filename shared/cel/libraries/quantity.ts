import {
  addQuantities,
  asFloat,
  asInt64,
  compareQuantities,
  formatQuantity,
  integerQuantity,
  negateQuantity,
  parseExactQuantity,
  type Quantity,
} from '#shared/quantity/quantity.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversalCost, unitCost } from './costs.ts'
import { globalFunction } from './define.ts'
import { methodsOf, orderingMethods } from './methods.ts'

const quantityType = types.struct('kubernetes.Quantity')
const { bool, double, int, string } = types

class QuantityValue extends OpaqueValue {
  readonly type = quantityType
  readonly quantity: Quantity

  constructor(quantity: Quantity) {
    super()
    this.quantity = quantity
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof QuantityValue && compareQuantities(this.quantity, other.quantity) === 0
  }

  override toString(): string {
    return formatQuantity(this.quantity)
  }
}

const toQuantityValue = (quantityOrError: Quantity | string): Result =>
  typeof quantityOrError === 'string' ? new CelError(quantityOrError) : new QuantityValue(quantityOrError)

const add = ({ quantity }: QuantityValue, other: Quantity): Result =>
  toQuantityValue(addQuantities(quantity, other))

const method = methodsOf<QuantityValue>(quantityType)

export const quantityFunctions: readonly FunctionDefinition[] = [
  globalFunction(
    'quantity',
    [string],
    quantityType,
    (text: string) => toQuantityValue(parseExactQuantity(text)),
    oneTraversalCost,
  ),
  globalFunction(
    'isQuantity',
    [string],
    bool,
    (text: string) => typeof parseExactQuantity(text) !== 'string',
    oneTraversalCost,
  ),
  globalFunction(
    'sign',
    [quantityType],
    int,
    ({ quantity }: QuantityValue) => (quantity.unscaled > 0n ? 1n : quantity.unscaled < 0n ? -1n : 0n),
    unitCost,
  ),
  ...orderingMethods<QuantityValue>(quantityType, (a, b) => compareQuantities(a.quantity, b.quantity)),
  method('asApproximateFloat', [], double, ({ quantity }) => asFloat(quantity)),
  method(
    'asInteger',
    [],
    int,
    ({ quantity }) => asInt64(quantity) ?? new CelError('cannot convert value to integer'),
  ),
  method('isInteger', [], bool, ({ quantity }) => asInt64(quantity) !== null),
  method('add', [quantityType], quantityType, (a, b: QuantityValue) => add(a, b.quantity)),
  method('add', [int], quantityType, (a, b: bigint) => add(a, integerQuantity(b))),
  method('sub', [quantityType], quantityType, (a, b: QuantityValue) => add(a, negateQuantity(b.quantity))),
  method('sub', [int], quantityType, (a, b: bigint) => add(a, integerQuantity(-b))),
]
