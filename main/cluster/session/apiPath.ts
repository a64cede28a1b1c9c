import { decodeUrlPart } from '#shared/text/index.ts'

/** An API path as the API server parses it. Source: apiserver, pkg/endpoints/request/requestinfo.go. */
export interface ApiPath {
  /** Empty for the core group. */
  readonly group: string
  readonly resource: string
  /** Empty for a collection. */
  readonly name: string
  /** Includes any trailing path, as in `proxy/metrics`. Empty for the object itself. */
  readonly subresource: string
}

/** Subresources that forward the request to a Pod, node or Service. */
const connectSubresources = new Set(['attach', 'exec', 'portforward', 'proxy'])
/** Deprecated verb prefixes that older API servers still accept. */
const legacyVerbs = new Set(['proxy', 'watch'])
/** Any other segment after a namespace name is a resource in that namespace. */
const namespaceSubresources = new Set(['finalize', 'status'])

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

/** Returns null for non-resource paths, such as discovery. */
export function parseApiPath(segments: readonly string[]): ApiPath | null {
  const [root, groupSegment = ''] = segments
  if (root !== 'api' && root !== 'apis') return null
  const rest = segments.slice(root === 'api' ? 2 : 3)
  const [scope, , nested] = rest
  const isNamespaced = scope === 'namespaces' && nested !== undefined && !namespaceSubresources.has(nested)
  const [resource, name = '', ...trailing] = isNamespaced ? rest.slice(2) : rest
  if (resource === undefined) return null
  return { group: root === 'api' ? '' : groupSegment, resource, name, subresource: trailing.join('/') }
}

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
