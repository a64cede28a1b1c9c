import { parseAddress } from '#shared/ip/address.ts'

const maxAddressLength = 45

/** Validates an address like Go's `net` package, whose older versions allowed leading zeros. */
export function isIpAddress(text: string, allowLeadingZeros: boolean): boolean {
  // The parser quotes the text in its error, which is slow for long input.
  if (!/^[\da-f:.]+$/i.test(text) || text.replaceAll('0', '').length > maxAddressLength) return false
  const normalized = allowLeadingZeros
    ? text.replace(/(?<=^|:)\d+(\.\d+){3}$/, ipv4 => ipv4.split('.').map(Number).join('.'))
    : text
  const address = parseAddress(normalized)
  return typeof address !== 'string' && address.zone === ''
}

export function isCidr(text: string): boolean {
  const slash = text.indexOf('/')
  if (slash < 0) return false
  const [address, prefixLength] = [text.slice(0, slash), text.slice(slash + 1)]
  return (
    isIpAddress(address, true) &&
    /^\d+$/.test(prefixLength) &&
    Number(prefixLength) <= (address.includes(':') ? 128 : 32)
  )
}

/** Accepts 6, 8 or 20 bytes, as hex pairs joined by `:` or `-`, or hex quads joined by `.`. */
export function isHardwareAddress(text: string): boolean {
  const isPairFormat = /^[0-9a-fA-F]{2}(?:([:-])[0-9a-fA-F]{2}(?:\1[0-9a-fA-F]{2})*)$/.test(text)
  if (isPairFormat) return [6, 8, 20].includes((text.length + 1) / 3)
  return (
    /^[0-9a-fA-F]{4}(?:\.[0-9a-fA-F]{4})+$/.test(text) && [6, 8, 20].includes(((text.length + 1) / 5) * 2)
  )
}
