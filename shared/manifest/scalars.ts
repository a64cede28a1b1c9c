import type { ScalarNode } from './tree.ts'

/**
 * Resolves plain scalars like kubectl and the API server (`resolve.go` in go.yaml.in/yaml/v2): YAML 1.1
 * without sexagesimal numbers, and with timestamps left as strings.
 */
const keywords: ReadonlyMap<string, boolean | null> = new Map([
  ...toEntries(true, 'y Y yes Yes YES true True TRUE on On ON'),
  ...toEntries(false, 'n N no No NO false False FALSE off Off OFF'),
  ...toEntries(null, '~ null Null NULL'),
])

const specialFloats: ReadonlyMap<string, number> = new Map([
  ...toEntries(Number.NaN, '.nan .NaN .NAN'),
  ...toEntries(Number.POSITIVE_INFINITY, '.inf .Inf .INF +.inf +.Inf +.INF'),
  ...toEntries(Number.NEGATIVE_INFINITY, '-.inf -.Inf -.INF'),
])

function toEntries<Value>(value: Value, spellings: string): (readonly [string, Value])[] {
  return spellings.split(' ').map(text => [text, value] as const)
}

const floatPattern = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
const integerPattern = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))$/
const minInt64 = -(2n ** 63n)
const maxUint64 = 2n ** 64n - 1n

/** Returns the scalar's JSON value. Integers beyond 2^53 become bigints. */
export function resolvePlainScalar(text: string): string | number | bigint | boolean | null {
  if (text === '') return null
  const firstCode = text.charCodeAt(0)
  const isDigit = firstCode >= 0x30 && firstCode <= 0x39
  if (isDigit || firstCode === 0x2b || firstCode === 0x2d || firstCode === 0x2e) return resolveNumber(text)
  if (text.length > 5) return text // No keyword is longer.
  const keyword = keywords.get(text)
  return keyword === undefined ? text : keyword
}

function resolveNumber(text: string): string | number | bigint {
  const special = specialFloats.get(text)
  if (special !== undefined) return special
  const digits = text.includes('_') ? text.replaceAll('_', '') : text
  // After a leading dot, an underscore is allowed only between digits.
  if (text.startsWith('.') && /(?<!\d)_|_(?!\d)/.test(text)) return text
  const intValue = parseInteger(digits)
  if (intValue !== null) return intValue
  return floatPattern.test(digits) ? resolveFloat(digits, text) : text
}

function resolveFloat(digits: string, text: string): string | number {
  const value = Number(digits)
  return Number.isFinite(value) ? value : text
}

/** Parses an int64 or uint64, or returns null. Adding 0 below turns -0 into 0. */
function parseInteger(digits: string): number | bigint | null {
  const match = integerPattern.exec(digits.replace(/^0b([-+])/, '$10b'))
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
  if (sign === '-' ? -magnitude < minInt64 : magnitude > (sign === '+' ? -minInt64 - 1n : maxUint64))
    return null
  return toNumberIfSafe(sign === '-' ? -magnitude : magnitude)
}

function toNumberIfSafe(value: bigint): number | bigint {
  const number = Number(value)
  return Number.isSafeInteger(number) ? number : value
}

/** The JSON field name for a key, or null for a null key. */
export function keyName({ value, text, tag }: ScalarNode): string | null {
  if (typeof value === 'string' || value === null) return value
  const isFloat =
    typeof value === 'number' && (tag?.endsWith(':float') || parseInteger(text.replaceAll('_', '')) === null)
  return isFloat ? floatKeyName(Math.fround(value)) : String(value)
}

/** kubectl writes a float key with the fewest digits that identify it in 32 bits, in Go's %g format. */
function floatKeyName(value: number): string {
  if (Number.isNaN(value)) return '.nan'
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf'
  if (value === 0) return Object.is(value, -0) ? '-0' : '0'
  let digits = 1
  while (Math.fround(Number(value.toPrecision(digits))) !== value) digits++
  const rounded = Number(value.toPrecision(digits))
  const isFixed = Math.abs(rounded) >= 1e-4 && Math.abs(rounded) < 1e6
  return isFixed ? String(rounded) : rounded.toExponential().replace(/(?<=e[-+])\d$/, '0$&')
}

/** Booleans in YAML 1.1 that are strings in YAML 1.2. */
export const yaml11Boolean = /^(?:y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF)$/
/** Has a leading zero but contains an 8 or 9. */
export const invalidOctal = /^[-+]?0[0-7_]*[89][0-9_]*$/
/** Octal in YAML 1.1, but decimal in YAML 1.2. */
export const yaml11Octal = /^[-+]?0[0_]*[1-7][0-7_]*$/
