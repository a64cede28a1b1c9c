import { formatIp, isIpv4Mapped, parseAddress } from '#shared/ip/address.ts'

/**
 * Warns about non-canonical IP addresses. IPv4 octets with leading zeros are read as decimal. Source:
 * apimachinery, pkg/util/validation/ip.go.
 */
export function addressWarnings(text: string, path: string): readonly string[] {
  const normalized = /^\d+(?:\.\d+){3}$/.test(text) ? text.split('.').map(Number).join('.') : text
  const address = parseAddress(normalized)
  if (typeof address === 'string') return []
  if (normalized !== text || isIpv4Mapped(address)) {
    const suggestion = isIpv4Mapped(address) ? address.bytes.slice(-4).join('.') : normalized
    return [
      `${path}: non-standard IP address ${JSON.stringify(text)} is invalid: use ${JSON.stringify(suggestion)}`,
    ]
  }
  const canonical = formatIp(address)
  return text.includes(':') && canonical !== text
    ? [
        `${path}: IPv6 address ${JSON.stringify(text)} should be in RFC 5952 canonical format (${JSON.stringify(canonical)})`,
      ]
    : []
}
