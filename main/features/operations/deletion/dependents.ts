import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { at, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { getDeletableKinds, listKind } from '../listing.ts'
import type { OperationContext, Target } from '../targets.ts'

/** An object that will be garbage collected with its owner. */
export interface Dependent extends Target {
  /** 1 for a direct dependent of a target. */
  readonly depth: number
  /** True if it blocks foreground deletion of its owner. */
  readonly isBlocking: boolean
}

export interface Dependents {
  /** In deletion order, owners first. */
  readonly deleted: readonly Dependent[]
  /** Dependents that survive because they have another owner. */
  readonly retained: readonly Target[]
  /** Resources that could not be listed. */
  readonly unreadable: readonly string[]
  /** Resources with more objects than the scan limit. */
  readonly truncated: readonly string[]
}

/** Kept low so that the scan does not delay requests for the UI. */
const listConcurrency = 6
const maxObjectsPerKind = 10_000
/** Deeper chains are treated as cycles. */
const maxDepth = 24
const maxOwnerLookups = 200

/** Resources that have no owners or that duplicate another resource. */
const skippedResources: ReadonlySet<string> = new Set(['componentstatuses', 'bindings'])

/**
 * Finds the objects that the garbage collector would delete with the targets: those with no remaining owner.
 * Lists the metadata of every readable kind.
 */
export async function findDependents(ctx: OperationContext, targets: readonly Target[]): Promise<Dependents> {
  if (targets.length === 0) return { deleted: [], retained: [], unreadable: [], truncated: [] }
  const namespaces = new Set(targets.map(({ ref }) => ref.namespace))
  const isClusterWide = namespaces.has('')
  const kinds = getDeletableKinds(ctx).filter(
    info => (info.namespaced || isClusterWide) && !skippedResources.has(info.resource),
  )
  const queries = kinds.flatMap(info =>
    (info.namespaced && !isClusterWide ? [...namespaces] : ['']).map(namespace => ({ info, namespace })),
  )
  const lists = await mapConcurrent(queries, listConcurrency, async ({ info, namespace }) => ({
    info,
    ...(await listKind(ctx, info, { namespace, metadataOnly: true, limit: maxObjectsPerKind })),
  }))
  const objects = lists.flatMap(({ items }) => items)
  const { deleted, retained } = await simulateGc(ctx, targets, objects)
  const resourceNames = (subset: typeof lists): readonly string[] => [
    ...new Set(subset.map(({ info }) => info.resource)),
  ]
  return {
    deleted,
    retained,
    unreadable: resourceNames(lists.filter(({ listError }) => listError !== null)),
    truncated: resourceNames(lists.filter(({ isComplete, listError }) => !isComplete && listError === null)),
  }
}

async function simulateGc(
  ctx: OperationContext,
  targets: readonly Target[],
  objects: readonly Target[],
): Promise<Pick<Dependents, 'deleted' | 'retained'>> {
  const ownerships = objects.flatMap(dependent =>
    ownersOf(dependent.object).map(({ uid }) => ({ uid, dependent })),
  )
  const byOwner = Map.groupBy(ownerships, ({ uid }) => uid)
  const existingUids = new Set(objects.map(({ object }) => object.metadata.uid))
  const deletedDepths = new Map<string, number>(targets.map(({ object }) => [object.metadata.uid ?? '', 0]))
  const ownerLookup = new OwnerLookup(ctx, existingUids)
  const deleted: Dependent[] = []
  const retained = new Map<string, Target>()
  let frontier: readonly Target[] = targets
  for (let depth = 1; depth <= maxDepth && frontier.length > 0; depth++) {
    const next: Dependent[] = []
    // Recheck earlier survivors, whose other owner may now be deleted too.
    const candidates = new Map(retained)
    for (const { object } of frontier)
      for (const { dependent } of byOwner.get(object.metadata.uid ?? '') ?? [])
        candidates.set(dependent.object.metadata.uid ?? '', dependent)
    for (const [uid, candidate] of candidates) {
      if (deletedDepths.has(uid)) continue
      if (await ownerLookup.hasSurvivingOwner(candidate, deletedDepths)) {
        retained.set(uid, candidate)
        continue
      }
      retained.delete(uid)
      deletedDepths.set(uid, depth)
      next.push({ ...candidate, depth, isBlocking: isBlocking(candidate, deletedDepths) })
    }
    deleted.push(...next)
    frontier = next
  }
  return { deleted, retained: [...retained.values()] }
}

interface OwnerReference {
  readonly uid: string
  readonly name: string
  readonly group: string
  readonly kind: string
  readonly blocksDeletion: boolean
}

function ownersOf(object: KubeObject): readonly OwnerReference[] {
  return listAt(object, 'metadata', 'ownerReferences').map(reference => ({
    uid: textAt(reference, 'uid'),
    name: textAt(reference, 'name'),
    group: parseApiVersion(textAt(reference, 'apiVersion')).group,
    kind: textAt(reference, 'kind'),
    blocksDeletion: at(reference, 'blockOwnerDeletion') === true,
  }))
}

function isBlocking({ object }: Target, deleted: ReadonlyMap<string, number>): boolean {
  return ownersOf(object).some(({ uid, blocksDeletion }) => blocksDeletion && deleted.has(uid))
}

/** Checks whether a dependent's other owners exist. */
class OwnerLookup {
  readonly #ctx: OperationContext
  readonly #existingUids: ReadonlySet<string | undefined>
  readonly #cache = new Map<string, Promise<boolean>>()

  constructor(ctx: OperationContext, existingUids: ReadonlySet<string | undefined>) {
    this.#ctx = ctx
    this.#existingUids = existingUids
  }

  /** Whether the object has an existing owner that is not being deleted. */
  async hasSurvivingOwner(target: Target, deleted: ReadonlyMap<string, number>): Promise<boolean> {
    for (const owner of ownersOf(target.object)) {
      if (deleted.has(owner.uid)) continue
      if (this.#existingUids.has(owner.uid) || (await this.#exists(owner, target.ref.namespace))) return true
    }
    return false
  }

  #exists(owner: OwnerReference, namespace: string): Promise<boolean> {
    const cached = this.#cache.get(owner.uid)
    if (cached !== undefined) return cached
    // Past the lookup limit, assume that the owner exists.
    const lookup =
      this.#cache.size >= maxOwnerLookups ? Promise.resolve(true) : this.#fetchExists(owner, namespace)
    this.#cache.set(owner.uid, lookup)
    return lookup
  }

  async #fetchExists({ group, kind, name, uid }: OwnerReference, namespace: string): Promise<boolean> {
    const { api, signal } = this.#ctx
    const info = api.findKind(group, kind)
    if (info === null) return true
    try {
      const ref = { resource: info, namespace: info.namespaced ? namespace : '', name }
      return (await api.get(ref, signal)).metadata.uid === uid
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
      return error.body.kind !== 'gone'
    }
  }
}
