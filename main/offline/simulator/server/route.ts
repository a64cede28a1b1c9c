import type { ApiPath } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'
export type Route =
  | { readonly kind: 'version' }
  | { readonly kind: 'health' }
  | { readonly kind: 'discovery'; readonly scope: 'core' | 'named' }
  | { readonly kind: 'group'; readonly group: string }
  | { readonly kind: 'groupVersion'; readonly group: string; readonly version: string }
  | { readonly kind: 'openApiIndex' }
  | { readonly kind: 'openApi'; readonly path: string }
  | ResourceRoute
  | { readonly kind: 'unknown' }

export interface ResourceRoute extends ApiPath {
  readonly kind: 'resource'
  readonly version: string
}

const unknownRoute: Route = { kind: 'unknown' }

/** @param path absolute request path, still URL-encoded */
export function parseRoute(path: string): Route {
  const segments = path.split('/').filter(Boolean).map(decodeUrlPart)
  if (!segments.every(segment => segment !== null)) return unknownRoute
  const [root = '', ...rest] = segments
  switch (root) {
    case 'version':
      return rest.length === 0 ? { kind: 'version' } : unknownRoute
    case 'healthz':
    case 'livez':
    case 'readyz':
      return { kind: 'health' }
    case 'openapi':
      return parseOpenApiRoute(rest)
    case 'api':
      return parseApiRoute('', rest)
    case 'apis': {
      const [group, ...remaining] = rest
      if (group === undefined) return { kind: 'discovery', scope: 'named' }
      return remaining.length === 0 ? { kind: 'group', group } : parseApiRoute(group, remaining)
    }
    default:
      return unknownRoute
  }
}

function parseOpenApiRoute([version, ...rest]: readonly string[]): Route {
  if (version !== 'v3') return unknownRoute
  return rest.length === 0 ? { kind: 'openApiIndex' } : { kind: 'openApi', path: rest.join('/') }
}

/** Namespace subresources, whose paths look like those of namespaced resources. */
const namespaceSubresources = new Set(['status', 'finalize'])

function parseApiRoute(group: string, [version, ...rest]: readonly string[]): Route {
  if (version === undefined) return { kind: 'discovery', scope: 'core' }
  if (rest.length === 0) return { kind: 'groupVersion', group, version }
  const [first = '', second = '', third = ''] = rest
  const isNamespaceSubresource = group === '' && rest.length === 3 && namespaceSubresources.has(third)
  const isNamespaced = first === 'namespaces' && rest.length >= 3 && !isNamespaceSubresource
  const [resource = '', name = '', ...remaining] = isNamespaced ? rest.slice(2) : rest
  const namespace = isNamespaced ? second : ''
  return { kind: 'resource', group, version, namespace, resource, name, subresource: remaining.join('/') }
}
