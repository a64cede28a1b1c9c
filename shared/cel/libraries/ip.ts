import { type Address, formatIp, isIpv4Mapped, isSameAddress, parseAddress } from '#shared/ip/address.ts'
import { quoteGo } from '#shared/text/index.ts'
import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { CelError, OpaqueValue, type Result } from '../values/value.ts'
import { oneTraversalCost, twoTraversalsCost, unitCost } from './costs.ts'
import { globalFunction, memberFunction } from './define.ts'
import { methodsOf } from './methods.ts'

export const ipType = types.opaque('net.IP')
const { bool, int, string } = types

export class IpValue extends OpaqueValue {
  readonly type = ipType
  readonly address: Address

  constructor(address: Address) {
    super()
    this.address = address
  }

  override get size(): number {
    return this.address.bytes.length
  }

  equals(other: OpaqueValue): boolean {
    return other instanceof IpValue && isSameAddress(this.address, other.address)
  }

  override toString(): string {
    return formatIp(this.address)
  }
}

/** Rejects addresses with a zone and IPv4-mapped IPv6 addresses. */
export function parseIp(text: string): IpValue | CelError {
  const address = parseAddress(text)
  if (typeof address === 'string')
    return new CelError(`IP Address ${quoteGo(text)} parse error during conversion from string: ${address}`)
  if (address.zone !== '') return new CelError(`IP address ${quoteGo(text)} with zone value is not allowed`)
  if (isIpv4Mapped(address)) return new CelError(`IPv4-mapped IPv6 address ${quoteGo(text)} is not allowed`)
  return new IpValue(address)
}

function isCanonical(text: string): Result {
  const ip = parseIp(text)
  return ip instanceof CelError ? ip : ip.toString() === text
}

const isUnspecified = ({ bytes }: Address): boolean => bytes.every(byte => byte === 0)

function isLoopback({ bytes }: Address): boolean {
  if (bytes.length === 4) return bytes[0] === 127
  return bytes.slice(0, 15).every(byte => byte === 0) && bytes[15] === 1
}

const isMulticast = ({ bytes }: Address): boolean =>
  bytes.length === 4 ? ((bytes[0] ?? 0) & 0xf0) === 0xe0 : bytes[0] === 0xff

function isLinkLocalMulticast({ bytes }: Address): boolean {
  if (bytes.length === 4) return bytes[0] === 224 && bytes[1] === 0 && bytes[2] === 0
  return bytes[0] === 0xff && ((bytes[1] ?? 0) & 0x0f) === 0x02
}

function isLinkLocalUnicast({ bytes }: Address): boolean {
  if (bytes.length === 4) return bytes[0] === 169 && bytes[1] === 254
  return bytes[0] === 0xfe && ((bytes[1] ?? 0) & 0xc0) === 0x80
}

function isGlobalUnicast(address: Address): boolean {
  const isBroadcast = address.bytes.length === 4 && address.bytes.every(byte => byte === 255)
  return !(
    isUnspecified(address) ||
    isBroadcast ||
    isLoopback(address) ||
    isMulticast(address) ||
    isLinkLocalUnicast(address)
  )
}

const definePredicate = (name: string, predicate: (address: Address) => boolean): FunctionDefinition =>
  memberFunction(name, [ipType], bool, ({ address }: IpValue) => predicate(address), unitCost)

const method = methodsOf<IpValue>(ipType)

export const ipFunctions: readonly FunctionDefinition[] = [
  globalFunction('ip', [string], ipType, parseIp, oneTraversalCost),
  globalFunction(
    'isIP',
    [string],
    bool,
    (text: string) => parseIp(text) instanceof IpValue,
    oneTraversalCost,
  ),
  globalFunction('ip.isCanonical', [string], bool, isCanonical, twoTraversalsCost),
  method('family', [], int, ({ address }) => (address.bytes.length === 4 ? 4n : 6n)),
  definePredicate('isUnspecified', isUnspecified),
  definePredicate('isLoopback', isLoopback),
  definePredicate('isLinkLocalMulticast', isLinkLocalMulticast),
  definePredicate('isLinkLocalUnicast', isLinkLocalUnicast),
  definePredicate('isGlobalUnicast', isGlobalUnicast),
  globalFunction('string', [ipType], string, (ip: IpValue) => ip.toString()),
]
