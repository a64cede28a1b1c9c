/** An API path as the API server parses it. Source: apiserver, pkg/endpoints/request/requestinfo.go. */
export interface ApiPath {
  /** Empty for the core group. */
  readonly group: string
  readonly resource: string
  readonly namespace: string
  /** Empty for a collection. */
  readonly name: string
  /** Includes any trailing path, as in `proxy/metrics`. Empty for the object itself. */
  readonly subresource: string
}

/** Any other segment after a namespace name is a resource in that namespace. */
const namespaceSubresources = new Set(['finalize', 'status'])

/** Returns null for non-resource paths, such as discovery. */
export function parseApiPath(segments: readonly string[]): ApiPath | null {
  const [root, groupSegment = ''] = segments
  if (root !== 'api' && root !== 'apis') return null
  const rest = segments.slice(root === 'api' ? 2 : 3)
  const [scope, scopeName = '', nested] = rest
  const isNamespaced = scope === 'namespaces' && nested !== undefined && !namespaceSubresources.has(nested)
  const [resource, name = '', ...trailing] = isNamespaced ? rest.slice(2) : rest
  if (resource === undefined) return null
  const group = root === 'api' ? '' : groupSegment
  return { group, resource, namespace: isNamespaced ? scopeName : '', name, subresource: trailing.join('/') }
}
