import type { KubeObject } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { withManagerEntries } from './managedFields.ts'
import { makeObject, minuteMs, ownerReference, stableSuffix, toTimestamp } from './objects.ts'
import { type ContainerOptions, makePod, makePodSpec, type PodState, podName } from './pods.ts'

export interface WorkloadOptions {
  readonly namespace: string
  readonly name: string
  readonly team: string
  /** Milliseconds since the workload was first applied. */
  readonly ageMs: number
  readonly container: Omit<ContainerOptions, 'image'>
  /** Image without its tag. */
  readonly image: string
  /** Tags that were rolled out, oldest first; the last one runs now. */
  readonly imageTags: readonly string[]
  readonly replicas: number
  readonly states?: readonly PodState[]
  readonly spec?: Readonly<Record<string, unknown>>
  readonly manager?: string
  readonly labels?: Readonly<Record<string, string>>
}

export function appLabels({
  name,
  team,
  labels = {},
}: Pick<WorkloadOptions, 'name' | 'team' | 'labels'>): Record<string, string> {
  return { 'app.kubernetes.io/name': name, 'app.kubernetes.io/part-of': team, team, ...labels }
}

export function selectorOf(workload: { readonly name: string }): Record<string, string> {
  return { 'app.kubernetes.io/name': workload.name }
}

/** Adds a Deployment with its current and past ReplicaSets and its Pods. */
export function addDeployment(builder: SampleBuilder, workload: WorkloadOptions): KubeObject {
  const deployment = makeDeployment(builder, workload)
  builder.add(deployment)
  addReplicaSets(builder, deployment, workload)
  return deployment
}

export function addReplicaSets(builder: SampleBuilder, owner: KubeObject, workload: WorkloadOptions): void {
  for (const [index] of workload.imageTags.entries()) {
    const isCurrent = index === workload.imageTags.length - 1
    const replicaSet = makeReplicaSet(builder, owner, workload, index, isCurrent)
    builder.add(replicaSet)
    if (!isCurrent) continue
    for (let podIndex = 0; podIndex < workload.replicas; podIndex++)
      builder.add(makeReplicaPod(builder, replicaSet, workload, podIndex))
  }
}

/** Returns the time when the rollout of `imageTags[index]` started. */
export function getRolloutTime(
  builder: SampleBuilder,
  { ageMs, imageTags }: WorkloadOptions,
  index: number,
): number {
  return builder.ago(
    Math.round(ageMs / (1 + index * 3) - (index === 0 ? 0 : (imageTags.length - index) * 7 * minuteMs)),
  )
}

export function makeContainer(workload: WorkloadOptions, tag = workload.imageTags.at(-1)): ContainerOptions {
  return { ...workload.container, image: `${workload.image}:${tag}` }
}

export function countReadyReplicas({ replicas, states = [] }: WorkloadOptions): number {
  return replicas - states.filter(({ type }) => type !== 'running').length
}

export function makePodTemplate(workload: WorkloadOptions, tag?: string): object {
  return {
    metadata: { labels: appLabels(workload) },
    spec: makePodSpec(makeContainer(workload, tag), workload.spec),
  }
}

export function makeDeployment(builder: SampleBuilder, workload: WorkloadOptions): KubeObject {
  const { namespace, name, replicas, imageTags, ageMs } = workload
  const createdAt = builder.ago(ageMs)
  const updatedAt = getRolloutTime(builder, workload, imageTags.length - 1)
  const annotations = { 'deployment.kubernetes.io/revision': String(imageTags.length) }
  const spec = {
    replicas,
    selector: { matchLabels: selectorOf(workload) },
    template: makePodTemplate(workload),
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '25%', maxSurge: '25%' } },
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
  }
  const labels = appLabels(workload)
  const object = makeObject('Deployment', namespace, name, createdAt, {
    labels,
    annotations,
    generation: imageTags.length + 1,
    spec,
  })
  const status = makeDeploymentStatus(object, replicas, countReadyReplicas(workload), createdAt, updatedAt)
  return withManagerEntries({ ...object, status }, [
    {
      manager: workload.manager ?? 'argocd-controller',
      operation: workload.manager === undefined ? 'Apply' : 'Update',
      time: updatedAt,
      fields: { metadata: { labels }, spec },
    },
    {
      manager: 'kube-controller-manager',
      subresource: 'status',
      time: updatedAt + 20_000,
      fields: { metadata: { annotations }, status },
    },
  ])
}

export function makeDeploymentStatus(
  object: KubeObject,
  replicas: number,
  readyCount: number,
  createdAt: number,
  updatedAt: number,
): object {
  const isAvailable = readyCount >= Math.ceil(replicas * 0.75)
  const isComplete = readyCount === replicas
  const condition = (type: string, isTrue: boolean, reason: string, message: string): object => ({
    type,
    status: isTrue ? 'True' : 'False',
    lastUpdateTime: toTimestamp(updatedAt + 20_000),
    lastTransitionTime: toTimestamp(type === 'Progressing' ? createdAt : updatedAt + 20_000),
    reason,
    message,
  })
  return {
    observedGeneration: object.metadata.generation ?? 1,
    replicas,
    updatedReplicas: replicas,
    ...(readyCount === 0 ? {} : { readyReplicas: readyCount, availableReplicas: readyCount }),
    ...(readyCount === replicas ? {} : { unavailableReplicas: replicas - readyCount }),
    conditions: [
      condition(
        'Available',
        isAvailable,
        isAvailable ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable',
        `Deployment ${isAvailable ? 'has' : 'does not have'} minimum availability.`,
      ),
      condition(
        'Progressing',
        isComplete,
        isComplete ? 'NewReplicaSetAvailable' : 'ProgressDeadlineExceeded',
        `ReplicaSet "${object.metadata.name}" has ${isComplete ? 'successfully progressed' : 'timed out progressing'}.`,
      ),
    ],
  }
}

export function templateHash(namespace: string, name: string, tag: string): string {
  return stableSuffix(10, 'template', namespace, name, tag)
}

export function makeReplicaSet(
  builder: SampleBuilder,
  deployment: KubeObject,
  workload: WorkloadOptions,
  index: number,
  isCurrent: boolean,
): KubeObject {
  const { namespace, name, replicas, imageTags } = workload
  const tag = imageTags[index] ?? ''
  const hash = templateHash(namespace, name, tag)
  const labels = { ...appLabels(workload), 'pod-template-hash': hash }
  const createdAt = getRolloutTime(builder, workload, index)
  const desiredCount = isCurrent ? replicas : 0
  const readyCount = isCurrent ? countReadyReplicas(workload) : 0
  const annotations = {
    'deployment.kubernetes.io/desired-replicas': String(replicas),
    'deployment.kubernetes.io/max-replicas': String(replicas + Math.ceil(replicas / 4)),
    'deployment.kubernetes.io/revision': String(index + 1),
  }
  const spec = {
    replicas: desiredCount,
    selector: { matchLabels: { ...selectorOf(workload), 'pod-template-hash': hash } },
    template: { metadata: { labels }, spec: makePodSpec(makeContainer(workload, tag), workload.spec) },
  }
  const status = {
    replicas: desiredCount,
    ...(desiredCount === 0 ? {} : { fullyLabeledReplicas: desiredCount }),
    ...(readyCount === 0 ? {} : { readyReplicas: readyCount, availableReplicas: readyCount }),
    observedGeneration: isCurrent ? 1 : 2,
  }
  const object = makeObject('ReplicaSet', namespace, `${name}-${hash}`, createdAt, {
    labels,
    annotations,
    owner: deployment,
    generation: isCurrent ? 1 : 2,
    spec,
    status,
  })
  const manager = 'kube-controller-manager'
  const metadata = { annotations, labels, ownerReferences: [ownerReference(deployment)] }
  return withManagerEntries(object, [
    { manager, time: createdAt, fields: { metadata, spec } },
    { manager, subresource: 'status', time: createdAt + 15_000, fields: { status } },
  ])
}

export function makeReplicaPod(
  builder: SampleBuilder,
  replicaSet: KubeObject,
  workload: WorkloadOptions,
  index: number,
  createdAt = Date.parse(replicaSet.metadata.creationTimestamp ?? '') + 1000 + index * 2000,
): KubeObject {
  const { labels = {} } = replicaSet.metadata
  const container = makeContainer(workload)
  const spec = makePodSpec(container, workload.spec)
  const state = workload.states?.[index]
  const name = podName(replicaSet, index)
  return makePod(builder, { name, createdAt, owner: replicaSet, labels, spec, container, state })
}
