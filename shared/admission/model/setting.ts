import { numberOf } from '#shared/kube/index.ts'

/**
 * A field with a default. `given` is false when the object does not hold it and the value is the
 * one the server would fill in; on a live object the server has done so and it counts as given.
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
