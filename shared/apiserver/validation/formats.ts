import { isCidr, isIpAddress } from '#shared/apiserver/schema/addresses.ts'
import { validateAnnotations, validateLabels } from '#shared/apiserver/schema/metadata.ts'
import { parseAddress } from '#shared/ip/address.ts'
import {
  configKeyErrors,
  dns1035Message,
  dnsLabelErrors,
  dnsSubdomainErrors,
  labelValueErrors,
  pathSegmentErrors,
  qualifiedNameErrors,
  withCharacterUnit,
} from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import {
  between,
  type Check,
  compareAsQuantity,
  each,
  invalidIf,
  nonNegative,
  oneOf,
  type Result,
  type Rule,
  sinceVersion,
  when,
  withAssumption,
  withDefault,
} from './rules.ts'

/** Creates a check from a function that returns a string's error messages. */
export const stringFormat =
  (getErrors: (text: string) => readonly (string | false)[]): Check =>
  field =>
    getErrors(field.text).map(message => message !== false && field.invalid(message))

export const matching = (pattern: RegExp, detail: string): Check =>
  invalidIf(field => !pattern.test(field.text), detail)

export const dnsLabel: Check = stringFormat(text => withCharacterUnit(dnsLabelErrors(text)))
export const dnsSubdomain: Check = stringFormat(text => withCharacterUnit(dnsSubdomainErrors(text)))
export const qualifiedName: Check = stringFormat(qualifiedNameErrors)
export const labelValue: Check = stringFormat(labelValueErrors)
export const pathSegment: Check = stringFormat(pathSegmentErrors)
export const configKey: Check = stringFormat(configKeyErrors)

export const labels: Check = field => [...validateLabels(field.value, field.path)]
export const annotations: Check = field => [...validateAnnotations(field.value, field.path)]

export const singleLine = invalidIf(({ text }) => /[\n\r]/.test(text.trim()), 'must not contain line breaks')

export function selectorOperator(requirement: Field): Result {
  const [operator, values] = [requirement.get('operator'), requirement.get('values')]
  if (operator.is('In', 'NotIn'))
    return values.isEmpty && values.required("must be specified when `operator` is 'In' or 'NotIn'")
  if (!operator.is('Exists', 'DoesNotExist'))
    return operator.invalid('not a valid selector operator', operator.text)
  return (
    !values.isEmpty && values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
  )
}

export const labelSelector: Rule = {
  matchLabels: map =>
    map.keys.map(key => [qualifiedName(map.withValue(key)), labelValue(map.withValue(map.entry(key).value))]),
  matchExpressions: each([
    selectorOperator,
    { key: withDefault('', qualifiedName), values: each(labelValue) },
  ]),
}

export const serviceName: Check = sinceVersion(36, dnsLabel, [
  withAssumption(
    'Service names must start with a letter, unless feature gate RelaxedServiceNameValidation is enabled.',
    invalidIf(field => /^\d/.test(field.text), dns1035Message),
  ),
  dnsLabel,
])

export const protocol: Check = oneOf('SCTP', 'TCP', 'UDP')
export const portNumber: Check = between(1, 65535)

export const portName: Check = stringFormat(name => [
  name.length > 15 && 'must be no more than 15 characters',
  !/^[-a-z0-9]+$/.test(name) && 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
  !/[a-z]/.test(name) && 'must contain at least one letter (a-z)',
  name.includes('--') && 'must not contain consecutive hyphens',
  /^-|-$/.test(name) && 'must not begin or end with a hyphen',
])

export const isString = (field: Field): boolean => typeof field.value === 'string'
export const portNumberOrName: Check = when(isString, portName, portNumber)

export const countOrPercent: Check = when(
  isString,
  matching(
    /^\d+%$/,
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
  ),
  nonNegative,
)

export const max100Percent: Check = invalidIf(
  ({ text }) => /^\d+%$/.test(text) && Number.parseInt(text, 10) > 100,
  'must not be greater than 100%',
)

export const positiveQuantity = (detail: string): Check =>
  invalidIf(field => compareAsQuantity(field.value, 0) <= 0, detail)

export const noBacksteps: Check = invalidIf(
  ({ text }) => text.split('/').includes('..'),
  "must not contain '..'",
)

export const relativePath: Rule = [
  invalidIf(({ text }) => text.startsWith('/'), 'must be a relative path'),
  noBacksteps,
]

export const ipAddress: Check = invalidIf(
  ({ text }) => !isIpAddress(text, true),
  'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
)

export interface Cidr {
  /** The address as a string of binary digits. */
  readonly bits: string
  readonly prefixLength: number
}

/** Null for a malformed CIDR, and for one with leading zeros. */
export function parseCidr(text: string): Cidr | null {
  const [host = '', length] = text.split('/')
  const address = isCidr(text) ? parseAddress(host) : ''
  if (typeof address === 'string') return null
  return {
    bits: [...address.bytes].map(byte => byte.toString(2).padStart(8, '0')).join(''),
    prefixLength: Number(length),
  }
}

function hasHostBits({ text }: Field): boolean {
  const network = parseCidr(text)
  return network?.bits.includes('1', network.prefixLength) === true
}

export const cidr: Rule = [
  invalidIf(({ text }) => !isCidr(text), 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'),
  sinceVersion(
    36,
    withAssumption(
      'Feature gate StrictIPCIDRValidation is assumed to be enabled, which is the default.',
      invalidIf(hasHostBits, 'must not have bits set beyond the prefix length'),
    ),
  ),
]
