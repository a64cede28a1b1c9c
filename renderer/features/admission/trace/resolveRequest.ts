import type { AdmissionQuery } from '#renderer/routing/index.ts'
import type { Discovery, TraceQuery } from '#shared/ipc/index.ts'
import { type ManifestRef, type Resource, type ResourceInfo, toResource } from '#shared/kube/index.ts'
import { findServedKind, parseManifestIdentity } from './manifestIdentity.ts'

/** Either a complete request that can be traced, or the input field that is still missing. */
export type ResolvedRequest =
  | {
      readonly type: 'complete'
      readonly request: TraceQuery
      readonly kind: ResourceInfo | null
      /** The error to show if the manifest has no kind, or one that is not served. */
      readonly kindError?: string
    }
  | { readonly type: 'missing'; readonly field: 'kind' | 'text' | 'name' | 'discovery' }

export interface ResolveOptions {
  readonly discovery: Discovery | null
  readonly defaultNamespace: string
}

/** Builds a trace request from URL parameters. The manifest's kind and namespace take precedence. */
export function resolveRequest(
  query: AdmissionQuery,
  { discovery, defaultNamespace }: ResolveOptions,
): ResolvedRequest {
  const { object } = query
  if (object.type === 'text' && object.text.trim() === '') return { type: 'missing', field: 'text' }
  if (discovery === null) return { type: 'missing', field: 'discovery' }
  const identity = object.type === 'text' ? parseManifestIdentity(object.text) : null
  const kind =
    (identity && findServedKind(discovery, identity)) ?? findResourceInfo(discovery, query.resource)
  const hasKind = kind !== null || query.resource !== null
  if (!hasKind && identity === null) return { type: 'missing', field: 'kind' }
  const resource = kind ?? query.resource ?? placeholderResource
  if (object.type === 'stored' && query.name === '') return { type: 'missing', field: 'name' }
  const namespace =
    kind?.namespaced === false ? '' : identity?.namespace || query.namespace || defaultNamespace
  return {
    type: 'complete',
    kind,
    request: {
      operation: query.operation,
      ...(query.isPatch === true ? { isPatch: true } : {}),
      resource: toResource(resource),
      subresource: query.subresource,
      namespace,
      name: object.type === 'text' ? '' : query.name,
      object,
      user: query.user,
      assumeWebhooks: query.assumeWebhooks,
    },
    ...(hasKind || identity === null ? {} : { kindError: formatKindError(identity) }),
  }
}

/** A placeholder for a manifest without a kind, so that its syntax errors are reported first. */
const placeholderResource: Resource = { group: '', version: 'v1', resource: 'pods' }

function formatKindError({ apiVersion, kind }: ManifestRef): string {
  if (apiVersion === '' || kind === '')
    return 'The object has no kind. Set apiVersion and kind in the YAML, or use the Kind menu.'
  return `The API server does not serve ${kind} in ${apiVersion}.`
}

/** Finds a resource in discovery. Falls back to its preferred version. */
export function findResourceInfo(
  discovery: Discovery | null,
  resource: Resource | null,
): ResourceInfo | null {
  if (resource === null) return null
  const versions = discovery?.resources.filter(
    info => info.group === resource.group && info.resource === resource.resource,
  )
  return (
    versions?.find(info => info.version === resource.version) ??
    versions?.find(info => info.preferred) ??
    versions?.[0] ??
    null
  )
}
