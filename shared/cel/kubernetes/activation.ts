import { fieldsOf, type GroupVersionKind, type Resource } from '#shared/kube/index.ts'
import type { AuthorizationLookup, Subject } from '#shared/rbac/request.ts'
import { createAuthorizer, createResourceCheck } from '../libraries/authorizer.ts'
import type { Activation } from '../run/frame.ts'
import { fromJson } from '../values/json.ts'
import type { Result, Value } from '../values/value.ts'

export type GroupVersionResource = Resource

/** The attributes of an admission request. Unset strings are empty. */
export interface RequestAttributes {
  /** The kind and resource after conversion for the policy. */
  readonly kind: GroupVersionKind
  readonly resource: GroupVersionResource
  /** The kind and resource that the client requested. */
  readonly requestKind: GroupVersionKind
  readonly requestResource: GroupVersionResource
  readonly subResource: string
  readonly name: string
  readonly namespace: string
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
  readonly user: Subject
  readonly dryRun: boolean
  /** CreateOptions, UpdateOptions and so on, as JSON. Null if there are none. */
  readonly options: unknown
}

type JsonFields = Record<string, unknown>

/** Mimics Go's `omitempty`. */
const omitEmpty = (fields: JsonFields): JsonFields =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)))

function isEmpty(value: unknown): boolean {
  if (value === '' || value === undefined) return true
  return Array.isArray(value) && value.length === 0
}

/** The value of `request`, as JSON. */
export function toRequestJson(request: RequestAttributes): JsonFields {
  const { user, subResource } = request
  const extra = user.extra === undefined || user.extra.size === 0 ? undefined : Object.fromEntries(user.extra)
  const userInfo = omitEmpty({ username: user.username, uid: user.uid, groups: user.groups, extra })
  return {
    uid: '',
    kind: request.kind,
    resource: request.resource,
    requestKind: request.requestKind,
    requestResource: request.requestResource,
    operation: request.operation,
    userInfo,
    object: null,
    oldObject: null,
    dryRun: request.dryRun,
    options: request.options ?? null,
    ...omitEmpty({
      subResource,
      requestSubResource: subResource,
      name: request.name,
      namespace: request.namespace,
    }),
  }
}

const visibleMetadataKeys = [
  ...['name', 'generateName', 'namespace', 'uid', 'resourceVersion', 'generation', 'deletionTimestamp'],
  ...['deletionGracePeriodSeconds', 'labels', 'annotations', 'finalizers'],
]

/** The value of `namespaceObject`, limited to the metadata fields that policies can see. */
export function toNamespaceJson(namespace: unknown): JsonFields {
  const { metadata, spec, status } = fieldsOf(namespace)
  const allMetadata = fieldsOf(metadata)
  const visibleMetadata = omitEmpty(
    Object.fromEntries(visibleMetadataKeys.map(name => [name, allMetadata[name]])),
  )
  return {
    // The API server serializes creationTimestamp even if it is unset.
    metadata: { ...visibleMetadata, creationTimestamp: allMetadata.creationTimestamp ?? null },
    spec: fieldsOf(spec),
    status: fieldsOf(status),
  }
}

/** The inputs to a policy's or webhook's expressions. */
export interface AdmissionInput {
  /** Null if the request has no object. */
  readonly object: unknown
  readonly oldObject: unknown
  /** Null if the policy has no `paramKind` or the binding has no `paramRef`. */
  readonly params: unknown
  readonly request: RequestAttributes
  /** Null for cluster-scoped requests, including requests for a Namespace. */
  readonly namespaceObject: unknown
  /** Null if the expression has no authorizer, even if its variables were compiled with one. */
  readonly authorize: AuthorizationLookup | null
  /** Values of the additional variables that a CEL variant, such as Kyverno's, declares. */
  readonly extras?: ReadonlyMap<string, Value>
}

/** Resolves variables lazily and caches them, except for `variables` itself. */
export function createActivation(input: AdmissionInput, getVariables: () => Value): Activation {
  let cache: Map<string, Result | undefined> | undefined
  const object = fromJson(input.object ?? null)
  return {
    resolve: name => {
      if (name === 'object') return object
      if (name === 'variables') return getVariables()
      cache ??= new Map()
      const cached = cache.get(name)
      if (cached !== undefined) return cached
      const value = resolveVariable(name, input)
      cache.set(name, value)
      return value
    },
  }
}

function resolveVariable(name: string, input: AdmissionInput): Result | undefined {
  const { request, authorize, namespaceObject } = input
  switch (name) {
    case 'oldObject':
      return fromJson(input.oldObject ?? null)
    case 'params':
      return fromJson(input.params ?? null)
    case 'request':
      return fromJson(toRequestJson(request))
    case 'namespaceObject':
      return fromJson(namespaceObject == null ? null : toNamespaceJson(namespaceObject))
    case 'authorizer':
      return authorize === null ? undefined : createAuthorizer(request.user, authorize)
    case 'authorizer.requestResource':
      return authorize === null
        ? undefined
        : createResourceCheck(request.user, authorize, {
            group: request.requestResource.group,
            resource: request.requestResource.resource,
            subresource: request.subResource,
            namespace: request.namespace,
            name: request.name,
          })
    default:
      return input.extras?.get(name)
  }
}
