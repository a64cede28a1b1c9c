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
import type { Setup, Target } from './targets.ts'

interface Asked {
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  /** The maximum number of objects to read. */
  readonly most?: number
  /** Reads only metadata, which is enough for owners and counts and avoids fetching sensitive data. */
  readonly isMetadata?: boolean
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
const mostByDefault = 5000
const metadataForm = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json'

/** Lists objects by group and kind. Returns an empty list if the kind is not served. */
export async function listIfReadable(
  setup: Setup,
  { group, kind }: { readonly group: string; readonly kind: string },
  asked: Asked = {},
): Promise<Listing> {
  const info = setup.api.findKind(group, kind)
  return info === null
    ? { found: [], total: 0, isComplete: true, unreadable: null }
    : listKind(setup, info, asked)
}

/** Lists objects with pagination. Reports API errors in `unreadable` instead of throwing. */
export async function listKind(setup: Setup, info: ResourceInfo, asked: Asked = {}): Promise<Listing> {
  const { namespace = '', most = mostByDefault } = asked
  const found: Target[] = []
  let token = ''
  try {
    do {
      const { items, next, remaining } = await readPage(setup, info, { ...asked, namespace }, token)
      found.push(...items.map(object => targetOf(info, object)))
      token = next
      if (token !== '' && found.length >= most) {
        // The API server omits remainingItemCount when a selector is used.
        const left = remaining ?? (await countFrom(setup, info, asked, token))
        return { found, total: found.length + left, isComplete: false, unreadable: null }
      }
    } while (token !== '')
    return { found, total: found.length, isComplete: true, unreadable: null }
  } catch (error) {
    if (!isAppError(error) || setup.signal.aborted) throw error
    return { found, total: found.length, isComplete: false, unreadable: error.body.message }
  }
}

async function countFrom(setup: Setup, info: ResourceInfo, asked: Asked, token: string): Promise<number> {
  const { items, next } = await readPage(setup, info, { ...asked, isMetadata: true, most: pageSize }, token)
  return items.length + (next === '' ? 0 : await countFrom(setup, info, asked, next))
}

interface Page {
  readonly items: readonly KubeObject[]
  readonly next: string
  readonly remaining: number | null
}

async function readPage(
  { api, signal }: Setup,
  info: ResourceInfo,
  { namespace = '', labelSelector, fieldSelector, isMetadata, most = pageSize }: Asked,
  token: string,
): Promise<Page> {
  const response = await api.session.request({
    method: 'GET',
    path: resourcePath(info, { namespace }),
    query: {
      limit: Math.min(pageSize, most),
      labelSelector: labelSelector || undefined,
      fieldSelector: fieldSelector || undefined,
      continue: token || undefined,
    },
    accept: isMetadata ? metadataForm : 'application/json',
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
export function targetOf(info: ResourceInfo, object: KubeObject): Target {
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
