/** Parses and prints quantities such as `1.5Gi` and `100m`, like `k8s.io/apimachinery/pkg/api/resource`. */

export type QuantityFormat = 'decimalExponent' | 'binarySI' | 'decimalSI'

export interface Quantity {
  /** The value is `unscaled` × 10^`exponent`. */
  readonly unscaled: bigint
  readonly exponent: number
  /** True if Go uses arbitrary precision for the value. Such a value never converts to an integer. */
  readonly isBig: boolean
  readonly format: QuantityFormat
  /** The original text, if it is already canonical. */
  readonly text?: string
}

const documentedPattern = '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'
/** Go's parser accepts slightly more than the pattern in its error message. */
const quantityPattern = /^([+-]?)(0*)([0-9]*)(?:\.([0-9]*))?([eEinumkKMGTP]*[-+]?[0-9]*)$/

const decimalSuffixes: ReadonlyMap<string, number> = new Map([
  ['n', -9],
  ['u', -6],
  ['m', -3],
  ['', 0],
  ['k', 3],
  ['M', 6],
  ['G', 9],
  ['T', 12],
  ['P', 15],
  ['E', 18],
])
const binarySuffixes: ReadonlyMap<string, number> = new Map([
  ['Ki', 10],
  ['Mi', 20],
  ['Gi', 30],
  ['Ti', 40],
  ['Pi', 50],
  ['Ei', 60],
])

interface Suffix {
  readonly format: QuantityFormat
  /** A power of ten, or of two for `binarySI`. */
  readonly power: number
}

function readSuffix(suffix: string): Suffix | null {
  const decimal = decimalSuffixes.get(suffix)
  if (decimal !== undefined) return { format: 'decimalSI', power: decimal }
  const binary = binarySuffixes.get(suffix)
  if (binary !== undefined) return { format: 'binarySI', power: binary }
  if (!/^[eE][+-]?[0-9]+$/.test(suffix)) return null
  const power = BigInt(suffix.slice(1).replace('+', ''))
  if (BigInt.asIntN(64, power) !== power) return null
  return { format: 'decimalExponent', power: Number(BigInt.asIntN(32, power)) }
}

const isInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value
const maxInt64 = 2n ** 63n - 1n
/** Arbitrary-precision values are rounded up to nano units. */
const nanoExponent = -9

/** Returns Go's error message if the text is invalid. */
export function parseExactQuantity(text: string): Quantity | string {
  const match = text === '' ? null : quantityPattern.exec(text)
  if (match === null) return `quantities must match the regular expression '${documentedPattern}'`
  const [, sign = '', zeros = '', digits = '', fraction = '', suffixText = ''] = match
  const suffix = readSuffix(suffixText)
  if (suffix === null) return "unable to parse quantity's suffix"
  const integer = digits === '' ? '0' : digits
  const isNegative = sign === '-'
  return (
    parseInt64Quantity(text, integer, fraction, isNegative, suffix) ??
    parseBigQuantity(zeros + digits, fraction, isNegative, suffix)
  )
}

/** The int64 fast path. Returns null if the value might not fit. */
function parseInt64Quantity(
  text: string,
  integer: string,
  fraction: string,
  isNegative: boolean,
  { format, power }: Suffix,
): Quantity | null {
  const isBinary = format === 'binarySI'
  if (isBinary && fraction !== '') return null
  const spareDigits = isBinary
    ? 15 - integer.length - Math.trunc((power * 3) / 10) - 1
    : 18 - integer.length - fraction.length
  const exponent = isBinary ? 0 : power - fraction.length
  if (spareDigits < 0 || exponent < nanoExponent) return null
  const digits = integer + fraction
  const value = BigInt(digits)
  const scaled = isBinary ? value << BigInt(power) : value
  if (!isInt64(scaled)) return null
  const isCanonical = isBinary
    ? (value & 7n) !== 0n
    : exponent % 3 === 0 && !digits.endsWith('000') && !digits.startsWith('0')
  const unscaled = isNegative ? -scaled : scaled
  return { unscaled, exponent, isBig: false, format, ...(isCanonical || text === '0' ? { text } : {}) }
}

function parseBigQuantity(
  integer: string,
  fraction: string,
  isNegative: boolean,
  { format, power }: Suffix,
): Quantity | string {
  if (integer + fraction === '') return 'unable to parse numeric part of quantity'
  const isBinary = format === 'binarySI'
  const number = BigInt(integer + fraction)
  const unrounded = isBinary ? number << BigInt(power) : number
  const exact = { unscaled: unrounded, exponent: (isBinary ? 0 : power) - fraction.length }
  const rounded = unrounded === 0n ? exact : roundUp(exact, nanoExponent)
  const isOverflow = isBinary && compareQuantities(rounded, { unscaled: maxInt64, exponent: 0 }) > 0
  const { unscaled, exponent } = isOverflow ? { unscaled: maxInt64, exponent: 0 } : rounded
  const isBelowOne =
    unscaled > 0n && compareQuantities({ unscaled, exponent }, { unscaled: 1n, exponent: 0 }) < 0
  return {
    unscaled: isNegative ? -unscaled : unscaled,
    exponent,
    isBig: true,
    format: isBinary && isBelowOne ? 'decimalSI' : format,
  }
}

interface Decimal {
  readonly unscaled: bigint
  readonly exponent: number
}

/** Limits digit expansion, so that extreme exponents do not exhaust memory. */
const maxDigits = 5000

/** Rescales to the `target` exponent, rounding away from zero. */
function roundUp({ unscaled, exponent }: Decimal, target: number): Decimal {
  if (exponent >= target)
    return exponent - target > maxDigits
      ? { unscaled, exponent }
      : { unscaled: unscaled * 10n ** BigInt(exponent - target), exponent: target }
  if (target - exponent > maxDigits) return { unscaled: unscaled === 0n ? 0n : 1n, exponent: target }
  const divisor = 10n ** BigInt(target - exponent)
  const remainder = unscaled % divisor
  const step = remainder === 0n ? 0n : unscaled < 0n ? -1n : 1n
  return { unscaled: unscaled / divisor + step, exponent: target }
}

/** Rounds away from zero to a multiple of 10^`target`. */
export function roundQuantityUp({ unscaled, exponent, isBig, format }: Quantity, target: number): Quantity {
  return { ...roundUp({ unscaled, exponent }, target), isBig, format }
}

const signOf = (value: bigint): number => (value > 0n ? 1 : value < 0n ? -1 : 0)

/** The number of digits before the decimal point, for a nonzero value. */
function magnitude({ unscaled, exponent }: Decimal): number {
  return (unscaled < 0n ? -unscaled : unscaled).toString().length + exponent
}

export function compareQuantities(a: Decimal, b: Decimal): number {
  const [sign, otherSign] = [signOf(a.unscaled), signOf(b.unscaled)]
  if (sign !== otherSign || sign === 0) return Math.sign(sign - otherSign)
  const [size, otherSize] = [magnitude(a), magnitude(b)]
  if (size !== otherSize) return size > otherSize ? sign : -sign
  const minExponent = Math.min(a.exponent, b.exponent)
  const rescale = ({ unscaled, exponent }: Decimal): bigint =>
    unscaled * 10n ** BigInt(exponent - minExponent)
  return signOf(rescale(a) - rescale(b))
}

/** Returns null for fractional, out-of-range and arbitrary-precision values. */
export function asInt64({ unscaled, exponent, isBig }: Quantity): bigint | null {
  if (isBig || exponent < 0) return null
  if (unscaled === 0n) return 0n
  if (exponent > 18) return null
  const value = unscaled * 10n ** BigInt(exponent)
  return isInt64(value) ? value : null
}

export function asFloat({ unscaled, exponent }: Quantity): number {
  const base = Number(unscaled)
  if (exponent === 0) return base
  return base * (exponent < -323 ? 0 : exponent > 308 ? Number.POSITIVE_INFINITY : Number(`1e${exponent}`))
}

/** The sum has the format of `a`, unless `a` is zero. A string result is an error message. */
export function addQuantities(a: Quantity, b: Quantity): Quantity | string {
  const format = a.unscaled === 0n ? b.format : a.format
  if (!a.isBig && !b.isBig) {
    const sum = addInt64(a, b)
    if (sum !== null) return { ...sum, isBig: false, format }
  }
  const minExponent = Math.min(a.exponent, b.exponent)
  if (Math.max(a.exponent, b.exponent) - minExponent > maxDigits) return 'quantities are too far apart'
  const unscaled = roundUp(a, minExponent).unscaled + roundUp(b, minExponent).unscaled
  return { unscaled, exponent: minExponent, isBig: true, format }
}

/** Returns null on overflow. */
function addInt64(a: Decimal, b: Decimal): Decimal | null {
  if (b.unscaled === 0n) return { unscaled: a.unscaled, exponent: a.exponent }
  if (a.unscaled === 0n) return { unscaled: b.unscaled, exponent: b.exponent }
  const minExponent = Math.min(a.exponent, b.exponent)
  if (Math.max(a.exponent, b.exponent) - minExponent > 19) return null
  const parts = [a, b].map(part => roundUp(part, minExponent).unscaled)
  const unscaled = parts.reduce((sum, part) => sum + part, 0n)
  return [...parts, unscaled].every(isInt64) ? { unscaled, exponent: minExponent } : null
}

export const negateQuantity = (quantity: Quantity): Quantity => ({
  unscaled: -quantity.unscaled,
  exponent: quantity.exponent,
  isBig: quantity.isBig,
  format: quantity.format,
})

export const integerQuantity = (value: bigint): Quantity => ({
  unscaled: value,
  exponent: 0,
  isBig: false,
  format: 'decimalExponent',
})

/** Formats in canonical form, with the largest suffix that needs no fraction. */
export function formatQuantity(quantity: Quantity): string {
  if (quantity.text !== undefined) return quantity.text
  if (quantity.unscaled === 0n) return '0'
  return (quantity.format === 'binarySI' ? printBinary(quantity) : null) ?? printDecimal(quantity)
}

function printDecimal(quantity: Quantity): string {
  let { mantissa, count } = removeFactors(quantity.unscaled, 10n)
  let exponent = quantity.exponent + count
  while (exponent % 3 !== 0) {
    mantissa *= 10n
    exponent -= 1
  }
  if (quantity.format === 'decimalExponent') return exponent === 0 ? `${mantissa}` : `${mantissa}e${exponent}`
  const suffix = [...decimalSuffixes].find(([, power]) => power === exponent)?.[0] ?? ''
  return `${mantissa}${suffix}`
}

/** Returns null for fractions and values below 1024, which are printed in decimal. */
function printBinary(quantity: Quantity): string | null {
  const limit = { unscaled: 1024n, exponent: 0 }
  const isSmall =
    compareQuantities(quantity, { unscaled: -1024n, exponent: 0 }) > 0 &&
    compareQuantities(quantity, limit) < 0
  const integer = roundUp(quantity, 0)
  if (isSmall || integer.exponent !== 0 || compareQuantities(integer, quantity) !== 0) return null
  const { mantissa, count } = removeFactors(integer.unscaled, 1024n)
  const suffix = [...binarySuffixes].find(([, power]) => power === count * 10)?.[0] ?? ''
  return `${mantissa}${suffix}`
}

function removeFactors(value: bigint, factor: bigint): { mantissa: bigint; count: number } {
  let [mantissa, count] = [value, 0]
  while (mantissa !== 0n && mantissa % factor === 0n) {
    mantissa /= factor
    count += 1
  }
  return { mantissa, count }
}
