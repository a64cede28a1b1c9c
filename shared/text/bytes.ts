const numberFormat = new Intl.NumberFormat('en', { maximumFractionDigits: 1 })
const units = ['B', 'kB', 'MB', 'GB', 'TB'] as const

/** Formats a size in SI units: `812 B`, `4.1 kB`, `12.5 MB`. */
export function formatBytes(bytes: number): string {
  let value = bytes
  let unit = 0
  // Values that would round to 1,000 use the next unit.
  while (value >= 999.95 && unit < units.length - 1) {
    value /= 1000
    unit++
  }
  return `${numberFormat.format(value)} ${units[unit]}`
}
