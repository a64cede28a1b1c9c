/** Validates addresses like Go's `net` package, whose older versions allowed leading zeros. */

function isIpv4(text: string, allowLeadingZeros: boolean): boolean {
  const parts = text.split('.')
  return (
    parts.length === 4 &&
    parts.every(
      part =>
        /^\d+$/.test(part) && Number(part) <= 255 && (allowLeadingZeros || part === String(Number(part))),
    )
  )
}

function isIpv6(text: string, allowLeadingZeros: boolean): boolean {
  const halves = text.split('::')
  if (halves.length > 2 || text === '') return false
  const groups = halves.map(half => (half === '' ? [] : half.split(':')))
  const allGroups = groups.flat()
  const last = allGroups.at(-1) ?? ''
  const hasIpv4Suffix = last.includes('.')
  if (hasIpv4Suffix && (!isIpv4(last, allowLeadingZeros) || text.endsWith('::'))) return false
  const hexGroups = hasIpv4Suffix ? allGroups.slice(0, -1) : allGroups
  if (!hexGroups.every(group => /^[0-9a-fA-F]{1,4}$/.test(group))) return false
  const count = hexGroups.length + (hasIpv4Suffix ? 2 : 0)
  return halves.length === 2 ? count < 8 : count === 8
}

export const isIpAddress = (text: string, allowLeadingZeros: boolean): boolean =>
  text.includes(':') ? isIpv6(text, allowLeadingZeros) : isIpv4(text, allowLeadingZeros)

export function isCidr(text: string): boolean {
  const slash = text.indexOf('/')
  if (slash < 0) return false
  const [address, bits] = [text.slice(0, slash), text.slice(slash + 1)]
  return (
    isIpAddress(address, true) && /^\d+$/.test(bits) && Number(bits) <= (address.includes(':') ? 128 : 32)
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
