import { isAddress, isNetwork } from '#shared/apiserver/schema/addresses.ts'
import { annotationProblems, labelProblems } from '#shared/apiserver/schema/metadata.ts'
import { parseAddress } from '#shared/ip/address.ts'
import {
  dns1035Message,
  fileNameFaults,
  labelFaults,
  labelValueFaults,
  pathSegmentFaults,
  qualifiedNameFaults,
  subdomainFaults,
} from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import {
  assuming,
  between,
  type Check,
  compareQuantities,
  invalidIf,
  nonNegative,
  oneOf,
  type Rule,
  since,
  when,
} from './rules.ts'
import { selectorProblems } from './selectors.ts'

/** Creates a check from a function that returns a string's error messages. */
export const format =
  (faults: (text: string) => readonly (string | false)[]): Check =>
  field =>
    faults(field.text).map(fault => fault !== false && field.invalid(fault))

export const matching = (pattern: RegExp, detail: string): Check =>
  invalidIf(field => !pattern.test(field.text), detail)

/** Built-in kinds report these length limits in characters, not bytes. */
const inCharacters = (faults: (text: string) => readonly string[]): Check =>
  format(text => faults(text).map(fault => fault.replace(/ bytes$/, ' characters')))

export const dnsLabel: Check = inCharacters(labelFaults)
export const dnsSubdomain: Check = inCharacters(subdomainFaults)
export const qualifiedName: Check = format(qualifiedNameFaults)
export const labelValue: Check = format(labelValueFaults)
export const pathSegment: Check = format(pathSegmentFaults)
export const configKey: Check = format(fileNameFaults)

export const labels: Check = field => [...labelProblems(field.value, field.path)]
export const annotations: Check = field => [...annotationProblems(field.value, field.path)]
export const labelSelector: Check = field => selectorProblems(field.value, field.path)

export const serviceName: Check = since(36, dnsLabel, [
  assuming(
    'Service names must start with a letter, unless feature gate RelaxedServiceNameValidation is enabled.',
    invalidIf(field => /^\d/.test(field.text), dns1035Message),
  ),
  dnsLabel,
])

export const protocol: Check = oneOf('SCTP', 'TCP', 'UDP')
export const portNumber: Check = between(1, 65535)

export const portName: Check = format(name => [
  name.length > 15 && 'must be no more than 15 characters',
  !/^[-a-z0-9]+$/.test(name) && 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
  !/[a-z]/.test(name) && 'must contain at least one letter (a-z)',
  name.includes('--') && 'must not contain consecutive hyphens',
  /^-|-$/.test(name) && 'must not begin or end with a hyphen',
])

export const isText = (field: Field): boolean => typeof field.value === 'string'
export const portNumberOrName: Check = when(isText, portName, portNumber)

export const countOrPercent: Check = when(
  isText,
  matching(
    /^\d+%$/,
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
  ),
  nonNegative,
)

export const atMost100Percent: Check = invalidIf(
  ({ text }) => /^\d+%$/.test(text) && Number.parseInt(text, 10) > 100,
  'must not be greater than 100%',
)

export const positiveQuantity = (detail: string): Check =>
  invalidIf(field => compareQuantities(field.value, 0) <= 0, detail)

export const noBacksteps: Check = invalidIf(
  ({ text }) => text.split('/').includes('..'),
  "must not contain '..'",
)

export const relativePath: Rule = [
  invalidIf(({ text }) => text.startsWith('/'), 'must be a relative path'),
  noBacksteps,
]

export const ipAddress: Check = invalidIf(
  ({ text }) => !isAddress(text, true),
  'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
)

export interface Cidr {
  /** The address as a string of binary digits. */
  readonly bits: string
  readonly length: number
}

/** Null for a malformed CIDR, and for one with leading zeros. */
export function parseCidr(text: string): Cidr | null {
  const [host = '', length] = text.split('/')
  const address = isNetwork(text) ? parseAddress(host) : ''
  if (typeof address === 'string') return null
  return {
    bits: [...address.bytes].map(byte => byte.toString(2).padStart(8, '0')).join(''),
    length: Number(length),
  }
}

function hasHostBits({ text }: Field): boolean {
  const network = parseCidr(text)
  return network?.bits.includes('1', network.length) === true
}

export const cidr: Rule = [
  invalidIf(
    ({ text }) => !isNetwork(text),
    'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)',
  ),
  since(
    36,
    assuming(
      'Feature gate StrictIPCIDRValidation is assumed to be enabled, which is the default.',
      invalidIf(hasHostBits, 'must not have bits set beyond the prefix length'),
    ),
  ),
]
