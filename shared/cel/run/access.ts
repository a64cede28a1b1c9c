import { equal, numberOf } from '../values/equality.ts'
import { formatValue } from '../values/show.ts'
import { CelError, ListValue, MapValue, OpaqueValue, typeNameOf, type Value } from '../values/value.ts'

/** Sentinel for a key or index that does not exist. */
export const missing: unique symbol = Symbol('missing')

export type LookupResult = Value | CelError | typeof missing

/** Looks up a map key, object field or list index. */
export function lookUp(value: Value, key: Value): LookupResult {
  if (value instanceof MapValue) {
    const found = value.find(key)
    return found === undefined ? missing : found
  }
  if (value instanceof ListValue) return lookUpIndex(value, key)
  if (value instanceof OpaqueValue && typeof key === 'string') {
    const found = value.field(key)
    return found === undefined ? missing : found
  }
  // Scalars have no fields.
  return missing
}

export function missingError(value: Value, key: Value, nodeId: number): CelError {
  const message = value instanceof ListValue ? 'index out of bounds' : 'no such key'
  return new CelError(`${message}: ${formatValue(key)}`, nodeId)
}

/** Indexes must fit in an int64. */
const indexLimit = 2n ** 63n

function lookUpIndex(list: ListValue, key: Value): LookupResult {
  const number = numberOf(key)
  if (number === null) return new CelError(`unsupported index type '${typeNameOf(key)}' in list`)
  const isIndex = typeof number === 'bigint' ? number < indexLimit : Number.isInteger(number)
  if (!isIndex) return new CelError(`unsupported index value ${formatValue(key)} in list`)
  return number >= 0 && number < list.size ? list.find(Number(number)) : missing
}

/** Implements the `in` operator. */
export function contains(value: Value, container: Value): boolean | CelError {
  if (container instanceof MapValue) return container.has(value)
  if (!(container instanceof ListValue)) return new CelError('no such overload')
  for (let index = 0; index < container.size; index++) if (equal(value, container.at(index))) return true
  return false
}
