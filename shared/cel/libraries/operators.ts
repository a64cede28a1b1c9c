import { type Type, types } from '../check/types.ts'
import { contains } from '../run/access.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { shorterOperandCost, sizeOf, traversalCost } from '../run/sizes.ts'
import { operators } from '../syntax/ast.ts'
import { compareNumbers, numberOf } from '../values/equality.ts'
import { addTime, createDuration, subtractTimes } from '../values/time.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  type Result,
  TimestampValue,
  UintValue,
  type Value,
} from '../values/value.ts'
import { A, B, globalFunction } from './define.ts'
import { compareValues, isComparable } from './order.ts'
import { missingTraitError, noSuchOverload } from './traits.ts'

const { bool, bytes, double, duration, int, string, timestamp, uint } = types

export function checkedInt(value: bigint): Result {
  return BigInt.asIntN(64, value) === value ? value : new CelError('integer overflow')
}

export function checkedUint(value: bigint): Result {
  return BigInt.asUintN(64, value) === value
    ? new UintValue(value)
    : new CelError('unsigned integer overflow')
}

/** The cost of concatenating two strings or byte arrays. */
const concatCost: CostFunction = ([lhs, rhs]) => traversalCost(sizeOf(lhs) + sizeOf(rhs))

type BinaryOperation = (left: Value, right: Value) => Result
type OperatorSignature = readonly [left: Type, right: Type, result: Type, cost?: CostFunction | undefined]

/** Declares an operator's overloads. As in cel-go, `singletonBinding` is one implementation for all of them. */
const operator = (
  name: string,
  apply: BinaryOperation,
  signatures: readonly OperatorSignature[],
): readonly FunctionDefinition[] =>
  signatures.map(([left, right, result, cost]) =>
    globalFunction(name, [left, right], result, apply, {
      singletonBinding: ([lhs = null, rhs = null]) => apply(lhs, rhs),
      ...(cost === undefined ? {} : { cost }),
    }),
  )

const addOverloads = operator(operators.add, add, [
  [bytes, bytes, bytes, concatCost],
  [double, double, double],
  [duration, duration, duration],
  [duration, timestamp, timestamp],
  [timestamp, duration, timestamp],
  [int, int, int],
  [types.list(A), types.list(A), types.list(A)],
  [string, string, string, concatCost],
  [uint, uint, uint],
])

export function add(lhs: Value, rhs: Value): Result {
  switch (typeof lhs) {
    case 'bigint':
      return typeof rhs === 'bigint' ? checkedInt(lhs + rhs) : noSuchOverload()
    case 'string':
      return typeof rhs === 'string' ? lhs + rhs : noSuchOverload()
    case 'number':
      return typeof rhs === 'number' ? lhs + rhs : noSuchOverload()
    default:
      break
  }
  if (lhs instanceof UintValue)
    return rhs instanceof UintValue ? checkedUint(lhs.value + rhs.value) : noSuchOverload()
  if (lhs instanceof ListValue) return rhs instanceof ListValue ? lhs.concat(rhs) : noSuchOverload()
  if (lhs instanceof Uint8Array) return rhs instanceof Uint8Array ? concatBytes(lhs, rhs) : noSuchOverload()
  if (lhs instanceof TimestampValue)
    return rhs instanceof DurationValue ? addTime(lhs, rhs.nanoseconds) : noSuchOverload()
  if (!(lhs instanceof DurationValue)) return missingTraitError(operators.add, lhs)
  if (rhs instanceof DurationValue) return createDuration(lhs.nanoseconds + rhs.nanoseconds)
  return rhs instanceof TimestampValue ? addTime(rhs, lhs.nanoseconds) : noSuchOverload()
}

function concatBytes(lhs: Uint8Array, rhs: Uint8Array): Uint8Array {
  const joined = new Uint8Array(lhs.length + rhs.length)
  joined.set(lhs)
  joined.set(rhs, lhs.length)
  return joined
}

const subtractOverloads = operator(operators.subtract, subtract, [
  [double, double, double],
  [duration, duration, duration],
  [int, int, int],
  [timestamp, duration, timestamp],
  [timestamp, timestamp, duration],
  [uint, uint, uint],
])

function subtract(lhs: Value, rhs: Value): Result {
  if (typeof lhs === 'bigint') return typeof rhs === 'bigint' ? checkedInt(lhs - rhs) : noSuchOverload()
  if (typeof lhs === 'number') return typeof rhs === 'number' ? lhs - rhs : noSuchOverload()
  if (lhs instanceof UintValue)
    return rhs instanceof UintValue ? checkedUint(lhs.value - rhs.value) : noSuchOverload()
  if (lhs instanceof DurationValue)
    return rhs instanceof DurationValue ? createDuration(lhs.nanoseconds - rhs.nanoseconds) : noSuchOverload()
  if (!(lhs instanceof TimestampValue)) return missingTraitError(operators.subtract, lhs)
  if (rhs instanceof TimestampValue) return subtractTimes(lhs, rhs)
  if (!(rhs instanceof DurationValue)) return noSuchOverload()
  // Negating the minimum duration overflows.
  const negated = createDuration(-rhs.nanoseconds)
  return negated instanceof CelError ? negated : addTime(lhs, negated.nanoseconds)
}

const byZeroError = (operation: string): CelError => new CelError(`${operation} by zero`)

interface Arithmetic {
  readonly int: (lhs: bigint, rhs: bigint) => Result
  readonly uint: (lhs: bigint, rhs: bigint) => Result
  readonly double: ((lhs: number, rhs: number) => number) | null
}

const arithmetic =
  (
    name: string,
    { int: intOperation, uint: uintOperation, double: doubleOperation }: Arithmetic,
  ): BinaryOperation =>
  (lhs, rhs) => {
    if (typeof lhs === 'bigint') return typeof rhs === 'bigint' ? intOperation(lhs, rhs) : noSuchOverload()
    if (lhs instanceof UintValue)
      return rhs instanceof UintValue ? uintOperation(lhs.value, rhs.value) : noSuchOverload()
    if (typeof lhs !== 'number' || doubleOperation === null) return missingTraitError(name, lhs)
    return typeof rhs === 'number' ? doubleOperation(lhs, rhs) : noSuchOverload()
  }

const multiply = arithmetic(operators.multiply, {
  int: (a, b) => checkedInt(a * b),
  uint: (a, b) => checkedUint(a * b),
  double: (a, b) => a * b,
})

const divide = arithmetic(operators.divide, {
  int: (a, b) => (b === 0n ? byZeroError('division') : checkedInt(a / b)),
  uint: (a, b) => (b === 0n ? byZeroError('division') : checkedUint(a / b)),
  double: (a, b) => a / b,
})

const modulo = arithmetic(operators.modulo, {
  int: (a, b) => {
    if (b === 0n) return byZeroError('modulus')
    // The API server reports MinInt64 % -1 as an overflow.
    return a === -(2n ** 63n) && b === -1n ? new CelError('integer overflow') : a % b
  },
  uint: (a, b) => (b === 0n ? byZeroError('modulus') : checkedUint(a % b)),
  double: null,
})

const multiplicativeOverloads: readonly FunctionDefinition[] = [
  ...operator(operators.multiply, multiply, [
    [double, double, double],
    [int, int, int],
    [uint, uint, uint],
  ]),
  ...operator(operators.divide, divide, [
    [double, double, double],
    [int, int, int],
    [uint, uint, uint],
  ]),
  ...operator(operators.modulo, modulo, [
    [int, int, int],
    [uint, uint, uint],
  ]),
]

function negate(value: Value): Result {
  if (typeof value === 'bigint') return checkedInt(-value)
  if (typeof value === 'number') return -value
  if (value instanceof DurationValue) return createDuration(-value.nanoseconds)
  return typeof value === 'boolean' ? noSuchOverload() : missingTraitError(operators.negate, value)
}

const not = (value: Value): Result => (typeof value === 'boolean' ? !value : noSuchOverload())

const unary = (name: string, type: Type, apply: (value: Value) => Result): FunctionDefinition =>
  globalFunction(name, [type], type, apply, { singletonBinding: ([value = null]) => apply(value) })

const unaryOperators: readonly FunctionDefinition[] = [
  unary(operators.negate, double, negate),
  unary(operators.negate, int, negate),
  unary(operators.not, bool, not),
]

const comparisons: readonly (readonly [operator: string, predicate: (order: number) => boolean])[] = [
  [operators.less, order => order < 0],
  [operators.lessEquals, order => order <= 0],
  [operators.greater, order => order > 0],
  [operators.greaterEquals, order => order >= 0],
]

const comparablePairs: readonly (readonly [left: Type, right: Type])[] = [
  [bool, bool],
  [int, int],
  [int, double],
  [int, uint],
  [uint, uint],
  [uint, double],
  [uint, int],
  [double, double],
  [double, int],
  [double, uint],
  [string, string],
  [bytes, bytes],
  [timestamp, timestamp],
  [duration, duration],
]

/** Comparisons across numeric types, which require Kubernetes 1.28. */
export const isCrossTypeComparison = (definition: FunctionDefinition): boolean =>
  comparisonOverloads.includes(definition) && definition.args[0] !== definition.args[1]

const comparisonOverloads: readonly FunctionDefinition[] = comparisons.flatMap(([name, predicate]) => {
  const apply: BinaryOperation = (lhs, rhs) => {
    const order = compareOperands(name, lhs, rhs)
    return typeof order === 'number' ? predicate(order) : order
  }
  return operator(
    name,
    apply,
    comparablePairs.map(([left, right]): OperatorSignature => {
      const isVariableLength = left.kind === 'string' || left.kind === 'bytes'
      return [left, right, bool, isVariableLength ? shorterOperandCost : undefined]
    }),
  )
})

function compareOperands(name: string, lhs: Value, rhs: Value): number | CelError {
  const number = numberOf(lhs)
  if (number !== null) return compareNumeric(number, rhs)
  if (!isComparable(lhs)) return missingTraitError(name, lhs)
  const order = compareValues(lhs, rhs)
  return Number.isNaN(order) ? noSuchOverload() : order
}

function compareNumeric(number: bigint | number, rhs: Value): number | CelError {
  const otherNumber = numberOf(rhs)
  if (otherNumber === null && !Number.isNaN(number)) return noSuchOverload()
  const order = otherNumber === null ? Number.NaN : compareNumbers(number, otherNumber)
  return Number.isNaN(order) ? new CelError('NaN values cannot be ordered') : order
}

const inSingleton: FunctionDefinition['singletonBinding'] = ([value = null, container = null]) =>
  contains(value, container)

const inOverloads: readonly FunctionDefinition[] = [
  globalFunction(operators.in, [A, types.list(A)], bool, contains, {
    cost: ([, list]) => sizeOf(list),
    singletonBinding: inSingleton,
  }),
  globalFunction(operators.in, [A, types.map(A, B)], bool, contains, {
    singletonBinding: inSingleton,
  }),
]

const plannerOperator = (name: string, args: readonly Type[], result: Type): FunctionDefinition =>
  globalFunction(name, args, result, noSuchOverload)

/** The planner implements these operators. The signatures are for type checking only. */
const plannerOperators: readonly FunctionDefinition[] = [
  plannerOperator(operators.conditional, [bool, A, A], A),
  plannerOperator(operators.and, [bool, bool], bool),
  plannerOperator(operators.or, [bool, bool], bool),
  plannerOperator(operators.notStrictlyFalse, [bool], bool),
  plannerOperator(operators.equals, [A, A], bool),
  plannerOperator(operators.notEquals, [A, A], bool),
  plannerOperator(operators.index, [types.list(A), int], A),
  plannerOperator(operators.index, [types.map(A, B), A], B),
]

export const operatorLibrary: readonly FunctionDefinition[] = [
  ...plannerOperators,
  ...unaryOperators,
  ...addOverloads,
  ...subtractOverloads,
  ...multiplicativeOverloads,
  ...comparisonOverloads,
  ...inOverloads,
]
