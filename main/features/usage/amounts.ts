import { quantityNumber } from '#shared/kube/index.ts'
import { type Amounts, milliValue } from '#shared/quantity/resourceList.ts'

/** Parses a quantity such as `250m` or `12345678n`, with nanocore precision. Null if invalid. */
export function milliCores(quantity: unknown): number | null {
  const cores = numberIn(quantity)
  return cores === null ? null : Math.round(cores * 1e9) / 1e6
}

/** Parses a byte or count quantity, rounding up. Null if invalid. */
export function wholeUnits(quantity: unknown): number | null {
  const units = numberIn(quantity)
  return units === null ? null : Math.ceil(units)
}

function numberIn(quantity: unknown): number | null {
  if (typeof quantity === 'number') return quantity
  return typeof quantity === 'string' ? quantityNumber(quantity) : null
}

/** CPU in millicores and memory in bytes. Null means unset. */
export interface Pair {
  readonly cpu: number | null
  readonly memory: number | null
}

export const noPair: Pair = { cpu: null, memory: null }

export function pairOf(amounts: Amounts): Pair {
  const cpu = amounts.get('cpu')
  const memory = amounts.get('memory')
  return {
    cpu: cpu === undefined ? null : milliValue(cpu),
    memory: memory === undefined ? null : Math.ceil(milliValue(memory) / 1000),
  }
}

/** Returns null only if both values are null. */
export function plus(a: number | null, b: number | null): number | null {
  if (a === null) return b
  return b === null ? a : a + b
}

export function added(a: Pair, b: Pair): Pair {
  return { cpu: plus(a.cpu, b.cpu), memory: plus(a.memory, b.memory) }
}
