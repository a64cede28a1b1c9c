import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'
import { matchesSelector, toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  controllerOf,
  getSpecNumber,
  isPodFinished,
  isTerminating,
  resourceTypes,
} from './controllerClient.ts'
import { resolveIntOrPercent } from './deployments.ts'
import { isReady } from './replicas.ts'

/** Updates a PodDisruptionBudget's status. Source: kubernetes/pkg/controller/disruption. */
export function reconcilePdb(cluster: ControllerClient, pdb: KubeObject): void {
  const pods = cluster.store
    .list(resourceTypes.pods, pdb.metadata.namespace)
    .filter(pod => matchesSelector(at(pdb, 'spec', 'selector'), pod) && !isPodFinished(pod))
  const expectedPods = countExpectedPods(cluster, pods)
  const { minAvailable, maxUnavailable } = fieldsOf(pdb.spec)
  const desiredHealthy =
    maxUnavailable === undefined
      ? resolveIntOrPercent(minAvailable ?? 1, expectedPods, Math.ceil)
      : Math.max(0, expectedPods - resolveIntOrPercent(maxUnavailable, expectedPods, Math.ceil))
  const activeNames = new Set(pods.filter(pod => !isTerminating(pod)).map(({ metadata }) => metadata.name))
  const disrupted = Object.entries(fieldsOf(at(pdb, 'status', 'disruptedPods'))).filter(([name]) =>
    activeNames.has(name),
  )
  const disruptedNames = new Set(disrupted.map(([name]) => name))
  const currentHealthy = pods.filter(pod => isReady(pod) && !disruptedNames.has(pod.metadata.name)).length
  const allowedCount = expectedPods === 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy)
  cluster.setStatus(resourceTypes.pdbs, pdb, {
    ...{ currentHealthy, desiredHealthy, expectedPods },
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

/** Sums the controllers' desired replicas, plus one for each Pod without a ReplicaSet or StatefulSet. */
function countExpectedPods({ store }: ControllerClient, pods: readonly KubeObject[]): number {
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

function buildConditions(
  { timestamp }: ControllerClient,
  pdb: KubeObject,
  isSufficient: boolean,
): readonly unknown[] {
  const existing = listAt(pdb, 'status', 'conditions')
  const status = isSufficient ? 'True' : 'False'
  const previous = existing.find(item => at(item, 'type') === 'DisruptionAllowed')
  const isUnchanged =
    at(previous, 'status') === status &&
    toInteger(at(previous, 'observedGeneration')) === toInteger(pdb.metadata.generation)
  if (isUnchanged) return existing
  const condition = {
    ...{ type: 'DisruptionAllowed', status, reason: isSufficient ? 'SufficientPods' : 'InsufficientPods' },
    message: toText(at(previous, 'message')),
    lastTransitionTime: timestamp,
    observedGeneration: pdb.metadata.generation,
  }
  return [...existing.filter(item => at(item, 'type') !== 'DisruptionAllowed'), condition]
}
