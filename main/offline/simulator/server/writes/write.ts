import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { Catalog } from '../../catalog/catalog.ts'
import type { ServedResource } from '../../catalog/served.ts'
import { text } from '../../tables/index.ts'
import type { Matches } from '../query.ts'
import type { ResourceRoute } from '../route.ts'
import { badRequest, notAllowed, nothingRuns, unknownResource } from '../status.ts'
import { isDryRun } from './options.ts'

/** An incoming write request, with its body not yet parsed. */
export interface Write {
  readonly method: string
  readonly resource: ServedResource
  readonly route: ResourceRoute
  readonly user: Subject
  readonly body: string
  /** Content-Type without parameters. */
  readonly mediaType: string
  readonly options: JsonObject
  /** The field manager. */
  readonly manager: string
  /** For server-side apply: takes ownership of conflicting fields. */
  readonly force: boolean
  /** For deletecollection: selects the objects to delete. Null selects all. */
  readonly matches: Matches | null
}

export type WriteVerb = 'create' | 'update' | 'patch' | 'delete' | 'deletecollection'

const notHere = 'the server does not allow this method on the requested resource'

/** @throws StatusError 404 or 405 if the resource does not support the request */
export function verbOf(method: string, resource: ServedResource, route: ResourceRoute): WriteVerb {
  const { name, namespace, subresource } = route
  if (namespace !== '' && !resource.namespaced) throw unknownResource()
  const verb = byMethod(method, name)
  const isPlaced = !resource.namespaced || namespace !== '' || verb === 'deletecollection'
  if (verb === null || !isPlaced) throw notAllowed(notHere)
  if (subresource === '' && !resource.verbs.includes(verb)) throw notAllowed(notHere)
  return verb
}

function byMethod(method: string, name: string): WriteVerb | null {
  switch (method) {
    case 'POST':
      return 'create'
    case 'PUT':
      return name === '' ? null : 'update'
    case 'PATCH':
      return name === '' ? null : 'patch'
    case 'DELETE':
      return name === '' ? 'deletecollection' : 'delete'
    default:
      return null
  }
}

const connections = new Set(['exec', 'attach', 'portforward', 'proxy'])

/**
 * Returns the kind expected in the request body.
 * @throws StatusError 400, 404, 405
 */
export function sentKind(
  catalog: Catalog,
  { resource, route, options }: Write,
  verb: WriteVerb,
): GroupVersionKind {
  const { group, version, kind } = resource
  const { subresource } = route
  if (subresource === '') {
    if (verb === 'create' && route.name !== '') throw notAllowed(notHere)
    return { group, version, kind }
  }
  if (connections.has(subresource))
    throw isDryRun(options) ? badRequest('dryRun is not supported') : nothingRuns(false)
  const found = catalog.groups
    .find(({ metadata }) => (metadata.name ?? '') === group)
    ?.versions.find(each => each.version === version)
    ?.resources.find(each => each.resource === resource.resource)
    ?.subresources?.find(each => each.subresource === subresource)
  if (found === undefined) throw unknownResource()
  if (!found.verbs.includes(verb)) throw notAllowed(notHere)
  const { responseKind } = found
  return responseKind.version === '' ? { group, version, kind: responseKind.kind } : responseKind
}

/** Builds the admission request, without the objects. */
export function frameOf(write: Write, verb: WriteVerb, kind: GroupVersionKind): TraceRequest {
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
export function sentObject(body: unknown, kind: GroupVersionKind, { route, resource }: Write): JsonObject {
  if (!isMapping(body))
    throw badRequest(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonType(body)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    )
  const expected = apiVersionOf(kind)
  const apiVersion = text(body.apiVersion)
  const sent = text(body.kind)
  if (resource.isCustom && (apiVersion === '' || sent === ''))
    throw badRequest(`Object '${sent === '' ? 'Kind' : 'apiVersion'}' is missing in the object that was sent`)
  if (apiVersion !== '' && apiVersion !== expected)
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${expected})`,
    )
  if (sent !== '' && sent !== kind.kind)
    throw badRequest(`the kind in the data (${sent}) does not match the expected kind (${kind.kind})`)
  return placed({ ...body, apiVersion: expected, kind: kind.kind } as JsonObject, route, resource)
}

/**
 * Sets the object's namespace from the URL.
 * @throws StatusError 400 if its name or namespace conflicts with the URL
 */
export function placed(object: JsonObject, route: ResourceRoute, resource: ServedResource): JsonObject {
  const metadata = fieldsOf(object.metadata) as JsonObject
  const name = text(metadata.name)
  if (route.name !== '' && name !== '' && name !== route.name)
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${route.name})`)
  const namespace = text(metadata.namespace)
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
