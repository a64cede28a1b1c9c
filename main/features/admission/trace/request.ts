import { allowsCreateOnUpdate, subresourceKind, toScale } from '#shared/apiserver/request/subresources.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import {
  apiVersionOf,
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
  type KubeObject,
  type ObjectListState,
  type ObjectRef,
  parseApiVersion,
  type ResourceInfo,
  stringOf,
  toResource,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { invalidManifest, type ManifestError, type ManifestObject } from './manifest.ts'

export interface RequestInputs {
  readonly query: TraceQuery
  readonly info: ResourceInfo
  /** The object in the manifest, if any. */
  readonly manifest: ManifestObject | null
  /** The existing object, if the user provided it. */
  readonly oldManifest: ManifestObject | null
  /** The list from the cluster in which to look up the existing object. */
  readonly storedList: ObjectListState
  readonly user: Subject
  readonly dryRun: boolean
  /** The API server's minor version. */
  readonly minor?: number
}

type Target = { readonly namespace: string; readonly name: string }

export type RequestResult =
  | { readonly type: 'request'; readonly request: TraceRequest }
  | { readonly type: 'loading' }
  | { readonly type: 'invalid'; readonly problem: ManifestError }

/** The request's namespace and name. Missing values come from the object. */
export function resolveTarget({
  query,
  info,
  manifest,
}: Pick<RequestInputs, 'query' | 'info' | 'manifest'>): Target {
  const metadata = fieldsOf(manifest?.object.metadata)
  const isCreate = query.operation === 'CREATE' && query.subresource === ''
  const objectName = stringOf(metadata.name)
  const name = isCreate ? objectName || query.name : query.name || objectName
  if (!info.namespaced) return { namespace: '', name }
  return { namespace: query.namespace || stringOf(metadata.namespace) || 'default', name }
}

/** Whether the existing object must be read from the cluster. */
export function needsStoredObject({ operation, object, old, subresource, name }: TraceQuery): boolean {
  if (old !== undefined) return false
  if (object.type === 'stored') return operation !== 'CONNECT'
  if (operation === 'UPDATE') return object.type === 'text'
  return operation === 'DELETE' && (object.type === 'text' || (name !== '' && subresource === ''))
}

export function buildTraceRequest(inputs: RequestInputs): RequestResult {
  const { query, info } = inputs
  const kind = getRequestKind(info, query.subresource)
  if (kind === null) {
    const message = `The API server does not serve subresource “${query.subresource}” of ${info.resource}.`
    return invalidRequest('gone', message)
  }
  const target = resolveTarget(inputs)
  const mismatch = findMismatch(inputs, kind, target)
  if (mismatch !== null) return mismatch
  if (query.object.type !== 'unknown' && query.operation !== 'CREATE' && target.name === '')
    return invalidRequest('invalid', 'Specify the name of the object.')
  const old = needsStoredObject(query)
    ? findStoredObject(inputs, target.name)
    : { object: (inputs.oldManifest?.object ?? null) as KubeObject | null }
  if ('type' in old) return old
  return assembleRequest(inputs, kind, target, old.object)
}

function assembleRequest(
  inputs: RequestInputs,
  kind: GroupVersionKind,
  target: Target,
  existing: KubeObject | null,
): RequestResult {
  const { query, info, manifest, user, dryRun, minor } = inputs
  const { operation, subresource } = query
  const skeleton = { apiVersion: apiVersionOf(kind), kind: kind.kind, metadata: targetMetadata(target, info) }
  const body =
    manifest !== null
      ? withTarget(manifest.object, target, info)
      : query.object.type === 'stored' && existing !== null
        ? asSubresource(withoutManagedFields(existing), subresource)
        : skeleton
  const old = existing === null ? null : asSubresource(existing, subresource)
  const isNew =
    operation === 'CREATE' || (operation === 'UPDATE' && existing === null && needsStoredObject(query))
  const canCreate = subresource === '' && (query.isPatch === true || allowsCreateOnUpdate(info))
  if (operation === 'UPDATE' && isNew && !canCreate)
    return invalidRequest('gone', `${info.resource} "${target.name}" not found`)
  if (operation === 'DELETE' && existing === null && query.object.type === 'stored')
    return invalidRequest('gone', `${info.resource} "${target.name}" not found`)
  return {
    type: 'request',
    request: {
      operation: isNew ? 'CREATE' : operation,
      verb: verbOf(query, minor),
      resource: toResource(info),
      kind,
      subresource,
      namespace: info.group === '' && info.resource === 'namespaces' ? target.name : target.namespace,
      name: target.name,
      object: operation === 'DELETE' ? null : asJson(body),
      oldObject:
        isNew || operation === 'CONNECT' ? null : asJson(old ?? (operation === 'DELETE' ? body : skeleton)),
      options:
        operation === 'CONNECT' ? null : buildOptions(query.isPatch && isNew ? 'CREATE' : operation, dryRun),
      user,
      dryRun,
      isObjectKnown: query.object.type !== 'unknown',
    },
  }
}

/** The kind of the request body. Null if the subresource does not exist. */
export function getRequestKind(info: ResourceInfo, subresource: string): GroupVersionKind | null {
  const { group, version, kind } = info
  if (subresource === '') return { group, version, kind }
  const match = info.subresources.find(({ name }) => name === subresource)
  return match === undefined ? null : subresourceKind(info, match.kind)
}

/** Checks that the object matches the request URL. Uses the API server's error message where one exists. */
function findMismatch(
  { query, info, manifest }: RequestInputs,
  kind: GroupVersionKind,
  target: Target,
): RequestResult | null {
  if (manifest === null) return null
  const mismatch = (field: string, message: string): RequestResult => ({
    type: 'invalid',
    problem: { ...invalidManifest(message, manifest.line).problem, field },
  })
  const { apiVersion, kind: objectKind } = manifest.object
  const expected = `${apiVersionOf(kind)} ${kind.kind}`
  if (typeof apiVersion !== 'string' || typeof objectKind !== 'string' || objectKind === '')
    return mismatch(
      typeof apiVersion === 'string' ? 'kind' : 'apiVersion',
      `The object is missing apiVersion or kind. Expected ${expected}.`,
    )
  if (apiVersion !== apiVersionOf(kind) || objectKind !== kind.kind)
    return mismatch(
      objectKind === kind.kind ? 'apiVersion' : 'kind',
      `The object is ${apiVersion} ${objectKind}, but the request is for ${expected}.`,
    )
  const { metadata } = manifest.object
  if (metadata !== undefined && metadata !== null && !isMapping(metadata))
    return mismatch('metadata', 'The object’s metadata must be a mapping.')
  const objectMetadata = fieldsOf(metadata)
  const objectNamespace = stringOf(objectMetadata.namespace)
  if (info.namespaced && objectNamespace !== '' && objectNamespace !== target.namespace)
    return mismatch(
      'metadata.namespace',
      `The namespace of the object (${objectNamespace}) does not match the namespace of the request (${target.namespace}).`,
    )
  const objectName = stringOf(objectMetadata.name)
  if (query.operation !== 'CREATE' && objectName !== '' && objectName !== target.name)
    return mismatch(
      'metadata.name',
      `The name of the object (${objectName}) does not match the name of the request (${target.name}).`,
    )
  return null
}

type OldObjectResult = { readonly object: KubeObject | null } | Exclude<RequestResult, { type: 'request' }>

function findStoredObject(
  { storedList, info, manifest, query }: RequestInputs,
  name: string,
): OldObjectResult {
  switch (storedList.state) {
    case 'loading':
      return { type: 'loading' }
    case 'unreadable':
      return { type: 'invalid', problem: { error: storedList.error } }
    case 'notServed':
      return invalidRequest('gone', `The API server does not serve ${info.resource}.`)
    case 'known': {
      const match = storedList.items.find(item => item.metadata.name === name)
      if (match !== undefined) return { object: match }
      // The list is partial, so assume that the object exists and matches the manifest.
      if (query.operation === 'DELETE' && manifest !== null && storedList.partialError !== undefined)
        return { object: manifest.object as unknown as KubeObject }
      if (storedList.partialError !== undefined)
        return { type: 'invalid', problem: { error: storedList.partialError } }
      return query.operation === 'UPDATE' && query.object.type === 'text'
        ? { object: null }
        : invalidRequest('gone', `${info.resource} "${name}" not found`)
    }
  }
}

function verbOf({ operation, subresource, isPatch }: TraceQuery, minor: number | undefined): string {
  if (operation === 'CONNECT') return getConnectVerb(subresource, minor)
  return operation === 'UPDATE' && isPatch === true ? 'patch' : operation.toLowerCase()
}

function buildOptions(operation: 'CREATE' | 'UPDATE' | 'DELETE', dryRun: boolean): JsonObject {
  const kind = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' }[operation]
  return {
    kind,
    apiVersion: 'meta.k8s.io/v1',
    ...(dryRun ? { dryRun: ['All'] } : {}),
    ...(dryRun && operation !== 'DELETE' ? { fieldManager: 'gatehouse' } : {}),
  }
}

/** The object with the namespace and name from the URL, as the API server decodes it. */
function withTarget(object: Fields, target: Target, info: ResourceInfo): Fields {
  const metadata = isMapping(object.metadata) ? object.metadata : {}
  const hasGeneratedName = stringOf(metadata.generateName) !== '' && stringOf(metadata.name) === ''
  const { name, namespace } = targetMetadata(target, info)
  return {
    ...object,
    metadata: {
      ...metadata,
      ...(name === undefined || hasGeneratedName ? {} : { name }),
      ...(namespace === undefined ? {} : { namespace }),
    },
  }
}

function targetMetadata({ namespace, name }: Target, info: ResourceInfo): Partial<Target> {
  return { ...(name === '' ? {} : { name }), ...(info.namespaced ? { namespace } : {}) }
}

function asSubresource(stored: KubeObject, subresource: string): Fields {
  return subresource === 'scale' ? toScale(stored) : stored
}

const asJson = (value: object): JsonObject => value as unknown as JsonObject

/** The resource for an object in a file. Null if there is none, or if several subresources accept it. */
export function findResourceForObject(
  resources: readonly ResourceInfo[],
  object: Fields,
  subresource: string,
): ResourceInfo | null {
  const { group, version } = parseApiVersion(stringOf(object.apiVersion))
  const kind = stringOf(object.kind)
  const isKind = (info: GroupVersionKind): boolean =>
    info.group === group && info.version === version && info.kind === kind
  const mainResource = resources.find(isKind)
  if (mainResource !== undefined || subresource === '') return mainResource ?? null
  const candidates = resources.filter(info =>
    info.subresources.some(entry => entry.name === subresource && isKind(subresourceKind(info, entry.kind))),
  )
  return candidates.length === 1 ? (candidates[0] ?? null) : null
}

/** The first minor version whose kubectl opens streams with a WebSocket GET by default (KEP 4006). */
const firstWebSocketMinor = 31

/** The verb that kubectl of the server's version uses to connect. Before 1.31, streams began with a POST. */
function getConnectVerb(subresource: string, minor: number = firstWebSocketMinor): string {
  return subresource === 'proxy' || minor >= firstWebSocketMinor ? 'get' : 'create'
}

function invalidRequest(kind: AppErrorBody['kind'], message: string) {
  return { type: 'invalid', problem: { error: { kind, message } } } as const
}

/** A request from the current user to create `object`, with unknown webhook responses. */
export function buildCreateQuery(ref: ObjectRef, object: object): TraceQuery {
  const input = { type: 'text', text: JSON.stringify(object) } as const
  return {
    ...ref,
    operation: 'CREATE',
    subresource: '',
    object: input,
    user: null,
    assumeWebhooks: 'unknown',
  }
}
