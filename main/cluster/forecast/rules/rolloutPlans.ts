/** Finds the workloads that create or delete Pods because of a change. */

import { type GraphResource, isUnhealthy, podKind } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { KubeObject, Labels } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { Capacity } from './capacity.ts'
import type { ClusterSide } from './clusterSide.ts'
import { findHalt } from './halts.ts'
import { checkNextPod, findRevisionBlocker, toTemplatePod } from './nextPod.ts'
import { startsRevision } from './revisions.ts'
import { findReplacementBlocker, type Rollout, withBlocker } from './rollout.ts'
import { getStrategy } from './strategies.ts'
import { readWorkload, type Workload } from './workloads.ts'
import type { AppliedWrites } from './writes.ts'

export function* planRollouts(
  before: ClusterSide,
  applied: AppliedWrites,
  readsSecrets: boolean,
): Steps<readonly Rollout[]> {
  const { planned, workloadIds, changes } = applied
  const current = new Capacity(before)
  const rollouts: Rollout[] = []
  for (const id of [...workloadIds].sort().flatMap(item => splitByRevision(planned, item))) {
    yield
    const workload = readWorkload(planned, id)
    if (workload === undefined || workload.object.kind === 'CronJob') continue
    const old = readWorkload(before, id)
    const rollout = planRollout(before, applied, old, workload, readsSecrets)
    if (rollout === null) continue
    rollouts.push(
      old === undefined
        ? rollout
        : {
            ...rollout,
            halt: rollout.halt ?? findHalt(before, planned, old, rollout),
            runtimeLabels: listRuntimeLabels(before, old, rollout),
          },
    )
  }
  for (const id of workloadIds) {
    if (rollouts.some(({ workload }) => workload.resource.id === id)) continue
    const repair = yield* planRepair(current, planned, id)
    if (repair !== null) rollouts.push(repair)
  }
  return [...rollouts, ...changes.flatMap(change => planBarePod(planned, change) ?? [])]
}

function listRuntimeLabels(
  { model }: ClusterSide,
  old: Workload,
  { workload, outdated }: Rollout,
): readonly Labels[] {
  const kept = new Set(workload.pods).difference(new Set(outdated))
  return old.pods
    .filter(pod => !kept.has(pod))
    .map(pod => {
      const template = model.graph.ownerOf(pod)?.podLabels ?? pod.labels
      return Object.fromEntries(Object.entries(pod.labels).filter(([key]) => !Object.hasOwn(template, key)))
    })
}

/** While a rollout is stuck or paused, each ReplicaSet replaces its Pods from its own template. */
function splitByRevision({ model: { graph } }: ClusterSide, id: string): readonly string[] {
  const resource = graph.get(id)
  if (resource?.kind.key !== 'apps/Deployment' || graph.isPlanned(id)) return [id]
  const active = graph
    .childrenOf(resource)
    .filter(({ kind, health }) => kind.kind === 'ReplicaSet' && !health.ready.endsWith('/0'))
  return active.length > 1 || (active.length === 1 && resource.health.state === 'suspended')
    ? active.map(item => item.id)
    : [id]
}

function planRollout(
  before: ClusterSide,
  { planned, held }: AppliedWrites,
  old: Workload | undefined,
  workload: Workload,
  readsSecrets: boolean,
): Rollout | null {
  const { object, pods } = workload
  const isNewRevision = old === undefined || startsRevision(old.object, object)
  const isEvicted = (pod: GraphResource): boolean => held.get(pod.id)?.denial === null
  const needsPods =
    old !== undefined && (pods.length < old.pods.length || hasOtherMembers(before, old, planned, workload))
  if (!isNewRevision && !needsPods && !pods.some(isEvicted)) return null
  const checked = checkNextPod(planned, workload, readsSecrets)
  const next = isNewRevision ? checked : { ...checked, pod: withRevisionOf(checked.pod, old.pods.at(-1)) }
  const strategy = getStrategy(planned, workload, next.pod)
  const outdated = strategy.members.filter(
    pod => isEvicted(pod) || (isNewRevision && strategy.isUpdated(pod)),
  )
  const rollout = withAdmissionHalt({ workload, next, strategy, outdated }, isNewRevision)
  // A PodDisruptionBudget lets the next Pod go once the previous one is replaced.
  if (!isNewRevision) return { ...rollout, strategy: { ...rollout.strategy, maxSurge: 0, maxUnavailable: 1 } }
  return withBlocker(
    rollout,
    next.explainDenied('createReplicaSet') ?? findRevisionBlocker(new Capacity(planned), workload, next),
  )
}

/** The old Pods stay if the controller may not record the revision, resize their ReplicaSet or delete them. */
function withAdmissionHalt(rollout: Rollout, isNewRevision: boolean): Rollout {
  const { next, strategy, outdated } = rollout
  const replacesPods = isNewRevision && outdated.length > 0
  const deletesPods = replacesPods || strategy.surplus.length > 0
  const halt =
    (isNewRevision ? next.explainDenied('createControllerRevision') : null) ??
    next.explainDenied(replacesPods ? 'retireReplicaSet' : 'resizeReplicaSet') ??
    (deletesPods ? next.explainDenied('deletePod') : null)
  return halt === null ? rollout : { ...rollout, halt, strategy: { ...strategy, surplus: [] } }
}

/** Whether the workload is scaled, or moves to other ordinals or nodes. */
function hasOtherMembers(
  before: ClusterSide,
  old: Workload,
  planned: ClusterSide,
  workload: Workload,
): boolean {
  const count = (cluster: ClusterSide, item: Workload): readonly number[] => {
    const { desired, members, surplus } = getStrategy(cluster, item, toTemplatePod(item))
    return [desired - members.length, surplus.length]
  }
  if (old.object === workload.object && workload.object.kind !== 'DaemonSet') return false
  const oldCounts = count(before, old)
  return count(planned, workload).some((value, index) => value > (oldCounts[index] ?? 0))
}

/** Selectors and `matchLabelKeys` can name the revision. */
function withRevisionOf(pod: KubeObject, sibling: GraphResource | undefined): KubeObject {
  const hashes = Object.entries(sibling?.labels ?? {}).filter(
    ([key]) => key === 'pod-template-hash' || key === 'controller-revision-hash',
  )
  return {
    ...pod,
    metadata: { ...pod.metadata, labels: { ...pod.metadata.labels, ...Object.fromEntries(hashes) } },
  }
}

/** The Pods that could not start until now. */
function* planRepair(current: Capacity, planned: ClusterSide, id: string): Steps<Rollout | null> {
  const resource = current.cluster.model.graph.get(id)
  if (resource === undefined || !isUnhealthy(resource)) return null
  const old = readWorkload(current.cluster, id)
  const workload = readWorkload(planned, id)
  if (!old || !workload || old.object.kind === 'CronJob') return null
  if (
    (yield* findReplacementBlocker(current, old)) === null ||
    (yield* findReplacementBlocker(new Capacity(planned), workload)) !== null
  )
    return null
  const next = checkNextPod(planned, workload, true)
  const strategy = getStrategy(planned, workload, next.pod)
  return {
    workload,
    next,
    strategy,
    outdated: strategy.members.filter(({ pod }) => pod?.phase === 'Pending'),
  }
}

/** A new Pod without a controller is a rollout of its own. */
function planBarePod(planned: ClusterSide, { before, after: object }: ObjectChange): Rollout | null {
  const resource =
    before === null && object !== null ? planned.model.graph.get(planned.linkTo(object).id) : undefined
  if (object === null || resource?.kind !== podKind) return null
  const workload = { resource, object, pods: [resource] }
  const strategy = { ...getStrategy(planned, workload, object), createPod: () => object }
  return { workload, next: checkNextPod(planned, workload, true), strategy, outdated: [resource] }
}
