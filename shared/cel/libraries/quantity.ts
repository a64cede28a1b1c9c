import {
  addQuantities,
  asFloat,
  asInt64,
  compareQuantities,
  integerQuantity,
  negateQuantity,
  parseExactQuantity,
  printQuantity,
  type Quantity,
} from '#shared/quantity/quantity.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversal, unitCost } from './costs.ts'
import { global, member } from './define.ts'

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
    return printQuantity(this.quantity)
  }
}

const toQuantityValue = (quantity: Quantity | string): Result =>
  typeof quantity === 'string' ? new CelError(quantity) : new QuantityValue(quantity)

const quantityPair = [quantityType, quantityType]

const defineComparison = (
  name: string,
  id: string,
  predicate: (order: number) => boolean,
): FunctionDefinition =>
  member(
    name,
    id,
    quantityPair,
    bool,
    (receiver: QuantityValue, other: QuantityValue) =>
      predicate(compareQuantities(receiver.quantity, other.quantity)),
    unitCost,
  )

export const quantityFunctions: readonly FunctionDefinition[] = [
  global(
    'quantity',
    'string_to_quantity',
    [string],
    quantityType,
    (text: string) => toQuantityValue(parseExactQuantity(text)),
    oneTraversal,
  ),
  global(
    'isQuantity',
    'is_quantity_string',
    [string],
    bool,
    (text: string) => typeof parseExactQuantity(text) !== 'string',
    oneTraversal,
  ),
  global(
    'sign',
    'quantity_sign',
    [quantityType],
    int,
    ({ quantity }: QuantityValue) => (quantity.unscaled > 0n ? 1n : quantity.unscaled < 0n ? -1n : 0n),
    unitCost,
  ),
  defineComparison('isGreaterThan', 'quantity_is_greater_than', order => order > 0),
  defineComparison('isLessThan', 'quantity_is_less_than', order => order < 0),
  member(
    'compareTo',
    'quantity_compare_to',
    quantityPair,
    int,
    (receiver: QuantityValue, other: QuantityValue) =>
      BigInt(compareQuantities(receiver.quantity, other.quantity)),
    unitCost,
  ),
  member(
    'asApproximateFloat',
    'quantity_get_float',
    [quantityType],
    double,
    ({ quantity }: QuantityValue) => asFloat(quantity),
    unitCost,
  ),
  member(
    'asInteger',
    'quantity_get_int',
    [quantityType],
    int,
    ({ quantity }: QuantityValue) => asInt64(quantity) ?? new CelError('cannot convert value to integer'),
    unitCost,
  ),
  member(
    'isInteger',
    'quantity_is_integer',
    [quantityType],
    bool,
    ({ quantity }: QuantityValue) => asInt64(quantity) !== null,
    unitCost,
  ),
  ...arithmeticFunctions(),
]

function arithmeticFunctions(): readonly FunctionDefinition[] {
  return [
    member(
      'add',
      'quantity_add',
      quantityPair,
      quantityType,
      (receiver: QuantityValue, other: QuantityValue) =>
        toQuantityValue(addQuantities(receiver.quantity, other.quantity)),
      unitCost,
    ),
    member(
      'add',
      'quantity_add_int',
      [quantityType, int],
      quantityType,
      (receiver: QuantityValue, other: bigint) =>
        toQuantityValue(addQuantities(receiver.quantity, integerQuantity(other))),
      unitCost,
    ),
    member(
      'sub',
      'quantity_sub',
      quantityPair,
      quantityType,
      (receiver: QuantityValue, other: QuantityValue) =>
        toQuantityValue(addQuantities(receiver.quantity, negateQuantity(other.quantity))),
      unitCost,
    ),
    member(
      'sub',
      'quantity_sub_int',
      [quantityType, int],
      quantityType,
      (receiver: QuantityValue, other: bigint) =>
        toQuantityValue(addQuantities(receiver.quantity, integerQuantity(-other))),
      unitCost,
    ),
  ]
}
