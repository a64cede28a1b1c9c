/** Predicts which evictions PodDisruptionBudgets hold back. */

import { createExplanation } from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, internKind, type Link, toPodOutline } from '#main/cluster/model/index.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { evaluateEviction, getDisruptionsAllowed } from '#shared/apiserver/eviction/pdb.ts'
import { namespaceOf, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  isSet,
  type KubeObject,
  matchesLabels,
  numberAt,
  scaleCount,
  stringMapAt,
  type Target,
  toRef,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { type ClusterSide, changedObject } from './clusterSide.ts'
import type { Outcome } from './outcomes.ts'
import { isActivePod, isServingPod, labelOf } from './workloads.ts'

export const pdbKind = internKind({ group: 'policy', kind: 'PodDisruptionBudget' })

const unscalableKinds: readonly string[] = ['batch/Job', 'batch/CronJob', 'apps/DaemonSet']
const shortTtlSeconds = 600

export interface HeldEviction {
  readonly pdb: Target
  /** Null if the eviction only waits until other evicted Pods are replaced. */
  readonly denial: string | null
}

export function listPdbs(cluster: ClusterSide, namespace: string): readonly Target[] {
  const resource = { group: 'policy', version: 'v1', resource: 'poddisruptionbudgets' }
  return [...cluster.objects(pdbKind, namespace)].map(([name, object]) => ({
    kind: pdbKind.kind,
    object,
    ref: toRef(resource, namespace, name),
  }))
}

/** The PDB with the status that it has once its workloads are as in `cluster`. Source: kubernetes, pkg/controller/disruption. */
function withDerivedStatus(cluster: ClusterSide, pdb: Target, assumeReady: boolean): Target {
  const { spec, metadata } = pdb.object
  const pods = findCoveredPods(cluster, pdb)
  // Only an integer minAvailable counts Pods without a controller.
  const expectedPods = pods.filter(
    ({ pod }) => pod?.hasController || typeof at(spec, 'minAvailable') === 'number',
  ).length
  const currentHealthy = assumeReady ? pods.length : pods.filter(isServingPod).length
  const desiredHealthy = isSet(spec, 'maxUnavailable')
    ? Math.max(0, expectedPods - scaleCount(at(spec, 'maxUnavailable'), expectedPods, Math.ceil))
    : scaleCount(at(spec, 'minAvailable') ?? '100%', expectedPods, Math.ceil)
  const status = {
    expectedPods,
    currentHealthy,
    desiredHealthy,
    disruptionsAllowed: expectedPods === 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy),
    observedGeneration: metadata.generation,
    ...findSyncFailure(cluster, pdb),
  }
  return { ...pdb, object: { ...pdb.object, status } }
}

/** Except for an integer minAvailable, the controller reads the scale of every Pod's owner, also of finished Pods. */
function findSyncFailure(cluster: ClusterSide, pdb: Target): object | undefined {
  const { spec } = pdb.object
  if (!isSet(spec, 'maxUnavailable') && typeof at(spec, 'minAvailable') !== 'string') return undefined
  // A CronJob keeps the Pods of its last runs.
  const owner = selectPods(cluster, pdb)
    .flatMap((item): Link | GraphResource | [] => {
      if (item.kind.key === 'batch/CronJob') return item
      return (item.pod?.hasController && item.owners[0]) || []
    })
    .find(item => unscalableKinds.includes(item.kind.key) && !isShortLived(cluster.readNamed(item)))
  if (owner === undefined) return undefined
  const message = `it selects Pods of ${labelOf(owner)}, which has no scale subresource`
  return { disruptionsAllowed: 0, conditions: [{ reason: 'SyncFailed', message }] }
}

/** Whether a Job and its Pods are deleted soon after they finish. */
function isShortLived(workload: KubeObject | undefined): boolean {
  const spec = at(workload, 'spec', 'jobTemplate', 'spec') ?? workload?.spec
  return (
    (numberAt(spec, 'ttlSecondsAfterFinished') ?? Infinity) <= shortTtlSeconds ||
    Object.entries(workload?.metadata.annotations ?? {}).some(
      ([key, value]) => key.endsWith('/hook-delete-policy') && /hook-?succeeded/i.test(value),
    )
  )
}

function selectPods(cluster: ClusterSide, { object, ref }: Target): readonly GraphResource[] {
  const selector = selectorAt(object, 'spec', 'selector')
  return selector === null ? [] : cluster.select(ref.namespace, selector)
}

export function findCoveredPods(cluster: ClusterSide, pdb: Target): readonly GraphResource[] {
  return selectPods(cluster, pdb).filter(isActivePod)
}

/** The evictions that do not succeed at once, by Pod ID. `cluster` still has the Pods. */
export function findHeldEvictions(
  cluster: ClusterSide,
  evictions: readonly ObjectChange[],
): ReadonlyMap<string, HeldEviction> {
  const { graph } = cluster.model
  const held = new Map<string, HeldEviction>()
  const pods = evictions.flatMap(change => cluster.find(cluster.linkTo(changedObject(change))) ?? [])
  for (const [namespace, group] of Map.groupBy(pods, pod => pod.namespace)) {
    const all = listPdbs(cluster, namespace).map(pdb =>
      graph.isPlanned(cluster.linkTo(pdb.object).id) || pdb.object.status === undefined
        ? withDerivedStatus(cluster, pdb, false)
        : pdb,
    )
    const counts = new Map<Target, number>()
    for (const pod of group) {
      const verdict = evaluateEviction(toPodOutline(pod), { all, pendingPods: [], listError: null })
      const pdb = verdict.type === 'allowed' ? verdict.pdb : verdict.pdbs[0]
      if (!pdb) continue
      const count = (counts.get(pdb) ?? 0) + 1
      counts.set(pdb, count)
      if (verdict.type !== 'allowed') held.set(pod.id, { pdb, denial: verdict.text })
      else if (count > getDisruptionsAllowed(pdb)) held.set(pod.id, { pdb, denial: null })
    }
  }
  return held
}

export function toBudgetOutcome(cluster: ClusterSide, pdb: Target, detail: string): readonly Outcome[] {
  const resource = cluster.find(cluster.linkTo(pdb.object))
  if (resource === undefined) return []
  const explanation = createExplanation('disruptionBudget', resource, {
    title: `${labelOf(resource)} blocks evictions`,
    detail,
  })
  return [{ type: 'other', resource, status: 'Blocks node drains', explain: () => explanation }]
}

/** The PDBs that would deny an eviction even if all their Pods were ready. */
export function findUnsatisfiableBudgets(cluster: ClusterSide, namespace: string): readonly Outcome[] {
  const changed = cluster.context.changes
    .map(changedObject)
    .filter(object => namespaceOf(object) === namespace)
  const isAffected = (pdb: Target): boolean =>
    changed.some(
      object =>
        [pdbKind.kind, 'HorizontalPodAutoscaler'].includes(object.kind) ||
        matchesLabels(
          selectorAt(pdb.object, 'spec', 'selector') ?? [],
          stringMapAt(getWorkloadTemplate(object), 'metadata', 'labels') ?? {},
        ),
    )
  const all = listPdbs(cluster, namespace)
    .filter(isAffected)
    .map(pdb => withDerivedStatus(cluster, pdb, true))
  return all.flatMap(pdb => {
    const pod = findCoveredPods(cluster, pdb).find(
      item => isServingPod(item) && item.owners[0]?.kind.kind !== 'DaemonSet',
    )
    const verdict = pod && evaluateEviction(toPodOutline(pod), { all, pendingPods: [], listError: null })
    return verdict && verdict.type !== 'allowed' ? toBudgetOutcome(cluster, pdb, verdict.text) : []
  })
}
