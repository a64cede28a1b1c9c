import { CelError, DurationValue, TimestampValue, type Value } from '../values/value.ts'

/** The error for a right operand whose type does not match the left. */
export const noSuchOverload = (): CelError => new CelError('no such overload')

/**
 * The error for a left operand that does not support the operator. Types that implement cel-go's Receiver
 * trait omit the operator name.
 */
export function missingTraitError(name: string, value: Value): CelError {
  const isReceiver =
    typeof value === 'string' || value instanceof TimestampValue || value instanceof DurationValue
  return isReceiver ? noSuchOverload() : new CelError(`no such overload: ${name}`)
}
