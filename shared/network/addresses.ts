import { formatIp, parseAddress } from '#shared/ip/address.ts'
import { pairsOf, type Ranges, unionAll } from './ranges.ts'

/** Both families share one integer space. IPv6 starts after a gap so that no range spans both. */
const ipv6Offset = 1n << 33n

export const allIpv4: Ranges = [0n, 1n << 32n]
export const allIpv6: Ranges = [ipv6Offset, ipv6Offset + (1n << 128n)]
export const anyAddress: Ranges = [...allIpv4, ...allIpv6]

/** The addresses of a CIDR block or a single address, or null. Host bits are ignored. */
export function parseCidrBlock(text: string): Ranges | null {
  const [host = '', prefix, ...rest] = text.split('/')
  const address = parseAddress(host)
  if (typeof address === 'string' || rest.length > 0) return null
  const width = address.bytes.length * 8
  if (prefix !== undefined && !(/^\d{1,3}$/.test(prefix) && Number(prefix) <= width)) return null
  const size = 1n << BigInt(width - Number(prefix ?? width))
  const value = address.bytes.reduce((sum, byte) => (sum << 8n) + BigInt(byte), 0n)
  const start = value - (value % size) + (width === 32 ? 0n : ipv6Offset)
  return [start, start + size]
}

/** The ranges from which clusters usually assign Pod addresses. */
export const privateAddresses: Ranges = unionAll(
  ['10.0.0.0/8', '100.64.0.0/10', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'].map(
    block => parseCidrBlock(block) ?? [],
  ),
)

export const privateIpv4OrIpv6: Ranges = unionAll([privateAddresses, allIpv6])

/** The fewest CIDR blocks that make up the set. */
export function toCidrs(ranges: Ranges): readonly string[] {
  const cidrs: string[] = []
  for (const [rangeStart, rangeEnd] of pairsOf(ranges)) {
    const [offset, width] = rangeStart < ipv6Offset ? [0n, 32] : [ipv6Offset, 128]
    for (let start = rangeStart - offset; start < rangeEnd - offset; ) {
      let hostBits = BigInt(width)
      while (start % (1n << hostBits) !== 0n || start + (1n << hostBits) > rangeEnd - offset) hostBits--
      const bytes = Array.from({ length: width / 8 }, (_, index) =>
        Number((start >> BigInt(width - 8 - 8 * index)) & 255n),
      )
      cidrs.push(`${formatIp({ bytes, zone: '' })}/${width - Number(hostBits)}`)
      start += 1n << hostBits
    }
  }
  return cidrs
}
