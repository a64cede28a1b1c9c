import { bisect } from '#shared/async/index.ts'
import { apiVersionOf, fieldsOf, type KubeObject, tryParseJson } from '#shared/kube/index.ts'
import type { ServedResource } from '../catalog/served.ts'
import { type Collection, keyOf, type StoredObject, unpack } from '../store/index.ts'
import { formatListItem, type ResponseFormat } from './format.ts'
import { type ObjectPredicate, readCount, readResourceVersion } from './query.ts'
import {
  badRequest,
  continueExpired,
  forbiddenVersionMatch,
  unsupportedOption,
  versionTooLarge,
  versionTooOld,
} from './status.ts'

export interface ListRequest {
  readonly resource: ServedResource
  readonly collection: Collection
  readonly namespace: string
  readonly matches: ObjectPredicate | null
  readonly query: URLSearchParams
  /** The store's current resourceVersion. */
  readonly version: number
}

export interface ListPage {
  readonly objects: readonly StoredObject[]
  readonly version: number
  readonly continueToken: string
  /** The number of objects after this page. Null on the last page or if a selector is used. */
  readonly remaining: number | null
}

/** The content of a continue token: the list's resourceVersion and the last key returned. */
interface Cursor {
  readonly version: number
  readonly lastKey: string
}

/** @throws StatusError 400, 410, 422 and 504 as the real server does */
export function listPage(request: ListRequest): ListPage {
  const { matches, query } = request
  const cursor = decodeToken(query.get('continue') ?? '')
  const { objects, version } = cursor === null ? startList(request) : resumeList(request, cursor)
  const lastKey = cursor?.lastKey ?? ''
  const rest = lastKey === '' ? objects : objects.slice(findIndexAfter(objects, lastKey))
  const limit = readCount(query, 'limit') ?? 0
  const matching = matches === null ? rest : takeMatching(rest, matches, limit)
  if (limit === 0 || matching.length <= limit)
    return { objects: matching, version, continueToken: '', remaining: null }
  const last = matching[limit - 1]
  return {
    objects: matching.slice(0, limit),
    version,
    continueToken: last === undefined ? '' : encodeToken({ version, lastKey: keyOf(last) }),
    remaining: matches === null ? matching.length - limit : null,
  }
}

/** Stops after `limit + 1` matches, which is enough to detect another page. A limit of 0 means no limit. */
function takeMatching(
  objects: readonly StoredObject[],
  matches: ObjectPredicate,
  limit: number,
): readonly StoredObject[] {
  if (limit === 0) return objects.filter(stored => matches(unpack(stored)))
  const results: StoredObject[] = []
  for (const stored of objects) {
    if (matches(unpack(stored))) results.push(stored)
    if (results.length > limit) break
  }
  return results
}

interface ListState {
  readonly objects: readonly StoredObject[]
  readonly version: number
}

function startList({ collection, namespace, query, version }: ListRequest): ListState {
  const requested = readResourceVersion(query)
  const versionMatch = query.get('resourceVersionMatch') ?? ''
  const supported = ['Exact', 'NotOlderThan', '']
  if (!supported.includes(versionMatch))
    throw unsupportedOption('ListOptions', 'resourceVersionMatch', versionMatch, supported)
  if (versionMatch !== '' && requested === null)
    throw forbiddenVersionMatch('resourceVersionMatch is forbidden unless resourceVersion is provided')
  if (requested !== null && requested > version) throw versionTooLarge(requested, version)
  if (versionMatch !== 'Exact' || requested === null)
    return { objects: collection.listStored(namespace), version }
  const objects = collection.listStoredAt(requested, namespace)
  if (objects === null) throw versionTooOld(requested, collection.history.minVersion)
  return { objects, version: requested }
}

function resumeList({ collection, namespace, version }: ListRequest, cursor: Cursor): ListState {
  // Version -1 comes from an expired-token error, and continues the list at the current version.
  if (cursor.version < 0) return { objects: collection.listStored(namespace), version }
  const objects = collection.listStoredAt(cursor.version, namespace)
  if (objects === null) throw continueExpired(encodeToken({ version: -1, lastKey: cursor.lastKey }))
  return { objects, version: cursor.version }
}

function findIndexAfter(objects: readonly StoredObject[], key: string): number {
  return bisect(objects.length, index => objects[index] === undefined || keyOf(objects[index]) > key)
}

function encodeToken({ version, lastKey }: Cursor): string {
  return Buffer.from(JSON.stringify({ v: 'meta.k8s.io/v1', rv: version, start: lastKey })).toString(
    'base64url',
  )
}

function decodeToken(token: string): Cursor | null {
  if (token === '') return null
  const { rv, start } = fieldsOf(tryParseJson(Buffer.from(token, 'base64url').toString('utf8')))
  if (typeof rv === 'number' && typeof start === 'string') return { version: rv, lastKey: start }
  throw badRequest('invalid continue token: continue key is not valid')
}

/** Converts a custom resource to the requested API version by changing only its apiVersion. */
export function convertToVersion(object: KubeObject, resource: ServedResource): KubeObject {
  const apiVersion = apiVersionOf(resource)
  return !resource.isCustom || object.apiVersion === apiVersion ? object : { ...object, apiVersion }
}

const chunkSize = 64 * 1024

/** Serializes a list in chunks, to avoid the maximum string length. */
export function* serializeList(
  format: ResponseFormat,
  resource: ServedResource,
  page: ListPage,
  now: number,
  keepVersion = false,
): Generator<string> {
  const metadata = {
    resourceVersion: String(page.version),
    ...(page.continueToken === '' ? {} : { continue: page.continueToken }),
    ...(page.remaining === null ? {} : { remainingItemCount: page.remaining }),
  }
  const columnDefinitions = format.kind === 'table' ? resource.columns : undefined
  const envelope = { ...getListTypeMeta(format, resource), metadata, columnDefinitions }
  if (format.kind === 'table' && page.objects.length === 0 && isDefaultTable(resource)) {
    yield JSON.stringify({ ...envelope, rows: null })
    return
  }
  let chunk = JSON.stringify(envelope).slice(0, -1)
  chunk += format.kind === 'table' ? ',"rows":[' : ',"items":['
  let separator = ''
  for (const stored of page.objects) {
    const object = keepVersion ? unpack(stored) : convertToVersion(unpack(stored), resource)
    chunk += separator + JSON.stringify(formatListItem(format, resource, object, now))
    separator = ','
    if (chunk.length > chunkSize) {
      yield chunk
      chunk = ''
    }
  }
  yield `${chunk}]}`
}

function getListTypeMeta(format: ResponseFormat, { group, version, kind }: ServedResource): object {
  switch (format.kind) {
    case 'object':
      return { kind: `${kind}List`, apiVersion: group === '' ? version : `${group}/${version}` }
    case 'metadata':
      return { kind: 'PartialObjectMetadataList', apiVersion: 'meta.k8s.io/v1' }
    case 'table':
      return { kind: 'Table', apiVersion: 'meta.k8s.io/v1' }
  }
}

/** For kinds that use the default Table printer, the API server returns `rows: null` when empty. */
function isDefaultTable({ columns }: ServedResource): boolean {
  return columns.some(({ name, type }) => name === 'Created At' && type === 'date')
}
