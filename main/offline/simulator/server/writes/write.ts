import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
  objectOf,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { Catalog } from '../../catalog/catalog.ts'
import type { ServedResource } from '../../catalog/served.ts'
import { toText } from '../../tables/index.ts'
import type { ObjectPredicate } from '../query.ts'
import type { ResourceRoute } from '../route.ts'
import { badRequest, cannotConnectToPod, methodNotAllowed, unknownResource } from '../status.ts'
import { isDryRun } from './options.ts'

/** An incoming write request, with its body not yet parsed. */
export interface WriteRequest {
  readonly method: string
  readonly resource: ServedResource
  readonly route: ResourceRoute
  readonly user: Subject
  readonly body: string
  /** Content-Type without parameters. */
  readonly mediaType: string
  readonly options: JsonObject
  readonly fieldManager: string
  /** For server-side apply: takes ownership of conflicting fields. */
  readonly force: boolean
  /** For deletecollection: selects the objects to delete. Null selects all. */
  readonly matches: ObjectPredicate | null
}

export type WriteVerb = 'create' | 'update' | 'patch' | 'delete' | 'deletecollection'

const methodNotAllowedMessage = 'the server does not allow this method on the requested resource'

/** @throws StatusError 404 or 405 if the resource does not support the request */
export function resolveVerb(method: string, resource: ServedResource, route: ResourceRoute): WriteVerb {
  const { name, namespace, subresource } = route
  if (namespace !== '' && !resource.namespaced) throw unknownResource()
  const verb = methodToVerb(method, name)
  const hasValidScope = !resource.namespaced || namespace !== '' || verb === 'deletecollection'
  if (verb === null || !hasValidScope) throw methodNotAllowed(methodNotAllowedMessage)
  if (subresource === '' && !resource.verbs.includes(verb)) throw methodNotAllowed(methodNotAllowedMessage)
  return verb
}

function methodToVerb(method: string, name: string): WriteVerb | null {
  if (method === 'POST') return 'create'
  if (method === 'PUT') return name === '' ? null : 'update'
  if (method === 'PATCH') return name === '' ? null : 'patch'
  if (method === 'DELETE') return name === '' ? 'deletecollection' : 'delete'
  return null
}

const connectSubresources = new Set(['exec', 'attach', 'portforward', 'proxy'])

/**
 * Returns the kind expected in the request body.
 * @throws StatusError 400, 404, 405
 */
export function resolveRequestKind(
  catalog: Catalog,
  { resource, route, options }: WriteRequest,
  verb: WriteVerb,
): GroupVersionKind {
  const { group, version, kind } = resource
  const { subresource } = route
  if (subresource === '') {
    if (verb === 'create' && route.name !== '') throw methodNotAllowed(methodNotAllowedMessage)
    return { group, version, kind }
  }
  if (connectSubresources.has(subresource))
    throw isDryRun(options) ? badRequest('dryRun is not supported') : cannotConnectToPod(false)
  const discovered = catalog.groups
    .find(({ metadata }) => (metadata.name ?? '') === group)
    ?.versions.find(entry => entry.version === version)
    ?.resources.find(entry => entry.resource === resource.resource)
    ?.subresources?.find(entry => entry.subresource === subresource)
  if (discovered === undefined) throw unknownResource()
  if (!discovered.verbs.includes(verb)) throw methodNotAllowed(methodNotAllowedMessage)
  const { responseKind } = discovered
  return responseKind.version === '' ? { group, version, kind: responseKind.kind } : responseKind
}

/** Builds the admission request. The caller fills in `object` and `oldObject`. */
export function createBaseRequest(
  write: WriteRequest,
  verb: WriteVerb,
  kind: GroupVersionKind,
): TraceRequest {
  const { resource, route, user, options } = write
  const { group, version } = resource
  const isNamespace = group === '' && resource.resource === 'namespaces'
  return {
    operation:
      verb === 'create' ? 'CREATE' : verb === 'delete' || verb === 'deletecollection' ? 'DELETE' : 'UPDATE',
    verb,
    resource: { group, version, resource: resource.resource },
    kind,
    subresource: route.subresource,
    namespace: isNamespace ? route.name : route.namespace,
    name: route.name,
    object: null,
    oldObject: null,
    options,
    user,
    dryRun: isDryRun(options),
    isObjectKnown: true,
  }
}

/**
 * Validates the body's apiVersion and kind, and sets its namespace from the URL.
 * @throws StatusError 400
 */
export function decodeObject(
  body: unknown,
  kind: GroupVersionKind,
  { route, resource }: WriteRequest,
): JsonObject {
  if (!isMapping(body))
    throw badRequest(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonType(body)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    )
  const expectedApiVersion = apiVersionOf(kind)
  const apiVersion = toText(body.apiVersion)
  const bodyKind = toText(body.kind)
  if (resource.isCustom && (apiVersion === '' || bodyKind === ''))
    throw badRequest(
      `Object '${bodyKind === '' ? 'Kind' : 'apiVersion'}' is missing in the object that was sent`,
    )
  if (apiVersion !== '' && apiVersion !== expectedApiVersion)
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${expectedApiVersion})`,
    )
  if (bodyKind !== '' && bodyKind !== kind.kind)
    throw badRequest(`the kind in the data (${bodyKind}) does not match the expected kind (${kind.kind})`)
  const object = { ...body, apiVersion: expectedApiVersion, kind: kind.kind } as JsonObject
  return ensureMatchesRoute(object, route, resource)
}

/**
 * Sets the object's namespace from the URL.
 * @throws StatusError 400 if its name or namespace conflicts with the URL
 */
function ensureMatchesRoute(object: JsonObject, route: ResourceRoute, resource: ServedResource): JsonObject {
  const metadata = objectOf(object.metadata)
  const name = toText(metadata.name)
  if (route.name !== '' && name !== '' && name !== route.name)
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${route.name})`)
  const namespace = toText(metadata.namespace)
  if (resource.namespaced && namespace !== '' && namespace !== route.namespace)
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request')
  if (object.metadata !== undefined && !isMapping(object.metadata)) return object
  return {
    ...object,
    metadata: { ...metadata, ...(resource.namespaced ? { namespace: route.namespace } : {}) },
  }
}

function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  return typeof value === 'boolean' ? 'bool' : value === null ? 'null' : typeof value
}
