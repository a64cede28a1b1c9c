import { numberOf } from '#shared/kube/index.ts'

/**
 * A field with a server-side default. `isExplicit` is false if the object omits the field. Live objects are
 * already defaulted, so their fields count as explicit.
 */
export interface Setting<T> {
  readonly value: T
  readonly given: boolean
}

export function textSetting(value: unknown, byDefault: string): Setting<string> {
  return typeof value === 'string' && value !== ''
    ? { value, given: true }
    : { value: byDefault, given: false }
}

export function numberSetting(value: unknown, byDefault: number): Setting<number> {
  const number = numberOf(value)
  return number === null ? { value: byDefault, given: false } : { value: number, given: true }
}
