import type { KubeObject } from '#shared/kube/index.ts'
import { isMapping, type ObjectRef, type Resource, tryParseJsonExact } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'

/** The field manager under which Gatehouse writes. */
export const appFieldManager = 'gatehouse'
export const applyPatchType = 'application/apply-patch+yaml'
export const jsonPatchType = 'application/json-patch+json'
export const patchContentTypes = {
  json: jsonPatchType,
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
} as const
export type PatchType = keyof typeof patchContentTypes

/** Returns a name such as `Deployment shop/web` or `Node worker-1`. */
export function formatObjectName(
  kind: string,
  { namespace, name }: Pick<ObjectRef, 'namespace' | 'name'>,
): string {
  return `${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`
}

export interface RequestTarget extends Resource {
  /** Empty for a cluster-scoped resource or all namespaces. */
  readonly namespace: string
  /** Empty for a collection. */
  readonly name: string
  readonly subresource: string
}

/** Returns null for a non-resource path. Expects a path built by `resourcePath`. */
export function parseRequestPath({ path }: Pick<PlannedRequest, 'path'>): RequestTarget | null {
  const [root, ...segments] = path.slice(1).split('/').map(decodeURIComponent)
  if (root !== 'api' && root !== 'apis') return null
  const [group = '', version = '', ...rest] = root === 'api' ? ['', ...segments] : segments
  const [first, second = '', third] = rest
  const isNamespaced =
    first === 'namespaces' && third !== undefined && third !== 'status' && third !== 'finalize'
  const [resource, name = '', ...subresourceParts] = isNamespaced ? rest.slice(2) : rest
  if (resource === undefined) return null
  const namespace = isNamespaced ? second : ''
  return { group, version, resource, namespace, name, subresource: subresourceParts.join('/') }
}

/** Returns null if the body is not a JSON object. */
export function parseRequestBody({
  body,
}: Pick<PlannedRequest, 'body'>): Readonly<Record<string, unknown>> | null {
  const value = typeof body === 'string' ? tryParseJsonExact(body) : null
  return isMapping(value) ? value : null
}

/** Like the API server, takes the namespace from the path, and drops it from a cluster-scoped object. */
export function parseManifestBody(request: PlannedRequest): KubeObject | null {
  const target = parseRequestPath(request)
  const body = parseRequestBody(request)
  if (target?.subresource !== '' || !isManifest(body)) return null
  const { namespace: _namespace, ...metadata } = body.metadata
  return {
    ...body,
    metadata: target.namespace === '' ? metadata : { ...metadata, namespace: target.namespace },
  }
}

export function isManifest(value: unknown): value is KubeObject {
  return (
    isMapping(value) &&
    typeof value.kind === 'string' &&
    typeof value.apiVersion === 'string' &&
    isMapping(value.metadata)
  )
}
