import {
  formatIp,
  isIpv4Mapped,
  isSameAddress,
  maskAddress,
  type Network,
  parseNetwork,
} from '#shared/ip/address.ts'
import { quoteGo } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { CostFunction, FunctionDefinition } from '../run/functions.ts'
import { traversalCost } from '../run/sizes.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversalCost, shallowSize } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import { IpValue, ipType, parseIp } from './ip.ts'
import { methodsOf } from './methods.ts'

export const cidrType = types.opaque('net.CIDR')
const { bool, int, string } = types

class CidrValue extends OpaqueValue {
  readonly type = cidrType
  readonly network: Network

  constructor(network: Network) {
    super()
    this.network = network
  }

  /** The prefix length in bytes. */
  override get size(): number {
    return Math.ceil(this.network.bits / 8)
  }

  equals(other: OpaqueValue): boolean {
    return (
      other instanceof CidrValue &&
      this.network.bits === other.network.bits &&
      isSameAddress(this.network.address, other.network.address)
    )
  }

  override toString(): string {
    return `${formatIp(this.network.address)}/${this.network.bits}`
  }
}

const errorPrefix = 'network address parse error during conversion from string: '

function parseCidr(text: string): CidrValue | CelError {
  const network = parseNetwork(text)
  // The API server's message has this prefix twice.
  if (typeof network === 'string') return new CelError(errorPrefix + errorPrefix + network)
  if (isIpv4Mapped(network.address))
    return new CelError(`${errorPrefix}IPv4-mapped IPv6 address ${quoteGo(text)} is not allowed`)
  return new CidrValue(network)
}

function containsIp({ network: { address, bits } }: CidrValue, { address: other }: IpValue): boolean {
  return isSameAddress(maskAddress(address, bits), maskAddress(other, bits))
}

function containsCidr({ network: { address, bits } }: CidrValue, { network: other }: CidrValue): boolean {
  return bits <= other.bits && isSameAddress(maskAddress(address, bits), maskAddress(other.address, bits))
}

function containsIpString(cidr: CidrValue, text: string): Result {
  const ip = parseIp(text)
  // The API server discards the parse error.
  return ip instanceof CelError ? new CelError('no such overload') : containsIp(cidr, ip)
}

function containsCidrString(cidr: CidrValue, text: string): Result {
  const other = parseCidr(text)
  return other instanceof CelError ? other : containsCidr(cidr, other)
}

/** The cost of comparing both addresses, plus parsing if the argument is a string. */
const containsIpCost =
  (isStringArgument: boolean): CostFunction =>
  ([cidr, other]) =>
    comparisonCost(shallowSize(cidr)) + (isStringArgument ? traversalCost(shallowSize(other)) : 0)

/** Like `containsIpCost`, plus masking the other network. */
const containsCidrCost =
  (isStringArgument: boolean): CostFunction =>
  ([cidr, other]) =>
    comparisonCost(shallowSize(cidr)) +
    traversalCost(shallowSize(cidr)) +
    1 +
    (isStringArgument ? traversalCost(shallowSize(other)) : 0)

const comparisonCost = (size: number): number => traversalCost(2 * size)

const cidrMethod = methodsOf<CidrValue>(cidrType)

export const cidrFunctions: readonly FunctionDefinition[] = [
  globalFunction('cidr', [string], cidrType, parseCidr, oneTraversalCost),
  globalFunction(
    'isCIDR',
    [string],
    bool,
    (text: string) => parseCidr(text) instanceof CidrValue,
    oneTraversalCost,
  ),
  // `hasDynamicCost`: as upstream, a dynamically dispatched call costs the same as the non-string overload.
  memberFunction('containsIP', [cidrType, string], bool, containsIpString, {
    cost: containsIpCost(true),
  }),
  memberFunction('containsIP', [cidrType, ipType], bool, containsIp, {
    cost: containsIpCost(false),
    hasDynamicCost: true,
  }),
  memberFunction('containsCIDR', [cidrType, string], bool, containsCidrString, {
    cost: containsCidrCost(true),
  }),
  memberFunction('containsCIDR', [cidrType, cidrType], bool, containsCidr, {
    cost: containsCidrCost(false),
    hasDynamicCost: true,
  }),
  cidrMethod('ip', [], ipType, ({ network }) => new IpValue(network.address)),
  cidrMethod('prefixLength', [], int, ({ network }) => BigInt(network.bits)),
  cidrMethod(
    'masked',
    [],
    cidrType,
    ({ network: { address, bits } }) => new CidrValue({ address: maskAddress(address, bits), bits }),
  ),
  globalFunction('string', [cidrType], string, (cidr: CidrValue) => cidr.toString()),
]
