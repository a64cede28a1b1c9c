/** CPU is measured in millicores and memory in bytes. */
export type Unit = 'cpu' | 'memory'

const powers = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const

/** Formats a quantity like kubectl: `12m`, `1.25`, `345Mi`, `1.2Gi`. Millicores are rounded up. */
export function amountText(unit: Unit, value: number): string {
  return unit === 'cpu' ? cpuText(value) : memoryText(value)
}

function cpuText(milli: number): string {
  // The epsilon keeps floating-point error in a sum from rounding up.
  if (milli < 1000) return milli === 0 ? '0' : `${Math.ceil(milli - 1e-6)}m`
  return threeDigits(milli / 1000)
}

function memoryText(bytes: number): string {
  let value = bytes
  let power = 0
  while (value >= 1024 && power < powers.length - 1) {
    value /= 1024
    power++
  }
  return `${power < 3 ? Math.round(value) : threeDigits(value)}${powers[power]}`
}

function threeDigits(value: number): string {
  const digits = value < 10 ? 2 : value < 100 ? 1 : 0
  return String(Number(value.toFixed(digits)))
}

/** Like `formatUsage`, but adds a unit to whole cores: `1.25 cores`. */
export function amountWords(unit: Unit, value: number): string {
  const text = amountText(unit, value)
  if (unit === 'memory' || text.endsWith('m')) return text
  return `${text} ${text === '1' ? 'core' : 'cores'}`
}

/** Formats a ratio as a whole percentage. */
export function shareText(value: number, of: number): string {
  if (of <= 0) return ''
  const percent = (value / of) * 100
  return percent > 0 && percent < 1 ? '<1%' : `${Math.round(percent)}%`
}
