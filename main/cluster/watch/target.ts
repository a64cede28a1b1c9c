import { resourcePath } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import { parseFieldSelector, type Resource, resourceKey } from '#shared/kube/index.ts'
import type { ReceivedItem, WatchFormat, WatchTarget } from './types.ts'

/** `pods in namespace shop`, `pods in all namespaces`, `nodes`. */
export function describeTarget({ resource, namespace }: WatchTarget, isNamespaced: boolean): string {
  const name = resource.group === '' ? resource.resource : `${resource.resource}.${resource.group}`
  if (namespace !== '') return `${name} in namespace ${namespace}`
  return isNamespaced ? `${name} in all namespaces` : name
}

export function targetKey({ resource, namespace, labelSelector, fieldSelector }: WatchTarget): string {
  return JSON.stringify([resourceKey(resource), namespace, labelSelector, fieldSelector])
}

/** Always includes plain JSON, because some aggregated API servers support nothing else. */
export function getAcceptHeader(format: WatchFormat, verb: 'list' | 'watch'): string {
  switch (format) {
    case 'table':
      return 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'
    case 'metadata':
      return verb === 'list'
        ? 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json'
        : 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io,application/json'
    case 'objects':
      return 'application/json'
  }
}

export interface RequestOptions {
  readonly target: WatchTarget
  readonly format: WatchFormat
  readonly hasRowObjects?: boolean
  readonly isNamespaced: boolean
  readonly signal: AbortSignal
}

/** One page of a list. */
export function listRequest(options: RequestOptions, limit: number, continueToken: string): ApiRequest {
  return collectionRequest(options, 'list', { limit, continue: continueToken || undefined })
}

/** A minimal list, used only to count objects. */
export function countRequest(options: RequestOptions): ApiRequest {
  return {
    ...baseRequest({ ...options, format: 'table' }, 'list'),
    query: { ...baseQuery(options), limit: 1, includeObject: 'None' },
  }
}

/** A watch that resumes from a resourceVersion. */
export function watchRequest(
  options: RequestOptions,
  resourceVersion: string,
  timeoutSeconds: number,
): ApiRequest {
  return collectionRequest(options, 'watch', {
    allowWatchBookmarks: true,
    timeoutSeconds,
    resourceVersion,
  })
}

/** A one-second watch from a resourceVersion. It ends normally, so its connection can be reused. */
export function shortWatchRequest(options: RequestOptions, resourceVersion: string): ApiRequest {
  const includeObject = options.format === 'table' ? 'None' : undefined
  return collectionRequest(options, 'watch', { includeObject, timeoutSeconds: 1, resourceVersion })
}

/** A watch on one existing object. Without a resourceVersion, the server sends that object immediately. */
export function objectWatchRequest(options: RequestOptions, { namespace, name }: ObjectName): ApiRequest {
  return {
    ...baseRequest({ ...options, format: 'metadata', target: { ...options.target, namespace } }, 'watch'),

    query: { watch: 1, fieldSelector: nameSelector(name), timeoutSeconds: 60 },
  }
}

export type ObjectName = Pick<ReceivedItem, 'namespace' | 'name'>

/** The field selector for one name. RBAC names may contain the characters that need escaping. */
export function nameSelector(name: string): string {
  return `metadata.name=${name.replace(/[\\,=]/g, '\\$&')}`
}

/** The name of the only object that a target can select, or null. */
export function getSelectedName(target: WatchTarget, isNamespaced: boolean): string | null {
  if (target.labelSelector !== '' || (isNamespaced && target.namespace === '')) return null
  const fields = parseFieldSelector(target.fieldSelector)
  const [term, ...others] = fields.ok ? fields.selector : []
  if (term?.field !== 'metadata.name' || term.negated || others.length > 0) return null
  // These names would address the collection or its parent.
  return ['', '.', '..'].includes(term.value) ? null : term.value
}

export function getRequest(options: RequestOptions, name: string): ApiRequest {
  const { resource, namespace } = options.target
  return {
    ...baseRequest(options, 'list'),
    path: resourcePath(resource, { namespace, name }),
    // As in a watch event, the response is a single object.
    accept: getAcceptHeader(options.format, 'watch'),
    purpose: `get ${resource.resource} ${name}${namespace && ` in namespace ${namespace}`}`,
  }
}

export function isNamespaceResource({ group, resource }: Resource): boolean {
  return group === '' && resource === 'namespaces'
}

/** A minimal list that fails if the server has not reached the resourceVersion. */
export function versionCheckRequest(options: RequestOptions, resourceVersion: string): ApiRequest {
  const { query, ...request } = countRequest(options)
  return { ...request, query: { ...query, resourceVersion, resourceVersionMatch: 'NotOlderThan' } }
}

/** A streaming list: a watch that starts with all existing objects (KEP-3157). */
export function streamingListRequest(options: RequestOptions, timeoutSeconds: number): ApiRequest {
  return collectionRequest(options, 'watch', {
    sendInitialEvents: true,
    resourceVersionMatch: 'NotOlderThan',
    allowWatchBookmarks: true,
    timeoutSeconds,
  })
}

function collectionRequest(
  options: RequestOptions,
  verb: 'list' | 'watch',
  parameters: ApiRequest['query'],
): ApiRequest {
  const query = { ...baseQuery(options), ...(verb === 'watch' && { watch: 1 }), ...parameters }
  return { ...baseRequest(options, verb), query }
}

function baseRequest(options: RequestOptions, verb: 'list' | 'watch') {
  return {
    method: 'GET',
    path: resourcePath(options.target.resource, { namespace: options.target.namespace }),
    accept: getAcceptHeader(options.format, verb),
    signal: options.signal,
    ...(verb === 'watch' && { idleTimeoutMs: null }),
    purpose: `${verb} ${describeTarget(options.target, options.isNamespaced)}`,
    // The reflector handles 429 itself, so that the user sees the wait.
    whenThrottled: 'fail',
  } as const
}

function baseQuery({ target, format, hasRowObjects }: RequestOptions) {
  return {
    labelSelector: target.labelSelector === '' ? undefined : target.labelSelector,
    fieldSelector: target.fieldSelector === '' ? undefined : target.fieldSelector,
    includeObject: format !== 'table' ? undefined : hasRowObjects ? 'Object' : 'Metadata',
  }
}
