import { type ListOptions as ApiListOptions, listObjects, listPages } from '#main/cluster/api/index.ts'
import { missingKindState } from '#main/cluster/live/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import { createConsequence } from './requests.ts'
import type { OperationContext, Target } from './targets.ts'

interface ListOptions extends Pick<ApiListOptions, 'namespace' | 'labelSelector' | 'fieldSelector'> {
  /** The maximum number of objects to read. */
  readonly limit?: number
  /** Reads only metadata, which is enough for owners and counts and avoids fetching sensitive data. */
  readonly metadataOnly?: boolean
  /** The first sentence of the warning about an incomplete list. */
  readonly gapText?: string
  /** Set if the caller reports `listError` itself. Otherwise the error becomes a warning. */
  readonly handlesError?: boolean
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
  if (info !== null) return listKind(ctx, info, options)
  const missing = missingKindState(ctx.api.discovery.get(), group)
  const listError = missing.state === 'unreadable' ? missing.error.message : null
  if (listError !== null && !options.handlesError) addGap(ctx, kind, options, listError)
  return { items: [], total: 0, isComplete: listError === null, listError }
}

/** Lists objects. An API error does not throw: it is returned in `listError` and added to `ctx.gaps`. */
export async function listKind(
  ctx: OperationContext,
  info: ListedKind,
  options: ListOptions = {},
): Promise<ListResult> {
  const { limit = defaultLimit } = options
  const request = { ...options, limit: Math.min(pageSize, limit), signal: ctx.signal }
  const countRequest = { ...request, metadataOnly: true, limit: pageSize }
  const items: Target[] = []
  const pages = listPages(token =>
    listObjects(ctx.api.session, info, {
      ...(items.length < limit ? request : countRequest),
      continue: token,
    }),
  )
  let total = 0
  try {
    for await (const page of pages) {
      if (items.length < limit) items.push(...page.items.map(object => toTarget(info, object)))
      total += page.items.length
      // With a selector, the API server omits remainingItemCount, so the other pages must be counted.
      if (items.length >= limit && page.continue !== '' && page.remaining !== null) {
        total += Math.max(1, page.remaining)
        break
      }
    }
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    if (!options.handlesError) addGap(ctx, info.kind, options, error.message)
    return { items, total: items.length, isComplete: false, listError: error.message }
  }
  const isComplete = total === items.length
  if (!isComplete && options.limit === undefined)
    addGap(ctx, info.kind, options, `Only ${items.length} of ${total} ${info.resource} were checked.`)
  return { items, total, isComplete, listError: null }
}

function addGap(ctx: OperationContext, kind: string, { gapText }: ListOptions, reason: string): void {
  ctx.gaps.set(gapText ?? `Could not check all ${kind} objects.`, reason)
}

/** Warns about each list that was incomplete, so that it is not mistaken for an empty one. */
export function describeGaps({ gaps }: OperationContext): readonly Consequence[] {
  return [...gaps].map(([text, reason]) => createConsequence('warning', `${text} ${reason}`))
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

/** The kinds that can be listed and deleted, except Events. */
export function getDeletableKinds({ api }: OperationContext): readonly ResourceInfo[] {
  const { resources } = api.discovery.get()
  return resources.filter(
    ({ preferred, resource, verbs }) =>
      preferred && resource !== 'events' && verbs.includes('list') && verbs.includes('delete'),
  )
}
