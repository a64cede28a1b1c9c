import { resourcePath } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import type { Form, Received, WatchTarget } from './types.ts'

/** @throws AppError `invalid` if a path segment is not a valid name */
export function collectionPath({ resource, namespace }: WatchTarget): string {
  return resourcePath(resource, { namespace })
}

/** `pods in namespace shop`, `pods in all namespaces`, `nodes`. */
export function targetWords({ resource, namespace }: WatchTarget, isNamespaced: boolean): string {
  const kind = resource.group === '' ? resource.resource : `${resource.resource}.${resource.group}`
  if (namespace !== '') return `${kind} in namespace ${namespace}`
  return isNamespaced ? `${kind} in all namespaces` : kind
}

/** Always includes plain JSON, because some aggregated API servers support nothing else. */
export function acceptOf(form: Form, verb: 'list' | 'watch'): string {
  switch (form) {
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

interface RequestParts {
  readonly target: WatchTarget
  readonly form: Form
  readonly hasRowObjects?: boolean
  readonly isNamespaced: boolean
  readonly signal: AbortSignal
}

/** One page of a list. */
export function listRequest(parts: RequestParts, limit: number, token: string): ApiRequest {
  return {
    ...common(parts, 'list'),
    query: { ...selection(parts), limit, continue: token === '' ? undefined : token },
  }
}

/** A minimal list, used only to count objects. */
export function countRequest(parts: RequestParts): ApiRequest {
  return {
    ...common({ ...parts, form: 'table' }, 'list'),
    query: { ...selection(parts), limit: 1, includeObject: 'None' },
  }
}

/** A watch that resumes from a version. */
export function watchRequest(parts: RequestParts, version: string, timeoutSeconds: number): ApiRequest {
  return {
    ...common(parts, 'watch'),
    idleTimeout: null,
    query: {
      ...selection(parts),
      watch: 1,
      allowWatchBookmarks: true,
      timeoutSeconds,
      resourceVersion: version,
    },
  }
}

/** A one-second watch from a version. It ends normally, so its connection can be reused. */
export function checkRequest(parts: RequestParts, version: string): ApiRequest {
  return {
    ...common(parts, 'watch'),
    idleTimeout: null,
    query: {
      ...selection(parts),
      includeObject: parts.form === 'table' ? 'None' : undefined,
      watch: 1,
      timeoutSeconds: 1,
      resourceVersion: version,
    },
  }
}

/** A watch on one existing object. Without a resourceVersion, the server sends that object immediately. */
export function probeRequest(parts: RequestParts, { namespace, name }: ObjectName): ApiRequest {
  return {
    ...common({ ...parts, form: 'metadata', target: { ...parts.target, namespace } }, 'watch'),
    idleTimeout: null,
    query: { watch: 1, fieldSelector: nameSelector(name), timeoutSeconds: 60 },
  }
}

export type ObjectName = Pick<Received, 'namespace' | 'name'>

/** The field selector for one name. RBAC names may contain the characters that need escaping. */
export function nameSelector(name: string): string {
  return `metadata.name=${name.replace(/[\\,=]/g, '\\$&')}`
}

/** A minimal list that fails if the server has not reached the version. */
export function reachedRequest(parts: RequestParts, version: string): ApiRequest {
  return {
    ...countRequest(parts),
    query: {
      ...countRequest(parts).query,
      resourceVersion: version,
      resourceVersionMatch: 'NotOlderThan',
    },
  }
}

/** A streaming list: a watch that starts with all existing objects (KEP-3157). */
export function streamRequest(parts: RequestParts, timeoutSeconds: number): ApiRequest {
  return {
    ...common(parts, 'watch'),
    idleTimeout: null,
    query: {
      ...selection(parts),
      watch: 1,
      sendInitialEvents: true,
      resourceVersionMatch: 'NotOlderThan',
      allowWatchBookmarks: true,
      timeoutSeconds,
    },
  }
}

function common(parts: RequestParts, verb: 'list' | 'watch') {
  return {
    method: 'GET',
    path: collectionPath(parts.target),
    accept: acceptOf(parts.form, verb),
    signal: parts.signal,
    purpose: `${verb} ${targetWords(parts.target, parts.isNamespaced)}`,
    // The reflector handles 429 itself, so that the user sees the wait.
    whenThrottled: 'fail',
  } as const
}

function selection({ target, form, hasRowObjects }: RequestParts) {
  return {
    labelSelector: target.labelSelector === '' ? undefined : target.labelSelector,
    fieldSelector: target.fieldSelector === '' ? undefined : target.fieldSelector,
    includeObject: form !== 'table' ? undefined : hasRowObjects ? 'Object' : 'Metadata',
  }
}
