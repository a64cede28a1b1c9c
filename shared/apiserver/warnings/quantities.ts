import { type Fields, fieldsOf, ownValue } from '#shared/kube/index.ts'
import {
  parseExactQuantity,
  printQuantity,
  type Quantity,
  roundQuantityUp,
} from '#shared/quantity/quantity.ts'

/** Warns about a quantity that is not a whole number of bytes. */
export function fractionWarnings(list: unknown, resource: string, path: string): readonly string[] {
  const value = ownValue(fieldsOf(list), resource)
  if (typeof value !== 'string' && typeof value !== 'number') return []
  const quantity = parseExactQuantity(String(value))
  if (typeof quantity === 'string' || isInteger(quantity)) return []
  const text = JSON.stringify(printQuantity(quantity))
  return [`${path}[${resource}]: fractional byte value ${text} is invalid, must be an integer`]
}

/** Rounds up to milli-units first. */
function isInteger(quantity: Quantity): boolean {
  const { unscaled, exponent } = roundQuantityUp(quantity, -3)
  return exponent >= 0 || unscaled % 10n ** BigInt(-exponent) === 0n
}

/** Checks a PVC spec. Source: kubernetes, pkg/api/persistentvolumeclaim/util.go. */
export function storageWarnings(spec: Fields, path: string): readonly string[] {
  const { requests, limits } = fieldsOf(spec.resources)
  return [
    ...fractionWarnings(requests, 'storage', `${path}.resources.requests`),
    ...fractionWarnings(limits, 'storage', `${path}.resources.limits`),
  ]
}
