import type { IncomingMessage, ServerResponse } from 'node:http'
import { toScale } from '#shared/apiserver/request/subresources.ts'
import type { Clock } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { Catalog } from '../catalog/catalog.ts'
import { type GroupDiscovery, toLegacyGroup, toLegacyResourceList } from '../catalog/discovery.ts'
import { getOpenApiDocument, getOpenApiIndex } from '../catalog/openapi.ts'
import type { ServedResource } from '../catalog/served.ts'
import type { SnapshotStore, StoredResource } from '../store/index.ts'
import { mediaType, readBody } from './body.ts'
import { formatObject, negotiateFormat, parseAccept } from './format.ts'
import { convertToVersion, listPage, serializeList } from './list.ts'
import { type PodLogs, sendPodLog } from './podLog.ts'
import { readFlag, readSelectors } from './query.ts'
import { sendChunks, sendJson, sendOpenApiDocument, sendText, toWarningHeaders } from './respond.ts'
import { handleReview } from './reviews.ts'
import { parseRoute, type ResourceRoute } from './route.ts'
import {
  cannotConnectToPod,
  kindNotInSnapshot,
  methodNotAllowed,
  objectNotFound,
  unknownResource,
} from './status.ts'
import { resolveEffectiveUser } from './user.ts'
import { WatchStream } from './watch.ts'
import type { WriteHandler } from './writes/index.ts'

export interface HandlerContext {
  readonly store: SnapshotStore
  readonly catalog: Catalog
  readonly clock: Clock
  readonly bookmarkIntervalMs: number
  /** The `/version` response. */
  readonly versionInfo: object
  /** The error message for rejected writes. */
  readonly readOnlyReason: string
  /** The error message for rejected dry runs. */
  readonly noDryRunReason: string
  /** Lazily loads the write handler. Null if neither writes nor dry runs are supported. */
  readonly loadWriteHandler: (() => Promise<WriteHandler>) | null
  /** If false, only dry runs are accepted. */
  readonly acceptsWrites: boolean
  /** The identity of every client. */
  readonly user: Subject
  /** Whether the snapshot includes a kind. Null if the server is not backed by a snapshot. */
  readonly snapshotHasKind: ((kind: StoredResource) => boolean) | null
  /** Null if no logs are available. */
  readonly logs: PodLogs | null
  /** Open watches, tracked so that they can be closed with the server. */
  readonly watches: Set<WatchStream>
}

interface RequestScope {
  readonly context: HandlerContext
  readonly request: IncomingMessage
  readonly response: ServerResponse
  readonly query: URLSearchParams
}

/**
 * Handles one request.
 * @throws StatusError for errors that are sent as a `Status`
 */
export async function handleRequest(
  context: HandlerContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = request.url ?? '/'
  const queryStart = url.indexOf('?')
  const path = queryStart < 0 ? url : url.slice(0, queryStart)
  const query = new URLSearchParams(queryStart < 0 ? '' : url.slice(queryStart + 1))
  const requestScope = { context, request, response, query }
  const route = parseRoute(path)
  if (route.kind !== 'resource' && request.method !== 'GET' && request.method !== 'HEAD')
    throw methodNotAllowed(context.readOnlyReason)
  switch (route.kind) {
    case 'version':
      return sendJson(response, context.versionInfo)
    case 'health':
      return context.snapshotHasKind === null ? sendText(response, 'ok') : sendNotFound(response)
    case 'discovery':
      return sendDiscovery(requestScope, route.scope)
    case 'group':
      return sendGroup(requestScope, route.group)
    case 'groupVersion':
      return sendGroupVersion(requestScope, route.group, route.version)
    case 'openApiIndex':
      return sendJson(response, getOpenApiIndex(context.catalog))
    case 'openApi': {
      const document = getOpenApiDocument(context.catalog, route.path)
      return document === null ? sendNotFound(response) : sendOpenApiDocument(request, response, document)
    }
    case 'resource':
      return sendResource(requestScope, route)
    case 'unknown':
      return sendNotFound(response)
    default:
      return assertNever(route)
  }
}

function sendNotFound(response: ServerResponse): void {
  sendText(response, '404 page not found\n', 404)
}

const aggregatedMediaType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

function wantsAggregated(request: IncomingMessage): boolean {
  return parseAccept(request.headers.accept).some(
    ({ parameters }) => parameters.get('as') === 'APIGroupDiscoveryList' && parameters.get('v') === 'v2',
  )
}

const isCore = (group: GroupDiscovery): boolean => (group.metadata.name ?? '') === ''

function sendDiscovery({ context, request, response }: RequestScope, scope: 'core' | 'named'): void {
  const { catalog } = context
  const groups = catalog.groups.filter(group => isCore(group) === (scope === 'core'))
  if (wantsAggregated(request)) {
    const etag = catalog.etags[scope]
    const headers = { 'content-type': aggregatedMediaType, 'cache-control': 'public', etag, vary: 'Accept' }
    if (request.headers['if-none-match'] === etag) {
      response.writeHead(304, headers)
      response.end()
      return
    }
    const document = {
      kind: 'APIGroupDiscoveryList',
      apiVersion: 'apidiscovery.k8s.io/v2',
      metadata: {},
      items: groups,
    }
    sendJson(response, document, 200, headers)
  } else if (scope === 'core') {
    sendJson(response, { kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs: [] })
  } else {
    sendJson(response, { kind: 'APIGroupList', apiVersion: 'v1', groups: groups.map(toLegacyGroup) })
  }
}

function findGroup(catalog: Catalog, name: string): GroupDiscovery | undefined {
  return catalog.groups.find(group => (group.metadata.name ?? '') === name)
}

function sendGroup({ context, response }: RequestScope, name: string): void {
  const group = findGroup(context.catalog, name)
  if (group === undefined) sendNotFound(response)
  else sendJson(response, { kind: 'APIGroup', apiVersion: 'v1', ...toLegacyGroup(group) })
}

function sendGroupVersion({ context, response }: RequestScope, group: string, version: string): void {
  const match = findGroup(context.catalog, group)?.versions.find(entry => entry.version === version)
  if (match === undefined) sendNotFound(response)
  else sendJson(response, toLegacyResourceList(group, match))
}

async function sendResource(requestScope: RequestScope, route: ResourceRoute): Promise<void> {
  const { context, request, response } = requestScope
  const { group, version, namespace } = route
  const versions = findGroup(context.catalog, group)?.versions ?? []
  if (!versions.some(entry => entry.version === version)) return sendNotFound(response)
  const resource = context.catalog.find(group, version, route.resource)
  if (resource === null) throw unknownResource()
  if (request.method !== 'GET' && request.method !== 'HEAD') return handleWrite(requestScope, resource, route)
  if (connectSubresources.has(route.subresource)) throw cannotConnectToPod(context.snapshotHasKind !== null)
  if (namespace !== '' && !resource.namespaced) throw unknownResource()
  if (!resource.verbs.includes('get'))
    throw methodNotAllowed('the server does not allow this method on the requested resource')
  if (route.name === '') return sendCollection(requestScope, resource, namespace)
  if (resource.namespaced && namespace === '') throw unknownResource()
  return sendObject(requestScope, resource, route)
}

const connectSubresources = new Set(['attach', 'exec', 'portforward', 'proxy'])

/** Handles POST, PUT, PATCH and DELETE, including requests like SubjectAccessReview that store nothing. */
async function handleWrite(
  requestScope: RequestScope,
  resource: ServedResource,
  route: ResourceRoute,
): Promise<void> {
  const { context, request, response, query } = requestScope
  const writeHandler = await context.loadWriteHandler?.()
  const cluster = writeHandler?.getClusterState() ?? null
  const user =
    cluster === null ? context.user : resolveEffectiveUser(request, context.user, cluster.authorize)
  if (request.method === 'POST') {
    const result = await handleReview({ resource, request, now: context.clock.now(), user, cluster })
    if (result !== null) return sendJson(response, result, 201)
  }
  if (writeHandler === undefined)
    throw methodNotAllowed(query.has('dryRun') ? context.noDryRunReason : context.readOnlyReason)
  const body = await readBody(request)
  const { isDryRun, parseWriteOptions, resolveFieldManager } = await import('./writes/index.ts')
  const options = parseWriteOptions(request.method ?? '', query, body)
  if (options === null || !(context.acceptsWrites || isDryRun(options)))
    throw methodNotAllowed(context.readOnlyReason)
  const writeRequest = {
    ...{ method: request.method ?? '', resource, route, user, body, options },
    mediaType: mediaType(request, 'application/json'),
    fieldManager: resolveFieldManager(options.fieldManager, request.headers['user-agent'] ?? ''),
    force: readFlag(query, 'force'),
    matches: readSelectors(query, resource),
  }
  const format = negotiateFormat(request.headers.accept, query.get('includeObject'), false)
  const result = await writeHandler.handle(writeRequest)
  const headers = toWarningHeaders(result.warnings)
  const responseBody = result.isResourceObject
    ? formatObject(format, resource, result.body as KubeObject, context.clock.now())
    : result.body
  sendJson(response, responseBody, result.code, headers)
}

async function sendObject(
  { context, request, response, query }: RequestScope,
  resource: ServedResource,
  route: ResourceRoute,
): Promise<void> {
  const { name, namespace, subresource } = route
  const isLog = subresource === 'log' && resource.group === '' && resource.resource === 'pods'
  if (isLog && context.logs !== null) {
    const pod = context.store.get(resource.storageResource ?? resource, namespace, name)
    if (pod === null) throw objectNotFound(resource, name)
    return sendPodLog(context.logs, pod, query, request, response, context.clock.now())
  }
  const isReadable = readableSubresources.has(subresource) && resource.subresources.includes(subresource)
  if (subresource !== '' && !isReadable) throw unknownResource()
  const format = negotiateFormat(request.headers.accept, query.get('includeObject'), false)
  const object = context.store.get(resource.storageResource ?? resource, namespace, name)
  if (object === null) throw objectNotFound(resource, name)
  if (subresource === 'scale') {
    const { serializeScale } = await import('./writes/index.ts')
    return sendJson(response, serializeScale(toScale(object)))
  }
  sendJson(response, formatObject(format, resource, convertToVersion(object, resource), context.clock.now()))
}

/** All of these except `scale` return the object itself. */
const readableSubresources = new Set(['status', 'scale', 'ephemeralcontainers', 'resize', 'approval'])

async function sendCollection(
  requestScope: RequestScope,
  resource: ServedResource,
  namespace: string,
): Promise<void> {
  const { context, request, response, query } = requestScope
  if (context.snapshotHasKind !== null && !context.snapshotHasKind(resource))
    throw kindNotInSnapshot(resource.kind)
  const isWatch = readFlag(query, 'watch')
  const format = negotiateFormat(request.headers.accept, query.get('includeObject'), !isWatch)
  const matches = readSelectors(query, resource)
  const collection = context.store.collection(resource.storageResource ?? resource)
  const common = { resource, collection, namespace, matches, query }
  if (!isWatch) {
    const page = listPage({ ...common, version: context.store.version })
    const chunks = serializeList(format, resource, page, context.clock.now(), readFlag(query, 'keepVersion'))
    return sendChunks(request, response, chunks)
  }
  const { clock, bookmarkIntervalMs } = context
  const stream = new WatchStream(
    { ...common, format, clock, bookmarkIntervalMs, currentVersion: () => context.store.version },
    response,
  )
  stream.start()
  context.watches.add(stream)
  response.once('close', () => context.watches.delete(stream))
}
