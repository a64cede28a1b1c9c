import { isMapping, ownValue } from '#shared/kube/index.ts'
import { maxJsonDepth } from './json.ts'

/** Deep equality that ignores key order and compares numbers and bigints by value. */
export function sameJson(a: unknown, b: unknown, depth = 0): boolean {
  if (a === b) return true
  if (depth > maxJsonDepth) return false
  if (typeof a === 'bigint' || typeof b === 'bigint')
    // biome-ignore lint/suspicious/noDoubleEquals: it compares a bigint with a number by value
    return isNumber(a) && isNumber(b) && a == b
  if (Array.isArray(a) || Array.isArray(b))
    return (
      Array.isArray(a) &&
      Array.isArray(b) &&
      a.length === b.length &&
      a.every((element, index) => sameJson(element, b[index], depth + 1))
    )
  if (!isMapping(a) || !isMapping(b)) return false
  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every(name => Object.hasOwn(b, name) && sameJson(ownValue(a, name), ownValue(b, name), depth + 1))
  )
}

const isNumber = (value: unknown): value is number | bigint =>
  typeof value === 'number' || typeof value === 'bigint'
