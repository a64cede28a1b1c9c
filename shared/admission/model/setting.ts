import { numberOf } from '#shared/kube/index.ts'

/**
 * A field with a server-side default. `isExplicit` is false if the object omits the field. Live objects are
 * already defaulted, so their fields count as explicit.
 */
export interface Setting<T> {
  readonly value: T
  readonly isExplicit: boolean
}

export function readStringSetting(value: unknown, defaultValue: string): Setting<string> {
  return typeof value === 'string' && value !== ''
    ? { value, isExplicit: true }
    : { value: defaultValue, isExplicit: false }
}

export function readNumberSetting(value: unknown, defaultValue: number): Setting<number> {
  const number = numberOf(value)
  return number === null ? { value: defaultValue, isExplicit: false } : { value: number, isExplicit: true }
}
