import type { Field } from '#shared/apiserver/validation/field.ts'
import { formatQuantity, roundQuantityUp } from '#shared/quantity/quantity.ts'

/** Warns about a quantity that is not a whole number of bytes. */
export function* fractionalByteWarnings({ path, quantity }: Field): Generator<string> {
  if (quantity === null) return
  const { unscaled, exponent } = roundQuantityUp(quantity, -3)
  if (exponent < 0 && unscaled % 1000n !== 0n)
    yield `${path}: fractional byte value "${formatQuantity(quantity)}" is invalid, must be an integer`
}

/** Checks a PVC spec. Source: kubernetes, pkg/api/persistentvolumeclaim/util.go. */
export function* storageWarnings(spec: Field): Generator<string> {
  yield* fractionalByteWarnings(spec.get('resources.requests').entry('storage'))
  yield* fractionalByteWarnings(spec.get('resources.limits').entry('storage'))
}
