import { typedHashKey } from '../values/containers.ts'
import { isError, type ListValue, UintValue, unhashablePanic, type Value } from '../values/value.ts'
import type { NodeEvaluator } from './frame.ts'
import { constant, type PlannedNode } from './planned.ts'

/**
 * Optimizes `value in [constants]` into a set lookup with no CEL cost, as cel-go does. Returns null if an
 * element is not hashable.
 */
export function planSetMembership(operand: NodeEvaluator, list: ListValue): PlannedNode | null {
  if (list.size === 0) return constant(false)
  const members = new Set<string>()
  for (const element of list) {
    const keys = memberKeys(element)
    if (keys === null) return null
    for (const key of keys) members.add(key)
  }
  const run: NodeEvaluator = frame => {
    const value = operand(frame)
    if (isError(value)) return value
    if (value instanceof Uint8Array) throw unhashablePanic()
    const key = typedHashKey(value)
    return key !== null && members.has(key)
  }
  return { kind: 'step', run }
}

/** A number gets a key for each numeric type that it can be converted to. */
function memberKeys(element: Value): readonly string[] | null {
  if (typeof element === 'number') {
    if (Number.isNaN(element)) return []
    const integer = Number.isInteger(element) ? BigInt(element) : null
    return [typedHashKey(element) ?? '', ...(integer === null ? [] : integerKeys(integer))]
  }
  const integer = typeof element === 'bigint' ? element : element instanceof UintValue ? element.value : null
  if (integer !== null) return [...integerKeys(integer), typedHashKey(Number(integer)) ?? '']
  const key = typedHashKey(element)
  return key === null ? null : [key]
}

function integerKeys(integer: bigint): readonly string[] {
  const keys: string[] = []
  if (BigInt.asIntN(64, integer) === integer) keys.push(`i${integer}`)
  if (BigInt.asUintN(64, integer) === integer) keys.push(`u${integer}`)
  return keys
}
