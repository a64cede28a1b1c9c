import { decodeUrlPart } from '#shared/text/index.ts'

/** Scheme of the links that open Gatehouse. */
export const linkScheme = 'gatehouse'

/** Valid links are much shorter, because Kubernetes names have at most 253 characters. */
const maxLinkLength = 8000
const segmentPattern = /^(?:[A-Za-z0-9\-._~!$&'()*+,;=:@]|%[0-9A-Fa-f]{2})+$/
const queryPattern = /^(?:[A-Za-z0-9\-._~!$&'()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$/

/**
 * Converts a deep link such as `gatehouse://c/prod/l/core/v1/pods?ns=shop` to the route
 * `#/c/prod/l/core/v1/pods?ns=shop`. Returns null for other schemes, unknown prefixes, malformed escapes,
 * control characters, fragments, user info and ports. The renderer validates the segments after the context.
 */
export function addressOfLink(link: string): string | null {
  if (link.length > maxLinkLength) return null
  const match = /^gatehouse:\/\/([^?#]*)(?:\?([^#]*))?$/i.exec(link)
  if (match === null) return null
  // The OS may append a slash to a URL that has only a host.
  const path = (match[1] ?? '').replace(/\/$/, '')
  const query = match[2] ?? ''
  if (path === '') return query === '' ? '#/' : null
  if (/^(?:settings|diagnostics)(?:\/[\w-]+)?$/.test(path)) return query === '' ? `#/${path}` : null
  if (path !== 'drift' && !path.startsWith('c/')) return null
  if (!path.split('/').every(isValidSegment)) return null
  if (!queryPattern.test(query) || !isSafelyEncoded(query)) return null
  return `#/${path}${query === '' ? '' : `?${query}`}`
}

function isValidSegment(text: string): boolean {
  return segmentPattern.test(text) && isSafelyEncoded(text)
}

/** Whether the text percent-decodes to a string without control characters. */
function isSafelyEncoded(text: string): boolean {
  const decoded = decodeUrlPart(text)
  return decoded !== null && !/[\u0000-\u001f\u007f-\u009f]/.test(decoded)
}
