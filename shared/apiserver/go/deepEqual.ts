import { isMapping, ownValue } from '#shared/kube/index.ts'
import { deepest } from './json.ts'

/** Deep equality that ignores key order and compares numbers and bigints by value. */
export function sameJson(one: unknown, other: unknown, depth = 0): boolean {
  if (one === other) return true
  if (depth > deepest) return false
  if (typeof one === 'bigint' || typeof other === 'bigint')
    // biome-ignore lint/suspicious/noDoubleEquals: it compares a bigint with a number by value
    return isNumber(one) && isNumber(other) && one == other
  if (Array.isArray(one) || Array.isArray(other))
    return (
      Array.isArray(one) &&
      Array.isArray(other) &&
      one.length === other.length &&
      one.every((element, index) => sameJson(element, other[index], depth + 1))
    )
  if (!isMapping(one) || !isMapping(other)) return false
  const names = Object.keys(one)
  return (
    names.length === Object.keys(other).length &&
    names.every(
      name => Object.hasOwn(other, name) && sameJson(ownValue(one, name), ownValue(other, name), depth + 1),
    )
  )
}

const isNumber = (value: unknown): value is number | bigint =>
  typeof value === 'number' || typeof value === 'bigint'
