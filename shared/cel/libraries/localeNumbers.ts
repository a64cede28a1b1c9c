/** Formats doubles like `golang.org/x/text` in en_US, rounding half to even. */

/** Limits the precision and the padded width. */
const mostDigits = 1000

/** `1,234.500000` */
export function fixed(value: number, digits: number): string {
  const special = notFinite(value)
  if (special !== null) return special
  const [whole = '', fraction] = plainFixed(Math.abs(value), digits).split('.')
  const grouped = whole.replace(/\B(?=(?:\d{3})+$)/g, ',')
  return (value < 0 ? '-' : '') + (fraction === undefined ? grouped : `${grouped}.${fraction}`)
}

/** Formats a finite number like Go's `%f`, such as `1234.500000`. */
export function plainFixed(value: number, digits: number): string {
  const kept = Math.min(digits, mostDigits)
  const text = rounded(Math.abs(value), kept)
    .toString()
    .padStart(kept + 1, '0')
  const point = text.length - kept
  const fraction = kept === 0 ? '' : `.${text.slice(point)}`
  return (value < 0 || Object.is(value, -0) ? '-' : '') + text.slice(0, point) + fraction
}

const scientificDigits = 6
const superscripts = '⁰¹²³⁴⁵⁶⁷⁸⁹'

/**
 * Formats as `1.234500×10⁰³`.
 * @param width The requested precision, which the API server treats as a minimum width.
 */
export function scientific(value: number, width: number): string {
  return (notFinite(value) ?? finiteScientific(value)).padStart(Math.min(width, mostDigits))
}

function finiteScientific(value: number): string {
  const size = Math.abs(value)
  const estimated = size === 0 ? 0 : Number(size.toExponential(20).split('e')[1])
  const digits = rounded(size, scientificDigits - estimated).toString()
  const exponent = digits.length > scientificDigits + 1 ? estimated + 1 : estimated
  const shown = digits.padEnd(scientificDigits + 1, '0')
  const raised = [...String(Math.abs(exponent)).padStart(2, '0')]
    .map(digit => superscripts.charAt(Number(digit)))
    .join('')
  const mantissa = `${shown.charAt(0)}.${shown.slice(1, scientificDigits + 1)}`
  return `${value < 0 ? '-' : ''}${mantissa}×10${exponent < 0 ? '⁻' : ''}${raised}`
}

function notFinite(value: number): string | null {
  if (Number.isNaN(value)) return 'NaN'
  if (Number.isFinite(value)) return null
  return value < 0 ? '-∞' : '∞'
}

/** Rounds `value` × 10^`digits` to an integer with exact arithmetic. */
function rounded(value: number, digits: number): bigint {
  const { mantissa, power } = binary(value)
  const shift = 10n ** BigInt(Math.abs(digits))
  const [up, down] = [power > 0 ? 2n ** BigInt(power) : 1n, power < 0 ? 2n ** BigInt(-power) : 1n]
  const numerator = mantissa * up * (digits > 0 ? shift : 1n)
  const divisor = down * (digits < 0 ? shift : 1n)
  const whole = numerator / divisor
  const twice = (numerator % divisor) * 2n
  const isUp = twice > divisor || (twice === divisor && whole % 2n === 1n)
  return isUp ? whole + 1n : whole
}

/** Splits a finite, non-negative double into `mantissa` × 2^`power`. */
function binary(value: number): { readonly mantissa: bigint; readonly power: number } {
  const view = new DataView(new ArrayBuffer(8))
  view.setFloat64(0, value)
  const bits = view.getBigUint64(0)
  const exponent = Number((bits >> 52n) & 0x7ffn)
  const fraction = bits & 0xfffffffffffffn
  return exponent === 0
    ? { mantissa: fraction, power: -1074 }
    : { mantissa: fraction | (1n << 52n), power: exponent - 1075 }
}
