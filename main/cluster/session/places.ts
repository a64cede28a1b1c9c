import { decodeUrlPart } from '#shared/text/index.ts'

/** An API path as the API server parses it. Source: apiserver, pkg/endpoints/request/requestinfo.go. */
export interface ResourcePlace {
  /** Empty for the core group. */
  readonly group: string
  readonly resource: string
  /** Empty for a collection. */
  readonly name: string
  /** Includes any trailing path, as in `proxy/metrics`. Empty for the object itself. */
  readonly subresource: string
}

/** Subresources that forward the request to a Pod, node or Service. */
const connections = new Set(['attach', 'exec', 'portforward', 'proxy'])
/** Deprecated verb prefixes that older API servers still accept. */
const verbs = new Set(['proxy', 'watch'])
/** Any other segment after a namespace name is a resource in that namespace. */
const ofNamespaces = new Set(['finalize', 'status'])

/**
 * Splits a path into decoded segments. Returns null if the path is ambiguous: it has an encoded slash or
 * percent sign, a dot or empty segment, a query, or unnecessary encoding.
 */
export function segmentsOf(path: string): readonly string[] | null {
  if (!path.startsWith('/')) return null
  const segments: string[] = []
  for (const encoded of path.slice(1).split('/')) {
    const segment = decodeUrlPart(encoded)
    if (segment === null || segment === '' || segment === '.' || segment === '..') return null
    if (encodeURIComponent(segment) !== encoded || unclear.test(segment)) return null
    segments.push(segment)
  }
  return segments
}

/** Invalid in object names (IsValidPathSegmentName in apimachinery) and handled inconsistently by proxies. */
const unclear = /[/%\\\u0000-\u001f\u007f]/

/** Returns null for non-resource paths, such as discovery. */
export function placeOf(segments: readonly string[]): ResourcePlace | null {
  const [root, first = ''] = segments
  if (root !== 'api' && root !== 'apis') return null
  const rest = segments.slice(root === 'api' ? 2 : 3)
  const [isNamespaces, , inNamespace] = rest
  const isInside =
    isNamespaces === 'namespaces' && inNamespace !== undefined && !ofNamespaces.has(inNamespace)
  const [resource, name = '', ...below] = isInside ? rest.slice(2) : rest
  if (resource === undefined) return null
  return { group: root === 'api' ? '' : first, resource, name, subresource: below.join('/') }
}

/**
 * Whether the path is an exec, attach, port-forward or proxy endpoint. Decodes it first, as the server does.
 */
export function isConnection(path: string): boolean {
  const whole = decodeUrlPart(path.split(/[?#]/)[0] ?? '')
  if (whole === null) return true
  const segments = whole.split('/').filter(segment => segment !== '' && segment !== '.')
  if (segments.includes('..')) return true
  const place = placeOf(segments)
  return place !== null && (place.resource === 'proxy' || connections.has(firstOf(place.subresource)))
}

export function isVerb({ resource }: ResourcePlace): boolean {
  return verbs.has(resource)
}

function firstOf(subresource: string): string {
  return subresource.split('/')[0] ?? ''
}
