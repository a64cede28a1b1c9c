import { type ApiPath, parseApiPath } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'

/** Subresources that forward the request to a Pod, node or Service. */
const connectSubresources = new Set(['attach', 'exec', 'portforward', 'proxy'])
/** Deprecated verb prefixes that older API servers still accept. */
const legacyVerbs = new Set(['proxy', 'watch'])

/**
 * Splits a path into decoded segments. Returns null if the path is ambiguous: it has an encoded slash or
 * percent sign, a dot or empty segment, a query, or unnecessary encoding.
 */
export function splitApiPath(path: string): readonly string[] | null {
  if (!path.startsWith('/')) return null
  const segments: string[] = []
  for (const encoded of path.slice(1).split('/')) {
    const segment = decodeUrlPart(encoded)
    if (segment === null || segment === '' || segment === '.' || segment === '..') return null
    if (encodeURIComponent(segment) !== encoded || ambiguousCharacters.test(segment)) return null
    segments.push(segment)
  }
  return segments
}

/** Invalid in object names (IsValidPathSegmentName in apimachinery) and handled inconsistently by proxies. */
const ambiguousCharacters = /[/%\\\u0000-\u001f\u007f]/

/** Whether the decoded path is an exec, attach, port-forward or proxy endpoint. True if it is malformed. */
export function isConnectPath(path: string): boolean {
  const decoded = decodeUrlPart(path.split(/[?#]/)[0] ?? '')
  if (decoded === null) return true
  const segments = decoded.split('/').filter(segment => segment !== '' && segment !== '.')
  if (segments.includes('..')) return true
  const parsed = parseApiPath(segments)
  if (parsed === null) return false
  const [subresource = ''] = parsed.subresource.split('/')
  return parsed.resource === 'proxy' || connectSubresources.has(subresource)
}

export function hasLegacyVerb({ resource }: ApiPath): boolean {
  return legacyVerbs.has(resource)
}
