import type { ScalarNode } from './tree.ts'

/**
 * Resolves plain scalars like kubectl and the API server (`resolve.go` in go.yaml.in/yaml/v2): YAML 1.1
 * without sexagesimal numbers, and with timestamps left as strings.
 */
const words: ReadonlyMap<string, boolean | null> = new Map([
  ...entriesOf(true, 'y Y yes Yes YES true True TRUE on On ON'),
  ...entriesOf(false, 'n N no No NO false False FALSE off Off OFF'),
  ...entriesOf(null, '~ null Null NULL'),
])

const infinities: ReadonlyMap<string, number> = new Map([
  ...entriesOf(Number.NaN, '.nan .NaN .NAN'),
  ...entriesOf(Number.POSITIVE_INFINITY, '.inf .Inf .INF +.inf +.Inf +.INF'),
  ...entriesOf(Number.NEGATIVE_INFINITY, '-.inf -.Inf -.INF'),
])

function entriesOf<Value>(value: Value, texts: string): (readonly [string, Value])[] {
  return texts.split(' ').map(text => [text, value] as const)
}

const float = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const integer = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))$/
const smallest = -(2n ** 63n)
const largest = 2n ** 64n - 1n

/** Returns the scalar's JSON value. Integers beyond 2^53 become bigints. */
export function plainScalar(text: string): string | number | bigint | boolean | null {
  if (text === '') return null
  const first = text.charCodeAt(0)
  const isDigit = first >= 0x30 && first <= 0x39
  if (isDigit || first === 0x2b || first === 0x2d || first === 0x2e) return numberOr(text)
  if (text.length > 5) return text
  const word = words.get(text)
  return word === undefined ? text : word
}

function numberOr(text: string): string | number | bigint {
  const special = infinities.get(text)
  if (special !== undefined) return special
  const digits = text.includes('_') ? text.replaceAll('_', '') : text
  // After a leading dot, an underscore is allowed only between digits.
  if (text.startsWith('.') && /(?<!\d)_|_(?!\d)/.test(text)) return text
  const whole = wholeNumber(digits)
  if (whole !== null) return whole
  return float.test(digits) ? finiteOr(digits, text) : text
}

function finiteOr(digits: string, text: string): string | number {
  const value = Number(digits)
  return Number.isFinite(value) ? value : text
}

/** Parses an int64 or uint64. Returns null for anything else. */
function wholeNumber(digits: string): number | bigint | null {
  const match = integer.exec(digits.replace(/^0b([-+])/, '$10b'))
  if (match === null) return null
  const [, sign = '', hexadecimal, binary, octal, decimal = ''] = match
  if (decimal !== '' && decimal.length < 16) return Number(sign === '-' ? `-${decimal}` : decimal) + 0
  if (decimal.length > 20) return null
  const magnitude = BigInt(
    hexadecimal !== undefined
      ? `0x${hexadecimal}`
      : binary !== undefined
        ? `0b${binary}`
        : octal !== undefined
          ? `0o${octal}`
          : decimal,
  )
  // Values in the uint64-only range cannot have a sign.
  if (sign === '-' ? -magnitude < smallest : magnitude > (sign === '+' ? -smallest - 1n : largest))
    return null
  return narrowed(sign === '-' ? -magnitude : magnitude)
}

function narrowed(value: bigint): number | bigint {
  const number = Number(value)
  return Number.isSafeInteger(number) ? number : value
}

/** The JSON field name for a key, or null for a null key. */
export function keyName({ value, text, tag }: ScalarNode): string | null {
  if (typeof value === 'string' || value === null) return value
  const isFloat =
    typeof value === 'number' && (tag?.endsWith(':float') || wholeNumber(text.replaceAll('_', '')) === null)
  return isFloat ? floatKeyName(Math.fround(value)) : String(value)
}

/** kubectl writes a float key with the fewest digits that identify it in 32 bits, in Go's %g format. */
function floatKeyName(value: number): string {
  if (Number.isNaN(value)) return '.nan'
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf'
  if (value === 0) return Object.is(value, -0) ? '-0' : '0'
  let digits = 1
  while (Math.fround(Number(value.toPrecision(digits))) !== value) digits++
  const short = Number(value.toPrecision(digits))
  const isFixed = Math.abs(short) >= 1e-4 && Math.abs(short) < 1e6
  return isFixed ? String(short) : short.toExponential().replace(/(?<=e[-+])\d$/, '0$&')
}

/** Booleans in YAML 1.1 that are strings in YAML 1.2. */
export const norwayWord = /^(?:y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF)$/
/** Has a leading zero but contains an 8 or 9. */
export const brokenOctal = /^[-+]?0[0-7_]*[89][0-9_]*$/
/** Octal in YAML 1.1, but decimal in YAML 1.2. */
export const oldOctal = /^[-+]?0[0_]*[1-7][0-7_]*$/
