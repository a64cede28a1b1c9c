import { type JsonObject, ownValue } from '#shared/kube/index.ts'

export function booleanAt(object: JsonObject, name: string): boolean | undefined {
  const value = ownValue(object, name)
  return typeof value === 'boolean' ? value : undefined
}

/** Returns null if the field is not an integer. */
export function integerAt(object: JsonObject, name: string): number | null {
  const value = ownValue(object, name)
  if (typeof value === 'bigint') return Number(value)
  return typeof value === 'number' && Number.isInteger(value) ? value : null
}
