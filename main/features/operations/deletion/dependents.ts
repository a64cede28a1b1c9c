import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { ownersOf } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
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
    ...(await listKind(ctx, info, {
      namespace,
      metadataOnly: true,
      limit: maxObjectsPerKind,
      handlesError: true,
    })),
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
  const deletedUids = new Set(targets.map(({ object }) => object.metadata.uid ?? ''))
  const fetchedOwners = new Map<string, boolean>()
  /** Whether the object has an existing owner that is not being deleted. */
  const hasSurvivingOwner = async ({ object, ref }: Target): Promise<boolean> => {
    for (const owner of ownersOf(object)) {
      if (deletedUids.has(owner.uid)) continue
      if (existingUids.has(owner.uid)) return true
      // Past the lookup limit, assume that the owner exists.
      const exists =
        fetchedOwners.get(owner.uid) ??
        (fetchedOwners.size >= maxOwnerLookups || (await ownerExists(ctx, owner, ref.namespace)))
      fetchedOwners.set(owner.uid, exists)
      if (exists) return true
    }
    return false
  }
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
      if (deletedUids.has(uid)) continue
      if (await hasSurvivingOwner(candidate)) {
        retained.set(uid, candidate)
        continue
      }
      retained.delete(uid)
      deletedUids.add(uid)
      next.push({ ...candidate, depth, isBlocking: isBlocking(candidate, deletedUids) })
    }
    deleted.push(...next)
    frontier = next
  }
  return { deleted, retained: [...retained.values()] }
}

type Owner = ReturnType<typeof ownersOf>[number]

function isBlocking({ object }: Target, deletedUids: ReadonlySet<string>): boolean {
  return listAt(object, 'metadata', 'ownerReferences').some(
    owner => at(owner, 'blockOwnerDeletion') === true && deletedUids.has(textAt(owner, 'uid')),
  )
}

async function ownerExists(
  { api, signal }: OperationContext,
  { kind, name, uid }: Owner,
  namespace: string,
): Promise<boolean> {
  const info = api.findKind(kind.group, kind.kind)
  if (info === null) return true
  try {
    const ref = { resource: info, namespace: info.namespaced ? namespace : '', name }
    return (await api.get(ref, signal)).metadata.uid === uid
  } catch (error) {
    if (!isAppError(error) || signal.aborted) throw error
    return error.body.kind !== 'gone'
  }
}
