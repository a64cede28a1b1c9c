import { quantityToNumber } from '#shared/kube/index.ts'
import { milliValue, type ResourceList } from '#shared/quantity/resourceList.ts'

/** Parses a quantity such as `250m` or `12345678n`, with nanocore precision. Null if invalid. */
export function parseMillicores(quantity: unknown): number | null {
  const cores = toNumber(quantity)
  return cores === null ? null : Math.round(cores * 1e9) / 1e6
}

/** Parses a byte or count quantity, rounding up. Null if invalid. */
export function parseWholeUnits(quantity: unknown): number | null {
  const units = toNumber(quantity)
  return units === null ? null : Math.ceil(units)
}

function toNumber(quantity: unknown): number | null {
  if (typeof quantity === 'number') return quantity
  return typeof quantity === 'string' ? quantityToNumber(quantity) : null
}

/** CPU in millicores and memory in bytes. Null means unset. */
export interface CpuMemory {
  readonly cpu: number | null
  readonly memory: number | null
}

export const unsetCpuMemory: CpuMemory = { cpu: null, memory: null }

export function toCpuMemory(quantities: ResourceList): CpuMemory {
  const cpu = quantities.get('cpu')
  const memory = quantities.get('memory')
  return {
    cpu: cpu === undefined ? null : milliValue(cpu),
    memory: memory === undefined ? null : Math.ceil(milliValue(memory) / 1000),
  }
}

/** Returns null only if both values are null. */
function addNullable(a: number | null, b: number | null): number | null {
  if (a === null) return b
  return b === null ? a : a + b
}

export function addCpuMemory(a: CpuMemory, b: CpuMemory): CpuMemory {
  return { cpu: addNullable(a.cpu, b.cpu), memory: addNullable(a.memory, b.memory) }
}
