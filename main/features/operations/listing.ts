import { type ListOptions as ApiListOptions, listObjects } from '#main/cluster/api/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { type GroupKind, kinds } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  type KubeObject,
  listAt,
  type ResourceInfo,
  textAt,
  toRef,
} from '#shared/kube/index.ts'
import type { OperationContext, Target } from './targets.ts'

interface ListOptions extends Pick<ApiListOptions, 'namespace' | 'labelSelector' | 'fieldSelector'> {
  /** The maximum number of objects to read. */
  readonly limit?: number
  /** Reads only metadata, which is enough for owners and counts and avoids fetching sensitive data. */
  readonly metadataOnly?: boolean
}

export interface ListResult {
  readonly items: readonly Target[]
  /** Includes objects beyond the limit. */
  readonly total: number
  /** False if the limit was reached or the list failed (see `listError`). */
  readonly isComplete: boolean
  readonly listError: string | null
}

type ListedKind = Pick<ResourceInfo, 'group' | 'version' | 'resource' | 'kind'>

const pageSize = 500
const defaultLimit = 5000

/** Lists objects by group and kind. Returns an empty list if the kind is not served. */
export async function listByGroupKind(
  ctx: OperationContext,
  { group, kind }: GroupKind,
  options: ListOptions = {},
): Promise<ListResult> {
  const info = ctx.api.findKind(group, kind)
  if (info === null) return { items: [], total: 0, isComplete: true, listError: null }
  return listKind(ctx, info, options)
}

/** Lists objects with pagination. Reports API errors in `listError` instead of throwing. */
export async function listKind(
  ctx: OperationContext,
  info: ListedKind,
  options: ListOptions = {},
): Promise<ListResult> {
  const { limit = defaultLimit } = options
  const request = { ...options, limit: Math.min(pageSize, limit), signal: ctx.signal }
  const readPage = (overrides: ListOptions = {}) =>
    listObjects(ctx.api.session, info, { ...request, ...overrides, continue: continueToken })
  const items: Target[] = []
  let continueToken = ''
  try {
    let remainingCount: number | null
    do {
      const page = await readPage()
      items.push(...page.items.map(object => toTarget(info, object)))
      continueToken = page.continue
      remainingCount = continueToken === '' ? 0 : page.remaining
    } while (continueToken !== '' && items.length < limit)
    const isComplete = continueToken === ''
    let total = items.length + (remainingCount ?? 0)
    // The API server omits remainingItemCount when a selector is used.
    while (remainingCount === null && continueToken !== '') {
      const page = await readPage({ metadataOnly: true, limit: pageSize })
      total += page.items.length
      continueToken = page.continue
    }
    return { items, total, isComplete, listError: null }
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    return { items, total: items.length, isComplete: false, listError: error.body.message }
  }
}

/** Sets `kind` and `apiVersion`, which list items either omit or report as PartialObjectMetadata. */
export function toTarget(info: ListedKind, object: KubeObject): Target {
  return {
    ref: toRef(info, object.metadata.namespace ?? '', object.metadata.name),
    kind: info.kind,
    object: { ...object, apiVersion: apiVersionOf(info), kind: info.kind },
  }
}

function mergeListResults(lists: readonly ListResult[]): ListResult {
  return {
    items: lists.flatMap(({ items }) => items),
    total: lists.reduce((sum, { total }) => sum + total, 0),
    isComplete: lists.every(({ isComplete }) => isComplete),
    listError: lists.find(({ listError }) => listError !== null)?.listError ?? null,
  }
}

/** Lists a kind in each namespace that has a target. */
export async function listInNamespaces(
  ctx: OperationContext,
  kind: GroupKind,
  targets: readonly Target[],
  options: ListOptions = {},
): Promise<ListResult> {
  const namespaces = [...new Set(targets.map(({ ref }) => ref.namespace))]
  const list = (namespace: string) => listByGroupKind(ctx, kind, { ...options, namespace })
  return mergeListResults(await mapConcurrent(namespaces, 8, list))
}

export async function listNodePods(ctx: OperationContext, nodes: readonly Target[], metadataOnly = false) {
  const list = ({ ref }: Target) =>
    listByGroupKind(ctx, kinds.pod, { fieldSelector: `spec.nodeName=${ref.name}`, metadataOnly })
  return mergeListResults(await mapConcurrent(nodes, 4, list))
}

/** Lists the Pods that use any of the targets, as determined by `uses`. */
export async function listConsumers(
  ctx: OperationContext,
  targets: readonly Target[],
  uses: (pod: Target, target: Target) => boolean,
): Promise<readonly Target[]> {
  const { items } = await listInNamespaces(ctx, kinds.pod, targets)
  return items.filter(pod =>
    targets.some(target => target.ref.namespace === pod.ref.namespace && uses(pod, target)),
  )
}

export const usesPvc = ({ object }: Target, pvc: Target): boolean =>
  listAt(object, 'spec', 'volumes').some(
    volume => textAt(volume, 'persistentVolumeClaim', 'claimName') === pvc.ref.name,
  )

/** The kinds that can be listed and deleted, except Events. */
export function getDeletableKinds({ api }: OperationContext): readonly ResourceInfo[] {
  const { resources } = api.discovery.get()
  return resources.filter(
    ({ preferred, resource, verbs }) =>
      preferred && resource !== 'events' && verbs.includes('list') && verbs.includes('delete'),
  )
}
