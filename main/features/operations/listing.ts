import { resourcePath } from '#main/cluster/api/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import {
  apiVersionOf,
  type KubeObject,
  listAt,
  numberAt,
  parseExact,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'
import type { OperationContext, Target } from './targets.ts'

interface ListOptions {
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  /** The maximum number of objects to read. */
  readonly limit?: number
  /** Reads only metadata, which is enough for owners and counts and avoids fetching sensitive data. */
  readonly metadataOnly?: boolean
}

export interface Listing {
  readonly found: readonly Target[]
  /** Includes objects beyond the limit. */
  readonly total: number
  /** False if the limit was reached or the list failed (see `unreadable`). */
  readonly isComplete: boolean
  readonly unreadable: string | null
}

const pageSize = 500
const defaultLimit = 5000
const metadataAccept = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json'

/** Lists objects by group and kind. Returns an empty list if the kind is not served. */
export async function listIfReadable(
  ctx: OperationContext,
  { group, kind }: { readonly group: string; readonly kind: string },
  options: ListOptions = {},
): Promise<Listing> {
  const info = ctx.api.findKind(group, kind)
  return info === null
    ? { found: [], total: 0, isComplete: true, unreadable: null }
    : listKind(ctx, info, options)
}

/** Lists objects with pagination. Reports API errors in `unreadable` instead of throwing. */
export async function listKind(
  ctx: OperationContext,
  info: ResourceInfo,
  options: ListOptions = {},
): Promise<Listing> {
  const { namespace = '', limit = defaultLimit } = options
  const found: Target[] = []
  let token = ''
  try {
    do {
      const { items, next, remaining } = await readPage(ctx, info, { ...options, namespace }, token)
      found.push(...items.map(object => toTarget(info, object)))
      token = next
      if (token !== '' && found.length >= limit) {
        // The API server omits remainingItemCount when a selector is used.
        const remainingCount = remaining ?? (await countRemaining(ctx, info, options, token))
        return { found, total: found.length + remainingCount, isComplete: false, unreadable: null }
      }
    } while (token !== '')
    return { found, total: found.length, isComplete: true, unreadable: null }
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    return { found, total: found.length, isComplete: false, unreadable: error.body.message }
  }
}

async function countRemaining(
  ctx: OperationContext,
  info: ResourceInfo,
  options: ListOptions,
  token: string,
): Promise<number> {
  const { items, next } = await readPage(
    ctx,
    info,
    { ...options, metadataOnly: true, limit: pageSize },
    token,
  )
  return items.length + (next === '' ? 0 : await countRemaining(ctx, info, options, next))
}

interface Page {
  readonly items: readonly KubeObject[]
  readonly next: string
  readonly remaining: number | null
}

async function readPage(
  { api, signal }: OperationContext,
  info: ResourceInfo,
  { namespace = '', labelSelector, fieldSelector, metadataOnly, limit = pageSize }: ListOptions,
  token: string,
): Promise<Page> {
  const response = await api.session.request({
    method: 'GET',
    path: resourcePath(info, { namespace }),
    query: {
      limit: Math.min(pageSize, limit),
      labelSelector: labelSelector || undefined,
      fieldSelector: fieldSelector || undefined,
      continue: token || undefined,
    },
    accept: metadataOnly ? metadataAccept : 'application/json',
    purpose: `list ${info.resource} in ${namespace === '' ? 'all namespaces' : `namespace ${namespace}`}`,
    signal,
  })
  const list = await response.json(parseExact)
  return {
    items: listAt(list, 'items') as readonly KubeObject[],
    next: textAt(list, 'metadata', 'continue'),
    remaining: numberAt(list, 'metadata', 'remainingItemCount'),
  }
}

/** Sets `kind` and `apiVersion`, which list items either omit or report as PartialObjectMetadata. */
export function toTarget(info: ResourceInfo, object: KubeObject): Target {
  const { group, version, resource } = info
  return {
    ref: {
      resource: { group, version, resource },
      namespace: object.metadata.namespace ?? '',
      name: object.metadata.name,
    },
    kind: info.kind,
    object: { ...object, apiVersion: apiVersionOf(info), kind: info.kind },
  }
}
