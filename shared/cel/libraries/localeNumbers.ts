/** Formats doubles like `golang.org/x/text` in en_US, rounding half to even. */

/** Limits the precision and the padded width. */
const maxDigits = 1000

/** Formats with thousands separators, such as `1,234.500000`. */
export function formatGroupedFixed(value: number, digits: number): string {
  const nonFinite = formatNonFinite(value)
  if (nonFinite !== null) return nonFinite
  const [integerPart = '', fraction] = formatFixed(Math.abs(value), digits).split('.')
  const grouped = integerPart.replace(/\B(?=(?:\d{3})+$)/g, ',')
  return (value < 0 ? '-' : '') + (fraction === undefined ? grouped : `${grouped}.${fraction}`)
}

/** Formats a finite number like Go's `%f`, such as `1234.500000`. */
export function formatFixed(value: number, digits: number): string {
  const precision = Math.min(digits, maxDigits)
  const text = scaleAndRound(Math.abs(value), precision)
    .toString()
    .padStart(precision + 1, '0')
  const point = text.length - precision
  const fraction = precision === 0 ? '' : `.${text.slice(point)}`
  return (value < 0 || Object.is(value, -0) ? '-' : '') + text.slice(0, point) + fraction
}

const scientificPrecision = 6
const superscripts = '⁰¹²³⁴⁵⁶⁷⁸⁹'

/**
 * Formats as `1.234500×10⁰³`.
 * @param width The requested precision, which the API server treats as a minimum width.
 */
export function formatScientific(value: number, width: number): string {
  return (formatNonFinite(value) ?? toScientific(value)).padStart(Math.min(width, maxDigits))
}

function toScientific(value: number): string {
  const magnitude = Math.abs(value)
  const rawExponent = magnitude === 0 ? 0 : Number(magnitude.toExponential(20).split('e')[1])
  const digits = scaleAndRound(magnitude, scientificPrecision - rawExponent).toString()
  const exponent = digits.length > scientificPrecision + 1 ? rawExponent + 1 : rawExponent
  const padded = digits.padEnd(scientificPrecision + 1, '0')
  const superscript = [...String(Math.abs(exponent)).padStart(2, '0')]
    .map(digit => superscripts.charAt(Number(digit)))
    .join('')
  const mantissa = `${padded.charAt(0)}.${padded.slice(1, scientificPrecision + 1)}`
  return `${value < 0 ? '-' : ''}${mantissa}×10${exponent < 0 ? '⁻' : ''}${superscript}`
}

function formatNonFinite(value: number): string | null {
  if (Number.isNaN(value)) return 'NaN'
  if (Number.isFinite(value)) return null
  return value < 0 ? '-∞' : '∞'
}

/** Rounds `value` × 10^`digits` to an integer with exact arithmetic. */
function scaleAndRound(value: number, digits: number): bigint {
  const { mantissa, power } = decompose(value)
  const decimalScale = 10n ** BigInt(Math.abs(digits))
  const binaryFactor = power > 0 ? 2n ** BigInt(power) : 1n
  const binaryDivisor = power < 0 ? 2n ** BigInt(-power) : 1n
  const numerator = mantissa * binaryFactor * (digits > 0 ? decimalScale : 1n)
  const divisor = binaryDivisor * (digits < 0 ? decimalScale : 1n)
  const quotient = numerator / divisor
  const doubledRemainder = (numerator % divisor) * 2n
  const shouldRoundUp = doubledRemainder > divisor || (doubledRemainder === divisor && quotient % 2n === 1n)
  return shouldRoundUp ? quotient + 1n : quotient
}

/** Splits a finite, non-negative double into `mantissa` × 2^`power`. */
function decompose(value: number): { readonly mantissa: bigint; readonly power: number } {
  const view = new DataView(new ArrayBuffer(8))
  view.setFloat64(0, value)
  const bits = view.getBigUint64(0)
  const exponent = Number((bits >> 52n) & 0x7ffn)
  const fraction = bits & 0xfffffffffffffn
  return exponent === 0
    ? { mantissa: fraction, power: -1074 }
    : { mantissa: fraction | (1n << 52n), power: exponent - 1075 }
}
