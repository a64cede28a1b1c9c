import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'
import { integer, matchesSelector, text } from '../tables/index.ts'
import {
  type Cluster,
  controllerOf,
  getSpecNumber,
  isPodFinished,
  isTerminating,
  resourceTypes,
} from './cluster.ts'
import { resolveIntOrPercent } from './deployments.ts'
import { isReady } from './replicas.ts'

/** Updates a PodDisruptionBudget's status. Source: kubernetes/pkg/controller/disruption. */
export function reconcilePdb(cluster: Cluster, pdb: KubeObject): void {
  const pods = cluster.store
    .list(resourceTypes.pods, pdb.metadata.namespace)
    .filter(pod => matchesSelector(at(pdb, 'spec', 'selector'), pod) && !isPodFinished(pod))
  const podCount = countExpectedPods(cluster, pods)
  const { minAvailable, maxUnavailable } = fieldsOf(pdb.spec)
  const desiredCount =
    maxUnavailable === undefined
      ? resolveIntOrPercent(minAvailable ?? 1, podCount, Math.ceil)
      : Math.max(0, podCount - resolveIntOrPercent(maxUnavailable, podCount, Math.ceil))
  const activeNames = new Set(pods.filter(pod => !isTerminating(pod)).map(({ metadata }) => metadata.name))
  const disrupted = Object.entries(fieldsOf(at(pdb, 'status', 'disruptedPods'))).filter(([name]) =>
    activeNames.has(name),
  )
  const disruptedNames = new Set(disrupted.map(([name]) => name))
  const healthyCount = pods.filter(pod => isReady(pod) && !disruptedNames.has(pod.metadata.name)).length
  const allowedCount = podCount === 0 ? 0 : Math.max(0, healthyCount - desiredCount)
  cluster.setStatus(resourceTypes.pdbs, pdb, {
    ...{ currentHealthy: healthyCount, desiredHealthy: desiredCount, expectedPods: podCount },
    disruptionsAllowed: allowedCount,
    disruptedPods: disrupted.length === 0 ? undefined : Object.fromEntries(disrupted),
    observedGeneration: pdb.metadata.generation,
    conditions: buildConditions(cluster, pdb, allowedCount > 0),
  })
}

const scalableResources: Readonly<Record<string, StoredResource>> = {
  ReplicaSet: resourceTypes.replicaSets,
  StatefulSet: resourceTypes.statefulSets,
}

/** Sums the controllers' desired replicas, plus one for each unmanaged Pod. */
function countExpectedPods({ store }: Cluster, pods: readonly KubeObject[]): number {
  const ownerReplicas = new Map<string, number>()
  let unmanagedCount = 0
  for (const pod of pods) {
    const owner = controllerOf(pod)
    const resource = scalableResources[owner?.kind ?? '']
    const controller =
      owner === undefined || resource === undefined
        ? null
        : store.get(resource, pod.metadata.namespace ?? '', owner.name)
    if (controller === null) unmanagedCount++
    else
      ownerReplicas.set(
        `${controller.kind}/${controller.metadata.name}`,
        getSpecNumber(controller, 'replicas', 1),
      )
  }
  return unmanagedCount + [...ownerReplicas.values()].reduce((sum, item) => sum + item, 0)
}

function buildConditions({ timestamp }: Cluster, pdb: KubeObject, isSufficient: boolean): readonly unknown[] {
  const existing = listAt(pdb, 'status', 'conditions')
  const status = isSufficient ? 'True' : 'False'
  const before = existing.find(item => at(item, 'type') === 'DisruptionAllowed')
  const isSame =
    at(before, 'status') === status &&
    integer(at(before, 'observedGeneration')) === integer(pdb.metadata.generation)
  if (isSame) return existing
  const condition = {
    ...{ type: 'DisruptionAllowed', status, reason: isSufficient ? 'SufficientPods' : 'InsufficientPods' },
    message: text(at(before, 'message')),
    lastTransitionTime: timestamp,
    observedGeneration: pdb.metadata.generation,
  }
  return [...existing.filter(item => at(item, 'type') !== 'DisruptionAllowed'), condition]
}
