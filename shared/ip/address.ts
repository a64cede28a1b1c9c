import { quoteGo } from '#shared/text/index.ts'

/** An IP address of 4 or 16 bytes, with an optional IPv6 zone. */
export interface Address {
  readonly bytes: readonly number[]
  readonly zone: string
}

/** Returns the error message of Go's `net/netip` if the text is invalid. */
export function parseAddress(text: string): Address | string {
  const separator = /[.:%]/.exec(text)?.[0]
  if (separator === undefined) return parseError(text, 'unable to parse IP')
  if (separator === '%') return parseError(text, 'missing IPv6 address')
  if (separator === '.') {
    const bytes = parseIpv4(text, text)
    return typeof bytes === 'string' ? bytes : { bytes, zone: '' }
  }
  return parseIpv6(text)
}

function parseError(text: string, message: string, at = ''): string {
  return `ParseAddr(${quoteGo(text)}): ${message}${at === '' ? '' : ` (at ${quoteGo(at)})`}`
}

/** @param input The full address, used in error messages. */
function parseIpv4(part: string, input: string): readonly number[] | string {
  const fields: number[] = []
  let digits = ''
  for (let index = 0; index < part.length; index++) {
    const character = part.charAt(index)
    if (/[0-9]/.test(character)) {
      if (digits === '0') return parseError(input, 'IPv4 field has octet with leading zero')
      digits += character
      if (Number(digits) > 255) return parseError(input, 'IPv4 field has value >255')
    } else if (character === '.') {
      if (index === 0 || index === part.length - 1 || digits === '')
        return parseError(input, 'IPv4 field must have at least one digit', part.slice(index))
      if (fields.length === 3) return parseError(input, 'IPv4 address too long')
      fields.push(Number(digits))
      digits = ''
    } else return parseError(input, 'unexpected character', part.slice(index))
  }
  return fields.length < 3 ? parseError(input, 'IPv4 address too short') : [...fields, Number(digits)]
}

function parseIpv6(text: string): Address | string {
  const percentIndex = text.indexOf('%')
  const zone = percentIndex < 0 ? '' : text.slice(percentIndex + 1)
  if (percentIndex >= 0 && zone === '') return parseError(text, 'zone must be a non-empty string')
  let rest = percentIndex < 0 ? text : text.slice(0, percentIndex)
  const bytes: number[] = []
  /** The byte position of `::`, or -1. */
  let ellipsis = -1
  if (rest.startsWith('::')) {
    ellipsis = 0
    rest = rest.slice(2)
  }
  while (bytes.length < 16 && rest !== '') {
    const group = readGroup(text, rest, bytes.length, ellipsis)
    if (typeof group === 'string') return group
    bytes.push(...group.bytes)
    rest = group.rest
    if (!group.hasEllipsis) continue
    if (ellipsis >= 0) return parseError(text, 'multiple :: in address', `:${rest}`)
    ellipsis = bytes.length
  }
  if (rest !== '') return parseError(text, 'trailing garbage after address', rest)
  if (bytes.length === 16)
    return ellipsis >= 0
      ? parseError(text, 'the :: must expand to at least one field of zeros')
      : { bytes, zone }
  if (ellipsis < 0) return parseError(text, 'address string too short')
  const zeros = Array.from({ length: 16 - bytes.length }, () => 0)
  return { bytes: [...bytes.slice(0, ellipsis), ...zeros, ...bytes.slice(ellipsis)], zone }
}

interface Group {
  readonly bytes: readonly number[]
  readonly rest: string
  /** Whether `::` follows. */
  readonly hasEllipsis: boolean
}

/** Reads one hex group and its trailing colon, or an embedded IPv4 address. */
function readGroup(text: string, rest: string, position: number, ellipsis: number): Group | string {
  const digits = /^[0-9a-fA-F]*/.exec(rest)?.[0] ?? ''
  if (digits.length > 4) return parseError(text, 'each group must have 4 or less digits', rest)
  if (digits === '') return parseError(text, 'each colon-separated field must have at least one digit', rest)
  if (rest.charAt(digits.length) === '.') {
    if (ellipsis < 0 && position !== 12)
      return parseError(text, 'embedded IPv4 address must replace the final 2 fields of the address', rest)
    if (position + 4 > 16)
      return parseError(text, 'too many hex fields to fit an embedded IPv4 at the end of the address', rest)
    const ipv4 = parseIpv4(rest, text)
    return typeof ipv4 === 'string' ? ipv4 : { bytes: ipv4, rest: '', hasEllipsis: false }
  }
  const value = Number.parseInt(digits, 16)
  const bytes = [value >> 8, value & 0xff]
  const remainder = rest.slice(digits.length)
  if (remainder === '') return { bytes, rest: '', hasEllipsis: false }
  if (!remainder.startsWith(':')) return parseError(text, 'unexpected character, want colon', remainder)
  if (remainder.length === 1) return parseError(text, 'colon must be followed by more characters', remainder)
  const hasEllipsis = remainder.startsWith('::')
  return { bytes, rest: remainder.slice(hasEllipsis ? 2 : 1), hasEllipsis }
}

/** The canonical form: lower case, the longest run of zero groups as `::`. */
export function formatIp({ bytes, zone }: Address): string {
  if (bytes.length === 4) return bytes.join('.')
  const groups = Array.from(
    { length: 8 },
    (_, index) => ((bytes[2 * index] ?? 0) << 8) | (bytes[2 * index + 1] ?? 0),
  )
  const { start, length } = findLongestZeroRun(groups)
  const formatGroups = (part: readonly number[]): string => part.map(group => group.toString(16)).join(':')
  const text =
    length < 2
      ? formatGroups(groups)
      : `${formatGroups(groups.slice(0, start))}::${formatGroups(groups.slice(start + length))}`
  return zone === '' ? text : `${text}%${zone}`
}

function findLongestZeroRun(groups: readonly number[]): { readonly start: number; readonly length: number } {
  let best = { start: 0, length: 0 }
  for (let start = 0; start < groups.length; start++) {
    const end = groups.findIndex((group, index) => index >= start && group !== 0)
    const length = (end < 0 ? groups.length : end) - start
    if (length > best.length) best = { start, length }
  }
  return best
}

/** Whether the address is an IPv4-mapped IPv6 address. */
export const isIpv4Mapped = ({ bytes }: Address): boolean =>
  bytes.length === 16 &&
  bytes.slice(0, 10).every(byte => byte === 0) &&
  bytes[10] === 255 &&
  bytes[11] === 255

/** Keeps the first `bits` bits and zeroes the rest. */
export function maskAddress({ bytes }: Address, bits: number): Address {
  const masked = bytes.map((byte, index) => {
    const prefixBits = Math.min(8, Math.max(0, bits - 8 * index))
    return byte & ((0xff << (8 - prefixBits)) & 0xff)
  })
  return { bytes: masked, zone: '' }
}

export const isSameAddress = (a: Address, b: Address): boolean =>
  a.bytes.length === b.bytes.length &&
  a.zone === b.zone &&
  a.bytes.every((byte, index) => byte === b.bytes[index])

export interface Network {
  readonly address: Address
  readonly bits: number
}

/** Returns an error message if the text is not a valid CIDR. */
export function parseNetwork(text: string): Network | string {
  const prefixError = (message: string): string => `netip.ParsePrefix(${quoteGo(text)}): ${message}`
  const slashIndex = text.lastIndexOf('/')
  if (slashIndex < 0) return prefixError("no '/'")
  const address = parseAddress(text.slice(0, slashIndex))
  if (typeof address === 'string') return prefixError(address)
  if (address.zone !== '') return prefixError('IPv6 zones cannot be present in a prefix')
  const bitsText = text.slice(slashIndex + 1)
  // Signs and leading zeros are not allowed.
  if (!/^(?:[0-9]|[1-9][0-9]{0,17})$/.test(bitsText))
    return prefixError(`bad bits after slash: ${quoteGo(bitsText)}`)
  const bits = Number(bitsText)
  return bits > address.bytes.length * 8 ? prefixError('prefix length out of range') : { address, bits }
}
