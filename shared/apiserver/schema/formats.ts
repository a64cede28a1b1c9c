import { durationUnits } from '#shared/cel/kubernetes/index.ts'
import {
  byteLength,
  dnsLabelErrors,
  dnsSubdomainErrors,
  isBase64,
  isDate,
  isDateTime,
} from '#shared/kube/index.ts'
import { matchesPattern } from '#shared/manifest/patterns.ts'
import { isCidr, isHardwareAddress, isIpAddress } from './addresses.ts'

/** Keyed by format name without dashes. Source: kube-openapi, `strfmt`. */
const stringFormats: ReadonlyMap<string, (text: string) => boolean> = new Map([
  ['bsonobjectid', text => /^[0-9a-fA-F]{24}$/.test(text)],
  ['uri', isRequestUri],
  ['email', isEmail],
  ['hostname', isHostname],
  ['ipv4', text => isIpAddress(text, /* allowLeadingZeros */ true) && text.includes('.')],
  ['ipv6', text => isIpAddress(text, false) && text.includes(':')],
  ['cidr', isCidr],
  ['mac', isHardwareAddress],
  ['uuid', text => isUuid(text, '[0-9a-f]', '[0-9a-f]')],
  ['uuid3', text => isUuid(text, '3', '[0-9a-f]')],
  ['uuid4', text => isUuid(text, '4', '[89ab]')],
  ['uuid5', text => isUuid(text, '5', '[89ab]')],
  ['isbn', text => isIsbn10(text) || isIsbn13(text)],
  ['isbn10', isIsbn10],
  ['isbn13', isIsbn13],
  ['creditcard', isCreditCard],
  ['ssn', text => /^\d{3}[- ]?\d{2}[- ]?\d{4}$/.test(text)],
  ['hexcolor', text => /^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/.test(text)],
  ['rgbcolor', isRgbColor],
  ['byte', isBase64],
  ['password', () => true],
  ['date', isDate],
  ['duration', isDuration],
  ['datetime', isDateTime],
  ['k8sshortname', text => dnsLabelErrors(text).length === 0],
  ['k8slongname', text => dnsSubdomainErrors(text).length === 0],
])

/** The Kubernetes-specific formats were added in 1.34 and take effect in 1.35. */
const kubernetesFormats: ReadonlySet<string> = new Set(['k8sshortname', 'k8slongname'])
const kubernetesFormatsSince = 35

const stripDashes = (format: string): string => format.replaceAll('-', '')

/** Returns an empty string if the format is unset or the API server ignores it for these types. */
export function getEffectiveFormat(types: readonly string[], format: unknown, minor: number): string {
  if (typeof format !== 'string') return ''
  const type = types.length === 1 ? types[0] : ''
  if (type === 'integer') return format === 'int32' || format === 'int64' ? format : ''
  if (type === 'number') return format === 'float' || format === 'double' ? format : ''
  if (type !== '' && type !== 'string') return ''
  const name = stripDashes(format)
  return stringFormats.has(name) && (!kubernetesFormats.has(name) || minor >= kubernetesFormatsSince)
    ? format
    : ''
}

/** Returns null if `format` is not a string format. */
export function matchesFormat(format: string, text: string): boolean | null {
  return stringFormats.get(stripDashes(format))?.(text) ?? null
}

function isUuid(text: string, version: string, variant: string): boolean {
  const pattern = `^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{3}-?${variant}[0-9a-f]{3}-?[0-9a-f]{12}$`
  return new RegExp(pattern, 'i').test(text)
}

const hostnamePattern =
  '^([a-zA-Z0-9\\p{S}\\p{L}]((-?[a-zA-Z0-9\\p{S}\\p{L}]{0,62})?)|([a-zA-Z0-9\\p{S}\\p{L}](([a-zA-Z0-9-\\p{S}\\p{L}]{0,61}[a-zA-Z0-9\\p{S}\\p{L}])?)(\\.)){1,}([a-zA-Z\\p{L}]){2,63})$'

function isHostname(text: string): boolean {
  return (
    matchesPattern(hostnamePattern, text) &&
    byteLength(text) <= 255 &&
    text.split('.').every(part => byteLength(part) <= 63)
  )
}

/** Accepts an optional display name. Quoted strings and comments are not supported. */
function isEmail(text: string): boolean {
  const address = /^[^<>]*<([^<>]+)>\s*$/.exec(text)?.[1] ?? text.trim()
  const atom = '[^\\s()<>\\[\\]:;@\\\\,."\\x00-\\x1f]+'
  return new RegExp(`^${atom}(\\.${atom})*@${atom}(\\.${atom})*$`, 'u').test(address)
}

/** Accepts an absolute URI or path, like Go's `url.ParseRequestURI`. */
function isRequestUri(text: string): boolean {
  if (/[\x00-\x1f\x7f]/.test(text)) return false
  if (text === '*') return true
  const [, scheme, rest = text] = /^([a-zA-Z][a-zA-Z0-9+.-]*):(.*)$/.exec(text) ?? []
  if (text.startsWith(':')) return false
  if (!rest.startsWith('/')) return scheme !== undefined
  const [beforeQuery = ''] = rest.split('?')
  const hasAuthority =
    beforeQuery.startsWith('//') && (scheme !== undefined || !beforeQuery.startsWith('///'))
  const [, host = '', path = beforeQuery] = hasAuthority ? (/^\/\/([^/]*)(.*)$/.exec(beforeQuery) ?? []) : []
  if (/%(?![0-9a-fA-F]{2})/.test(path)) return false
  const hostAndPort = host.slice(host.lastIndexOf('@') + 1)
  return /^(\[[0-9a-fA-F:.]+(%25[^\]]*)?\]|[^\s<>"`{}|\\^[\]:]*)(:\d*)?$/.test(hostAndPort)
}

const digitsOf = (text: string): number[] => [...text].map(Number)

function isIsbn10(text: string): boolean {
  const normalized = text.replace(/[\s-]+/g, '')
  if (!/^(?:[0-9]{9}X|[0-9]{10})$/.test(normalized)) return false
  const sum = digitsOf(normalized.slice(0, 9)).reduce((total, digit, index) => total + (index + 1) * digit, 0)
  const checkDigit = normalized.endsWith('X') ? 10 : Number(normalized[9])
  return (sum + 10 * checkDigit) % 11 === 0
}

function isIsbn13(text: string): boolean {
  const normalized = text.replace(/[\s-]+/g, '')
  if (!/^[0-9]{13}$/.test(normalized)) return false
  const sum = digitsOf(normalized.slice(0, 12)).reduce(
    (total, digit, index) => total + (index % 2 === 0 ? 1 : 3) * digit,
    0,
  )
  return Number(normalized[12]) === (10 - (sum % 10)) % 10
}

function isCreditCard(text: string): boolean {
  const digits = text.replace(/[^0-9]+/g, '')
  const cardPattern =
    /^(?:4[0-9]{12}(?:[0-9]{3})?|5[1-5][0-9]{14}|6(?:011|5[0-9][0-9])[0-9]{12}|3[47][0-9]{13}|3(?:0[0-5]|[68][0-9])[0-9]{11}|(?:2131|1800|35\d{3})\d{11})$/
  if (!cardPattern.test(digits)) return false
  const sum = digitsOf(digits)
    .reverse()
    .reduce((total, digit, index) => {
      const doubled = index % 2 === 1 ? digit * 2 : digit
      return total + (doubled >= 10 ? (doubled % 10) + 1 : doubled)
    }, 0)
  return sum % 10 === 0
}

function isRgbColor(text: string): boolean {
  const part = '(0|[1-9]\\d?|1\\d\\d?|2[0-4]\\d|25[0-5])'
  return new RegExp(`^rgb\\(\\s*${part}\\s*,\\s*${part}\\s*,\\s*${part}\\s*\\)$`).test(text)
}

/** Accepts a Go duration or text such as `2 days`. A unit's longest name matches as a prefix. */
function isDuration(text: string): boolean {
  if (/^[+-]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/.test(text)) return true
  const components = [...text.matchAll(/(?<!\d)(\d+)\s*([A-Za-zµ]+)/g)]
  if (components.some(([, number = '']) => number.length > 19 || BigInt(number) >= 2n ** 63n)) return false
  return components.some(([, , word = '']) => {
    const unit = word.toLowerCase()
    return durationUnits.some(([, names]) => names.includes(unit) || unit.startsWith(names.at(-1) ?? ''))
  })
}
