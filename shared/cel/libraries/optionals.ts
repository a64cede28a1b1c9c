import { type Type, types } from '../check/types.ts'
import { operators } from '../syntax/ast.ts'
import { ArrayList } from '../values/containers.ts'
import { formatValue } from '../values/show.ts'
import {
  CelError,
  DurationValue,
  ListValue,
  MapValue,
  OptionalValue,
  type Result,
  TimestampValue,
  UintValue,
  type Value,
} from '../values/value.ts'
import { globalFunction, type Library, memberFunction } from './define.ts'

const { bool, dyn, int, string } = types
const [K, V] = [types.param('K'), types.param('V')]
const optionalV = types.optional(V)
const listV = types.list(V)
const mapKV = types.map(K, V)

/** The planner implements these functions. The signatures are for type checking only. */
const handledByPlanner = (): Result => new CelError('no such overload')

const accessOperator = (name: string, args: readonly Type[]) =>
  globalFunction(name, args, optionalV, handledByPlanner)

/** Go's zero `time.Time`, in nanoseconds since the epoch. */
const zeroTime = -62_135_596_800_000_000_000n

function isZero(value: Value): boolean {
  if (value === null || value === false || value === 0n || value === 0 || value === '') return true
  if (value instanceof UintValue) return value.value === 0n
  if (value instanceof Uint8Array) return value.length === 0
  if (value instanceof ListValue || value instanceof MapValue) return value.size === 0
  if (value instanceof DurationValue) return value.nanoseconds === 0n
  return value instanceof TimestampValue && value.nanoseconds === zeroTime
}

const optionalAt = (list: ListValue, index: number): Result =>
  list.size === 0 ? OptionalValue.none : OptionalValue.of(list.at(index))

function unwrap(list: ListValue): Result {
  const values: Value[] = []
  for (const element of list) {
    if (!(element instanceof OptionalValue))
      return new CelError(`value ${formatValue(element)} is not optional`)
    if (element.value !== undefined) values.push(element.value)
  }
  return new ArrayList(values)
}

/** Optional values: the `.?`, `[?` and `{?` syntax and related functions. */
export const optionalLibrary: Library = {
  since: 28, // Kubernetes 1.28
  types: new Map([['optional_type', types.optional(V)]]),
  functions: [
    globalFunction('optional.of', [V], optionalV, (value: Value) => OptionalValue.of(value)),
    globalFunction('optional.ofNonZeroValue', [V], optionalV, (value: Value) =>
      isZero(value) ? OptionalValue.none : OptionalValue.of(value),
    ),
    globalFunction('optional.none', [], optionalV, () => OptionalValue.none),
    memberFunction('value', [optionalV], V, ({ value }: OptionalValue) =>
      value === undefined ? new CelError('optional.none() dereference') : value,
    ),
    memberFunction('hasValue', [optionalV], bool, ({ value }: OptionalValue) => value !== undefined),
    memberFunction('or', [optionalV, optionalV], optionalV, handledByPlanner),
    memberFunction('orValue', [optionalV, V], V, handledByPlanner),
    accessOperator(operators.optSelect, [dyn, string]),
    accessOperator(operators.optIndex, [listV, int]),
    accessOperator(operators.optIndex, [types.optional(listV), int]),
    accessOperator(operators.optIndex, [mapKV, K]),
    accessOperator(operators.optIndex, [types.optional(mapKV), K]),
    accessOperator(operators.index, [types.optional(listV), int]),
    accessOperator(operators.index, [types.optional(mapKV), K]),
    memberFunction('last', [listV], optionalV, (list: ListValue) => optionalAt(list, list.size - 1)),
    memberFunction('first', [listV], optionalV, (list: ListValue) => optionalAt(list, 0)),
    globalFunction('optional.unwrap', [types.list(optionalV)], listV, unwrap),
    memberFunction('unwrapOpt', [types.list(optionalV)], listV, unwrap),
  ],
}
