import { createsOnUpdate, scaleOf, subresourceKind } from '#shared/apiserver/request/subresources.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { TraceQuestion } from '#shared/ipc/index.ts'
import {
  apiVersionOf,
  type Fields,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
  type Known,
  type KubeObject,
  parseApiVersion,
  type ResourceInfo,
  stringOf,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { ManifestObject, Unreadable } from './manifest.ts'

export interface RequestInputs {
  readonly question: TraceQuestion
  readonly info: ResourceInfo
  /** The object in the manifest, if any. */
  readonly object: ManifestObject | null
  /** The existing object, if the user provided it. */
  readonly old: ManifestObject | null
  /** The existing object in the cluster. */
  readonly stored: Known
  readonly user: Subject
  readonly dryRun: boolean
  /** The API server's minor version. */
  readonly minor?: number
}

export type RequestResult =
  | { readonly type: 'request'; readonly request: TraceRequest }
  | { readonly type: 'reading' }
  | { readonly type: 'invalid'; readonly problem: Unreadable }

/** The request's namespace and name. Missing values come from the object. */
export function placeOf({ question, info, object }: Pick<RequestInputs, 'question' | 'info' | 'object'>): {
  readonly namespace: string
  readonly name: string
} {
  const metadata = metadataOf(object)
  const isCreate = question.operation === 'CREATE' && question.subresource === ''
  const ownName = stringOf(metadata.name)
  const name = isCreate ? ownName || question.name : question.name || ownName
  if (!info.namespaced) return { namespace: '', name }
  return { namespace: question.namespace || stringOf(metadata.namespace) || 'default', name }
}

/** Whether the existing object must be read from the cluster. */
export function needsStored({ operation, object, old, subresource, name }: TraceQuestion): boolean {
  if (old !== undefined) return false
  if (object.type === 'stored') return operation !== 'CONNECT'
  if (operation === 'UPDATE') return object.type === 'text'
  return operation === 'DELETE' && (object.type === 'text' || (name !== '' && subresource === ''))
}

/** Builds the request, or explains why it is invalid. */
export function requestOf(inputs: RequestInputs): RequestResult {
  const { question, info } = inputs
  const kind = requestKind(info, question.subresource)
  if (kind === null)
    return refused(
      'gone',
      `The API server does not serve subresource “${question.subresource}” of ${info.resource}.`,
    )
  const place = placeOf(inputs)
  const mismatch = mismatchOf(inputs, kind, place)
  if (mismatch !== null) return mismatch
  if (question.object.type !== 'unknown' && question.operation !== 'CREATE' && place.name === '')
    return refused('invalid', 'Specify the name of the object.')
  const old = needsStored(question) ? storedObject(inputs, place.name) : givenOld(inputs)
  if ('type' in old) return old
  return built(inputs, kind, place, old.object)
}

function built(
  inputs: RequestInputs,
  kind: GroupVersionKind,
  place: { readonly namespace: string; readonly name: string },
  stored: KubeObject | null,
): RequestResult {
  const { question, info, object, user, dryRun, minor } = inputs
  const { operation, subresource } = question
  const frame = { apiVersion: apiVersionOf(kind), kind: kind.kind, metadata: named(place, info) }
  const sent =
    object !== null
      ? placed(object.object, place, info)
      : question.object.type === 'stored' && stored !== null
        ? withoutManaged(asSubresource(stored, subresource))
        : frame
  const old = stored === null ? null : asSubresource(stored, subresource)
  const isNew = operation === 'CREATE' || (operation === 'UPDATE' && stored === null && needsStored(question))
  const mayCreate = subresource === '' && (question.isPatch === true || createsOnUpdate(info))
  if (operation === 'UPDATE' && isNew && !mayCreate)
    return refused('gone', `${info.resource} "${place.name}" not found`)
  if (operation === 'DELETE' && stored === null && question.object.type === 'stored')
    return refused('gone', `${info.resource} "${place.name}" not found`)
  const { group, version, resource } = info
  const actual = isNew ? 'CREATE' : operation
  return {
    type: 'request',
    request: {
      operation: actual,
      verb: verbOf(question, minor),
      resource: { group, version, resource },
      kind,
      subresource,
      namespace: group === '' && resource === 'namespaces' ? place.name : place.namespace,
      name: place.name,
      object: operation === 'DELETE' ? null : asJson(sent),
      oldObject:
        isNew || operation === 'CONNECT' ? null : asJson(old ?? (operation === 'DELETE' ? sent : frame)),
      options:
        operation === 'CONNECT'
          ? null
          : optionsOf(question.isPatch === true && isNew ? 'CREATE' : operation, dryRun),
      user,
      dryRun,
      isObjectKnown: question.object.type !== 'unknown',
    },
  }
}

/** The kind of the request body. Null if the subresource does not exist. */
export function requestKind(info: ResourceInfo, subresource: string): GroupVersionKind | null {
  const { group, version, kind } = info
  if (subresource === '') return { group, version, kind }
  const found = info.subresources.find(({ name }) => name === subresource)
  return found === undefined ? null : subresourceKind(info, found.kind)
}

/** Checks that the object matches the request URL. Uses the API server's error message where one exists. */
function mismatchOf(
  { question, info, object }: RequestInputs,
  kind: GroupVersionKind,
  place: { readonly namespace: string; readonly name: string },
): RequestResult | null {
  if (object === null) return null
  const { apiVersion, kind: given } = object.object
  const wanted = `${apiVersionOf(kind)} ${kind.kind}`
  if (typeof apiVersion !== 'string' || typeof given !== 'string' || given === '')
    return refused(
      'invalid',
      `The object is missing apiVersion or kind. Expected ${wanted}.`,
      object,
      typeof apiVersion === 'string' ? 'kind' : 'apiVersion',
    )
  if (apiVersion !== apiVersionOf(kind) || given !== kind.kind)
    return refused(
      'invalid',
      `The object is ${apiVersion} ${given}, but the request is for ${wanted}.`,
      object,
      given === kind.kind ? 'apiVersion' : 'kind',
    )
  const { metadata } = object.object
  if (metadata !== undefined && metadata !== null && !isMapping(metadata))
    return refused('invalid', 'The object’s metadata must be a mapping.', object, 'metadata')
  const own = metadataOf(object)
  const ownNamespace = stringOf(own.namespace)
  if (info.namespaced && ownNamespace !== '' && ownNamespace !== place.namespace)
    return refused(
      'invalid',
      `The namespace of the object (${ownNamespace}) does not match the namespace of the request (${place.namespace}).`,
      object,
      'metadata.namespace',
    )
  const ownName = stringOf(own.name)
  if (question.operation !== 'CREATE' && ownName !== '' && ownName !== place.name)
    return refused(
      'invalid',
      `The name of the object (${ownName}) does not match the name of the request (${place.name}).`,
      object,
      'metadata.name',
    )
  return null
}

type Old = { readonly object: KubeObject | null } | Exclude<RequestResult, { type: 'request' }>

function givenOld({ old }: RequestInputs): Old {
  return { object: old === null ? null : (old.object as unknown as KubeObject) }
}

function storedObject({ stored, info, object, question }: RequestInputs, name: string): Old {
  switch (stored.state) {
    case 'loading':
      return { type: 'reading' }
    case 'unreadable':
      return { type: 'invalid', problem: { error: stored.error } }
    case 'notServed':
      return refusedOld('gone', `The API server does not serve ${info.resource}.`)
    case 'known': {
      const found = stored.items.find(item => item.metadata.name === name)
      if (found !== undefined) return { object: found }
      // The object may exist outside the partial list, so use the manifest in its place.
      if (question.operation === 'DELETE' && object !== null && stored.partial !== undefined)
        return { object: object.object as unknown as KubeObject }
      if (stored.partial !== undefined) return { type: 'invalid', problem: { error: stored.partial } }
      return question.operation === 'UPDATE' && question.object.type === 'text'
        ? { object: null }
        : refusedOld('gone', `${info.resource} "${name}" not found`)
    }
  }
}

function refusedOld(kind: AppErrorBody['kind'], message: string): Exclude<Old, { object: unknown }> {
  return { type: 'invalid', problem: { error: { kind, message } } }
}

function refused(
  kind: AppErrorBody['kind'],
  message: string,
  at?: ManifestObject,
  field?: string,
): RequestResult {
  const place =
    at === undefined ? {} : { line: at.line, column: 1, ...(field === undefined ? {} : { field }) }
  return { type: 'invalid', problem: { error: { kind, message }, ...place } }
}

function verbOf({ operation, subresource, isPatch }: TraceQuestion, minor: number | undefined): string {
  switch (operation) {
    case 'CREATE':
      return 'create'
    case 'UPDATE':
      return isPatch === true ? 'patch' : 'update'
    case 'DELETE':
      return 'delete'
    case 'CONNECT':
      return connectVerb(subresource, minor)
  }
}

function optionsOf(operation: 'CREATE' | 'UPDATE' | 'DELETE', dryRun: boolean): JsonObject {
  const kind = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' }[operation]
  return {
    kind,
    apiVersion: 'meta.k8s.io/v1',
    ...(dryRun ? { dryRun: ['All'] } : {}),
    ...(dryRun && operation !== 'DELETE' ? { fieldManager: 'gatehouse' } : {}),
  }
}

/** The object with the namespace and name from the URL, as the API server decodes it. */
function placed(
  object: Fields,
  place: { readonly namespace: string; readonly name: string },
  info: ResourceInfo,
): Fields {
  const metadata = isMapping(object.metadata) ? object.metadata : {}
  const generated = stringOf(metadata.generateName) !== '' && stringOf(metadata.name) === ''
  const { name, namespace } = named(place, info)
  return {
    ...object,
    metadata: {
      ...metadata,
      ...(name === undefined || generated ? {} : { name }),
      ...(namespace === undefined ? {} : { namespace }),
    },
  }
}

function named(
  { namespace, name }: { readonly namespace: string; readonly name: string },
  info: ResourceInfo,
): { readonly name?: string; readonly namespace?: string } {
  return { ...(name === '' ? {} : { name }), ...(info.namespaced ? { namespace } : {}) }
}

function asSubresource(stored: KubeObject, subresource: string): Fields {
  return subresource === 'scale' ? scaleOf(stored) : stored
}

function withoutManaged(object: Fields): Fields {
  if (!isMapping(object.metadata) || object.metadata.managedFields === undefined) return object
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

function metadataOf(object: ManifestObject | null): Fields {
  const metadata = object?.object.metadata
  return isMapping(metadata) ? metadata : {}
}

const asJson = (value: object): JsonObject => value as unknown as JsonObject

/** The resource for an object in a file. Null if there is none, or if several subresources accept it. */
export function resourceOfObject(
  resources: readonly ResourceInfo[],
  object: Fields,
  subresource: string,
): ResourceInfo | null {
  const { group, version } = parseApiVersion(stringOf(object.apiVersion))
  const kind = stringOf(object.kind)
  const isKind = (info: GroupVersionKind): boolean =>
    info.group === group && info.version === version && info.kind === kind
  const main = resources.find(isKind)
  if (main !== undefined || subresource === '') return main ?? null
  const taking = resources.filter(info =>
    info.subresources.some(each => each.name === subresource && isKind(subresourceKind(info, each.kind))),
  )
  return taking.length === 1 ? (taking[0] ?? null) : null
}

/** The first minor version whose kubectl opens streams with a WebSocket GET by default (KEP 4006). */
const firstOfWebSockets = 31

/** The verb that kubectl of the server's version uses to connect. Before 1.31, streams began with a POST. */
function connectVerb(subresource: string, minor: number = firstOfWebSockets): string {
  return subresource === 'proxy' || minor >= firstOfWebSockets ? 'get' : 'create'
}
