import { type GraphResource, linkByName, namespaceKind, podKind } from '#main/cluster/model/index.ts'
import { getOrCreate, type Steps } from '#shared/async/index.ts'
import { namespaceOf, podSpecOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { Side } from './admission.ts'
import { findScalings } from './autoscalers.ts'
import { findHeldEvictions, type HeldEviction } from './budgets.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import { findReachedWorkloads } from './reach.ts'
import { findCascade, toDeletion, withCordonTaint } from './removals.ts'
import { findController, isActivePod, isControllerKind, labelOf, outlineOf } from './workloads.ts'

/** The cluster after writes and garbage collection, before workloads react. */
export interface AppliedWrites {
  readonly planned: ClusterSide
  /** The given changes, and the deletions that follow from them. */
  readonly changes: readonly ObjectChange[]
  /** The given changes that affect each workload or delete each object, by its ID. */
  readonly origins: ReadonlyMap<string, readonly ObjectChange[]>
  /** The IDs of the workloads that the changes can affect. */
  readonly workloadIds: ReadonlySet<string>
  /** Evictions that are not applied yet, by Pod ID. */
  readonly held: ReadonlyMap<string, HeldEviction>
  /** Replacements for the removed Pods of custom controllers, which are assumed to start. */
  readonly operatorPods: readonly KubeObject[]
}

export function* applyWrites(
  before: ClusterSide,
  given: readonly ObjectChange[],
  side: Side,
): Steps<AppliedWrites> {
  const { context } = before
  const idOf = (change: ObjectChange): string => before.linkTo(changedObject(change)).id
  const isNetworked = (object: KubeObject): boolean =>
    podSpecOf(object) !== null || ['Pod', 'Service', 'PodDisruptionBudget'].includes(object.kind)
  context.loadNamespaces(given.map(changedObject).filter(isNetworked).map(namespaceOf))
  for (const link of given.map(change => before.linkTo(changedObject(change))))
    if (link.kind === podKind || isControllerKind(link.kind)) before.find(link)
  const evictions = given.filter(({ removal }) => removal === 'evict')
  const writes = given.filter(({ removal }) => removal !== 'evict').map(withCordonTaint)
  const written = before.with(writes, side)
  const held = findHeldEvictions(written, evictions)
  const cascade = findCascade(before, given)
  const removals = [
    ...evictions.filter(change => !held.has(idOf(change))),
    ...[...cascade.keys()].map(toDeletion),
  ]
  const scalings = findScalings(written, writes)
  const planned = written.with([...scalings.map(([change]) => change), ...removals])

  const origins = new Map<string, ObjectChange[]>()
  const workloadIds = new Set<string>()
  const operatorPods: KubeObject[] = []
  const causes = [
    ...given.map(change => [change, change] as const),
    ...scalings,
    ...[...cascade].map(([resource, change]) => [toDeletion(resource), change] as const),
  ]
  for (const [change, origin] of causes) {
    yield
    const stored = before.model.graph.get(idOf(change))
    const pod = stored && isActivePod(stored) ? stored : undefined
    const controller = pod && findController(before, pod)
    const reached = controller === undefined ? findReachedWorkloads(written, change) : [controller]
    for (const { id } of reached) workloadIds.add(id)
    for (const id of [idOf(change), ...reached.map(item => item.id)])
      getOrCreate(origins, id, () => []).push(origin)
    if (pod && controller === undefined && isReplacedByOperator(planned, pod))
      operatorPods.push({ ...outlineOf(pod), spec: pod.pod?.spec })
  }
  return { planned, changes: [...writes, ...removals], origins, workloadIds, held, operatorPods }
}

/** Also true if a built-in owner cannot be read, because that says nothing about the replacement. */
function isReplacedByOperator(
  planned: ClusterSide,
  { id, owners: [owner], pod, namespace }: GraphResource,
): boolean {
  const { model, context } = planned
  if (!pod?.hasController || owner === undefined || !model.graph.isDeleted(id)) return false
  if ([owner, linkByName(model, namespaceKind, '', namespace)].some(link => model.graph.isDeleted(link.id)))
    return false
  context.gaps.add(
    `Could not check whether ${labelOf(owner)} can replace its Pods, because its Pod template is not known.`,
  )
  return true
}
