import { at, fieldsOf, findCondition, type JsonObject, type KubeObject } from '#shared/kube/index.ts'
import { toInteger, toText } from '../tables/index.ts'
import {
  type ControllerClient,
  getSpecNumber,
  isTerminating,
  newControllerRef,
  resourceTypes,
} from './controllerClient.ts'
import { adoptOrphans } from './replicas.ts'
import { hasTemplate, normalizePodTemplate } from './templates.ts'

const revisionAnnotation = 'deployment.kubernetes.io/revision'
const component = 'deployment-controller'

/** Advances a Deployment's rollout by one step. Source: kubernetes/pkg/controller/deployment. */
export function reconcileDeployment(cluster: ControllerClient, deployment: KubeObject): void {
  if (isTerminating(deployment)) return
  adoptOrphans(cluster, resourceTypes.replicaSets, deployment)
  const template = normalizePodTemplate(at(deployment, 'spec', 'template'))
  const replicaSets = listReplicaSets(cluster, deployment)
  const current = replicaSets.find(replicaSet => hasTemplate(replicaSet, template)) ?? null
  const allOldSets = replicaSets.filter(replicaSet => replicaSet !== current)
  if (at(deployment, 'spec', 'paused') === true) scalePaused(cluster, deployment, replicaSets)
  else if (current === null) createReplicaSet(cluster, deployment, replicaSets)
  else {
    const latestReplicaSet = syncRevision(cluster, deployment, current, allOldSets)
    rollOut(cluster, deployment, latestReplicaSet, allOldSets)
    pruneHistory(cluster, deployment, allOldSets)
  }
  updateStatus(cluster, deployment, template)
}

const listReplicaSets = (cluster: ControllerClient, deployment: KubeObject): readonly KubeObject[] =>
  cluster
    .listControlled(resourceTypes.replicaSets, deployment)
    .filter(replicaSet => !isTerminating(replicaSet))

const revisionOf = ({ metadata }: KubeObject): number =>
  Number(metadata.annotations?.[revisionAnnotation] ?? 0)

const replicasOf = (replicaSet: KubeObject): number => getSpecNumber(replicaSet, 'replicas', 1)
const availableReplicasOf = (replicaSet: KubeObject): number =>
  toInteger(at(replicaSet, 'status', 'availableReplicas'))
const sum = (numbers: readonly number[]): number => numbers.reduce((total, item) => total + item, 0)

/** A paused Deployment is scaled but not rolled out. */
function scalePaused(
  cluster: ControllerClient,
  deployment: KubeObject,
  replicaSets: readonly KubeObject[],
): void {
  const [largest] = [...replicaSets].sort(
    (a, b) => replicasOf(b) - replicasOf(a) || revisionOf(b) - revisionOf(a),
  )
  if (largest === undefined) return
  const otherReplicas = sum(replicaSets.filter(replicaSet => replicaSet !== largest).map(replicasOf))
  scale(cluster, deployment, largest, Math.max(0, getSpecNumber(deployment, 'replicas', 1) - otherReplicas))
}

function createReplicaSet(
  cluster: ControllerClient,
  deployment: KubeObject,
  replicaSets: readonly KubeObject[],
): void {
  const { name, namespace = '' } = deployment.metadata
  const template = at(deployment, 'spec', 'template')
  const hash = cluster.hashSuffix(10, name, JSON.stringify(normalizePodTemplate(template)))
  const labels = { ...fieldsOf(at(template, 'metadata', 'labels')), 'pod-template-hash': hash }
  const selector = fieldsOf(at(deployment, 'spec', 'selector'))
  const revision = Math.max(0, ...replicaSets.map(revisionOf)) + 1
  cluster.create(resourceTypes.replicaSets, {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      ...{ name: `${name}-${hash}`, namespace, generation: 1 },
      labels: labels as Readonly<Record<string, string>>,
      annotations: { [revisionAnnotation]: String(revision) },
      ownerReferences: [newControllerRef(deployment)],
    },
    spec: {
      replicas: 0,
      selector: {
        ...selector,
        matchLabels: { ...fieldsOf(selector.matchLabels), 'pod-template-hash': hash },
      },
      template: { ...fieldsOf(template), metadata: { ...fieldsOf(at(template, 'metadata')), labels } },
    },
    status: { replicas: 0 },
  })
}

/** A reused ReplicaSet gets the newest revision number. */
function syncRevision(
  cluster: ControllerClient,
  deployment: KubeObject,
  current: KubeObject,
  allOldSets: readonly KubeObject[],
): KubeObject {
  const revision = String(Math.max(...allOldSets.map(item => revisionOf(item) + 1), revisionOf(current), 1))
  const withRevision = (object: KubeObject): KubeObject => ({
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { ...object.metadata.annotations, [revisionAnnotation]: revision },
    },
  })
  cluster.update(resourceTypes.replicaSets, withRevision(current))
  cluster.update(resourceTypes.deployments, withRevision(deployment))
  return cluster.getLatest(resourceTypes.replicaSets, current) ?? current
}

function scale(
  cluster: ControllerClient,
  deployment: KubeObject,
  replicaSet: KubeObject,
  replicas: number,
): void {
  const previous = replicasOf(replicaSet)
  if (previous === replicas) return
  cluster.setSpec(resourceTypes.replicaSets, replicaSet, { replicas })
  const direction = replicas > previous ? 'up' : 'down'
  const message = `Scaled ${direction} replica set ${replicaSet.metadata.name} from ${previous} to ${replicas}`
  cluster.recordEvent(deployment, 'ScalingReplicaSet', message, component)
}

function rollOut(
  cluster: ControllerClient,
  deployment: KubeObject,
  current: KubeObject,
  allOldSets: readonly KubeObject[],
): void {
  const replicas = getSpecNumber(deployment, 'replicas', 1)
  const activeOldSets = allOldSets.filter(replicaSet => replicasOf(replicaSet) > 0)
  if (toText(at(deployment, 'spec', 'strategy', 'type')) === 'Recreate') {
    for (const replicaSet of activeOldSets) scale(cluster, deployment, replicaSet, 0)
    const hasNoOldPods = allOldSets.every(
      replicaSet => cluster.listControlled(resourceTypes.pods, replicaSet).length === 0,
    )
    if (hasNoOldPods) scale(cluster, deployment, current, replicas)
    return
  }
  if (activeOldSets.length === 0) {
    scale(cluster, deployment, current, replicas)
    return
  }
  const { surge, unavailable } = getRolloutLimits(deployment, replicas)
  const headroom = replicas + surge - replicasOf(current) - sum(activeOldSets.map(replicasOf))
  const target = Math.min(replicas, replicasOf(current) + Math.max(0, headroom))
  const maxScaleDown =
    availableReplicasOf(current) + sum(activeOldSets.map(availableReplicasOf)) - (replicas - unavailable)
  if (target === replicasOf(current)) scaleDownOld(cluster, deployment, activeOldSets, maxScaleDown)
  else scale(cluster, deployment, current, target)
}

/** Removes unavailable replicas first, then up to `maxScaleDown` available ones. */
function scaleDownOld(
  cluster: ControllerClient,
  deployment: KubeObject,
  activeOldSets: readonly KubeObject[],
  maxScaleDown: number,
): void {
  let remaining = Math.max(0, maxScaleDown)
  for (const replicaSet of [...activeOldSets].sort((a, b) => revisionOf(a) - revisionOf(b))) {
    const unavailable =
      replicasOf(replicaSet) - Math.min(replicasOf(replicaSet), availableReplicasOf(replicaSet))
    const removedCount = Math.min(availableReplicasOf(replicaSet), remaining)
    remaining -= removedCount
    scale(cluster, deployment, replicaSet, Math.max(0, replicasOf(replicaSet) - unavailable - removedCount))
  }
}

/** Resolves maxSurge (rounded up) and maxUnavailable (rounded down) to Pod counts. */
function getRolloutLimits(deployment: KubeObject, replicas: number) {
  const rollingUpdate = fieldsOf(at(deployment, 'spec', 'strategy', 'rollingUpdate'))
  const surge = resolveIntOrPercent(rollingUpdate.maxSurge, replicas, Math.ceil)
  const unavailable = resolveIntOrPercent(rollingUpdate.maxUnavailable, replicas, Math.floor)
  return surge === 0 && unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable }
}

export function resolveIntOrPercent(value: unknown, total: number, round: (value: number) => number): number {
  if (typeof value === 'number') return value
  return round((Number.parseInt(toText(value, '25%'), 10) / 100) * total)
}

function pruneHistory(
  cluster: ControllerClient,
  deployment: KubeObject,
  allOldSets: readonly KubeObject[],
): void {
  const emptySets = allOldSets.filter(
    replicaSet => replicasOf(replicaSet) === 0 && toInteger(at(replicaSet, 'status', 'replicas')) === 0,
  )
  const limit = getSpecNumber(deployment, 'revisionHistoryLimit', 10)
  const oldestFirst = [...emptySets].sort((a, b) => revisionOf(a) - revisionOf(b))
  for (const replicaSet of oldestFirst.slice(0, Math.max(0, emptySets.length - limit)))
    cluster.delete(resourceTypes.replicaSets, replicaSet)
}

function updateStatus(cluster: ControllerClient, original: KubeObject, template: JsonObject): void {
  const deployment = cluster.getLatest(resourceTypes.deployments, original)
  if (deployment === null) return
  const replicaSets = listReplicaSets(cluster, deployment)
  const current = replicaSets.find(replicaSet => hasTemplate(replicaSet, template))
  const sumStatus = (field: string): number =>
    sum(replicaSets.map(replicaSet => toInteger(at(replicaSet, 'status', field))))
  const [replicas, readyCount, availableCount] = ['replicas', 'readyReplicas', 'availableReplicas'].map(
    sumStatus,
  ) as [number, number, number]
  const desired = getSpecNumber(deployment, 'replicas', 1)
  const updatedCount = toInteger(at(current, 'status', 'replicas'))
  const unavailableCount = Math.max(0, Math.max(desired, replicas) - availableCount)
  const isDone = updatedCount === desired && replicas === desired && availableCount === desired
  const isAvailable = availableCount >= desired - getRolloutLimits(deployment, desired).unavailable
  cluster.setStatus(resourceTypes.deployments, deployment, {
    observedGeneration: deployment.metadata.generation,
    replicas: replicas || undefined,
    updatedReplicas: updatedCount || undefined,
    readyReplicas: readyCount || undefined,
    availableReplicas: availableCount || undefined,
    unavailableReplicas: unavailableCount || undefined,
    conditions: buildConditions(cluster, deployment, current?.metadata.name ?? '', isAvailable, isDone),
  })
}

function buildConditions(
  { timestamp }: ControllerClient,
  deployment: KubeObject,
  replicaSetName: string,
  isAvailable: boolean,
  isDone: boolean,
): readonly unknown[] {
  const condition = (type: string, status: string, reason: string, message: string): unknown => {
    const previous = findCondition(deployment, type)
    const hasSameStatus = at(previous, 'status') === status
    if (hasSameStatus && at(previous, 'reason') === reason && at(previous, 'message') === message)
      return previous
    const transitionTime = hasSameStatus ? at(previous, 'lastTransitionTime') : timestamp
    return { type, status, lastUpdateTime: timestamp, lastTransitionTime: transitionTime, reason, message }
  }
  const availability = isAvailable
    ? condition('Available', 'True', 'MinimumReplicasAvailable', 'Deployment has minimum availability.')
    : condition(
        'Available',
        'False',
        'MinimumReplicasUnavailable',
        'Deployment does not have minimum availability.',
      )
  if (at(deployment, 'spec', 'paused') === true)
    return [availability, condition('Progressing', 'Unknown', 'DeploymentPaused', 'Deployment is paused')]
  const reason = isDone ? 'NewReplicaSetAvailable' : 'ReplicaSetUpdated'
  const progress = isDone ? 'has successfully progressed' : 'is progressing'
  return [
    availability,
    condition('Progressing', 'True', reason, `ReplicaSet "${replicaSetName}" ${progress}.`),
  ]
}
