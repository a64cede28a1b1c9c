/** CPU is measured in millicores and memory in bytes. */
export type ComputeResource = 'cpu' | 'memory'

const binarySuffixes = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const

/** Formats a quantity like kubectl: `12m`, `1.25`, `345Mi`, `1.2Gi`. Millicores are rounded up. */
export function formatUsage(unit: ComputeResource, value: number): string {
  return unit === 'cpu' ? formatCpu(value) : formatMemory(value)
}

function formatCpu(millicores: number): string {
  // The epsilon keeps floating-point error in a sum from rounding up.
  if (millicores < 1000) return millicores === 0 ? '0' : `${Math.ceil(millicores - 1e-6)}m`
  return toThreeDigits(millicores / 1000)
}

function formatMemory(bytes: number): string {
  let value = bytes
  let power = 0
  while (value >= 1024 && power < binarySuffixes.length - 1) {
    value /= 1024
    power++
  }
  return `${power < 3 ? Math.round(value) : toThreeDigits(value)}${binarySuffixes[power]}`
}

function toThreeDigits(value: number): string {
  const decimals = value < 10 ? 2 : value < 100 ? 1 : 0
  return String(Number(value.toFixed(decimals)))
}

/** Like `formatUsage`, but adds a unit to values in cores: `1.25 cores`. */
export function formatUsageWithUnit(unit: ComputeResource, value: number): string {
  const text = formatUsage(unit, value)
  if (unit === 'memory' || text.endsWith('m')) return text
  return `${text} ${text === '1' ? 'core' : 'cores'}`
}

/** Formats a ratio as a whole percentage. */
export function formatShare(value: number, total: number): string {
  if (total <= 0) return ''
  const percent = (value / total) * 100
  return percent > 0 && percent < 1 ? '<1%' : `${Math.round(percent)}%`
}
