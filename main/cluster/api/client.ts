import { type ClusterSession, selfAccessReviewRequest } from '#main/cluster/session/index.ts'
import { type Clock, mapConcurrent } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import {
  apiVersionOf,
  fieldsOf,
  type KubeObject,
  listOf,
  type ObjectRef,
  parseJsonExact,
  type Resource,
  type ResourceInfo,
  stringOf,
} from '#shared/kube/index.ts'
import { DiscoveryCache } from './discovery.ts'
import { resourcePath } from './paths.ts'
import { OpenApiSchemas } from './schemas.ts'
import type { ApiClient, ListOptions, ObjectList } from './types.ts'

const maxConcurrentReviews = 8

const metadataAccept = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json'

/** Creates the API client for a session. Discovery starts as soon as the session is ready. */
export function createApi(session: ClusterSession, { clock }: { readonly clock: Clock }): ApiClient {
  const discovery = new DiscoveryCache(session, clock)
  const schemas = new OpenApiSchemas(session)
  const getResources = (): readonly ResourceInfo[] => discovery.value.get().resources
  discovery.value.subscribe(({ resources }) => session.ownReads.setServedResources(resources))
  return {
    context: session.context,
    session,
    discovery: discovery.value,
    refreshDiscovery: () => discovery.refresh(),
    find: resource => getResources().find(info => isSameResource(info, resource)) ?? null,
    findKind: (group, kind) => {
      const versions = getResources().filter(info => info.group === group && info.kind === kind)
      return versions.find(({ preferred }) => preferred) ?? versions[0] ?? null
    },
    get: (ref, signal) => getObject(session, ref, signal),
    list: (resource, options = {}) => listObjects(session, resource, options),
    schema: (group, version, kind) => schemas.getSchema(group, version, kind),
    allowedNamespaces: (verb, resource, candidates) => allowedNamespaces(session, verb, resource, candidates),
    close: () => discovery.close(),
  }
}

function isSameResource(a: Resource, b: Resource): boolean {
  return a.group === b.group && a.version === b.version && a.resource === b.resource
}

async function getObject(session: ClusterSession, ref: ObjectRef, signal?: AbortSignal): Promise<KubeObject> {
  const { resource, namespace, name } = ref
  const response = await session.request({
    method: 'GET',
    path: resourcePath(resource, { namespace, name }),
    accept: 'application/json',
    purpose: `get ${resource.resource} ${name}${namespace === '' ? '' : ` in namespace ${namespace}`}`,
    ...(signal === undefined ? {} : { signal }),
  })
  return toKubeObject(await response.json(parseJsonExact), session.context)
}

function toKubeObject(value: unknown, context: string): KubeObject {
  const fields = fieldsOf(value)
  if (stringOf(fields.kind) !== '' && stringOf(fieldsOf(fields.metadata).name) !== '')
    return value as KubeObject
  const message = 'The API server response is not a Kubernetes object.'
  throw new AppError({ kind: 'serverFault', context, message })
}

export async function listObjects(
  session: ClusterSession,
  resource: Resource,
  options: ListOptions,
): Promise<ObjectList> {
  const { namespace = '', signal } = options
  const response = await session.request({
    method: 'GET',
    path: resourcePath(resource, { namespace }),
    query: {
      labelSelector: options.labelSelector || undefined,
      fieldSelector: options.fieldSelector || undefined,
      limit: options.limit,
      continue: options.continue || undefined,
      resourceVersion: options.resourceVersion,
      keepVersion: options.keepVersion || undefined,
    },
    accept: options.metadataOnly ? metadataAccept : 'application/json',
    purpose:
      options.purpose ??
      `list ${resource.resource} in ${namespace === '' ? 'all namespaces' : `namespace ${namespace}`}`,
    ...(signal === undefined ? {} : { signal }),
  })
  const list = fieldsOf(await response.json(options.metadataOnly ? undefined : parseJsonExact))
  // An empty list can have `items: null`.
  if (!Array.isArray(list.items) && !stringOf(list.kind).endsWith('List')) {
    const message = 'The API server response is not a valid list.'
    throw new AppError({ kind: 'serverFault', context: session.context, message })
  }
  const metadata = fieldsOf(list.metadata)
  const { remainingItemCount } = metadata
  return {
    items: listOf(list.items).map(item => withKind(item, list, resource)),
    resourceVersion: stringOf(metadata.resourceVersion),
    continue: stringOf(metadata.continue),
    remaining: typeof remainingItemCount === 'number' ? remainingItemCount : null,
  }
}

/** List items of built-in kinds omit kind and apiVersion, so derive them from the list. */
function withKind(item: unknown, list: Readonly<Record<string, unknown>>, resource: Resource): KubeObject {
  const kind = stringOf(list.kind).replace(/List$/, '')
  return { apiVersion: apiVersionOf(resource), kind, ...(item as object) } as KubeObject
}

async function allowedNamespaces(
  session: ClusterSession,
  verb: string,
  resource: Resource,
  candidates: readonly string[],
): Promise<readonly string[]> {
  const allowed = await mapConcurrent(candidates, maxConcurrentReviews, namespace =>
    isAllowed(session, { verb, namespace, group: resource.group, resource: resource.resource }),
  )
  return candidates.filter((_, index) => allowed[index])
}

/** The resource attributes of an access review. */
export interface ResourceAttributes {
  readonly verb: string
  readonly group: string
  readonly resource: string
  readonly subresource?: string
  readonly namespace: string
  readonly name?: string
}

/**
 * Checks a permission with a SelfSubjectAccessReview.
 * @throws AppError
 */
export async function isAllowed(
  session: ClusterSession,
  attributes: ResourceAttributes,
  signal?: AbortSignal,
): Promise<boolean> {
  const response = await session.request({
    ...(await selfAccessReviewRequest({ resourceAttributes: attributes })),
    purpose: `check permission to ${attributes.verb} ${attributes.resource}${attributes.namespace && ` in namespace ${attributes.namespace}`}`,
    ...(signal === undefined ? {} : { signal }),
  })
  return fieldsOf(fieldsOf(await response.json()).status).allowed === true
}

/** Collects a stream, and stops reading after the chunk that exceeds `maxBytes`. */
export async function readUpTo(stream: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    chunks.push(chunk)
    size += chunk.byteLength
    if (size > maxBytes) break
  }
  return Buffer.concat(chunks)
}
