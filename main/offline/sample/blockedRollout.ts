import type { KubeObject } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { makeEvent } from './events.ts'
import { minuteMs, toTimestamp } from './objects.ts'
import { podName } from './pods.ts'
import {
  addReplicaSets,
  makeDeployment,
  makePodTemplate,
  makeReplicaSet,
  type WorkloadOptions,
} from './workloads.ts'

interface BlockedRollout {
  readonly imageTag: string
  /** Labels added by the rollout. */
  readonly labels: Readonly<Record<string, string>>
  /** Time since the rollout started. */
  readonly ageMs: number
  /** Returns the API server's error for a rejected Pod. */
  readonly getError: (pod: string) => string
}

/** Adds a Deployment whose new ReplicaSet cannot create Pods, while the old Pods keep running. */
export function addBlockedRollout(
  builder: SampleBuilder,
  workload: WorkloadOptions,
  rollout: BlockedRollout,
): void {
  const { ageMs, labels, getError } = rollout
  const startedAt = builder.ago(ageMs)
  const updatedWorkload: WorkloadOptions = {
    ...workload,
    imageTags: [...workload.imageTags, rollout.imageTag],
    labels: { ...workload.labels, ...labels },
  }
  const deployment = makeDeployment(builder, workload)
  const newTagIndex = workload.imageTags.length
  const newReplicaSet = makeReplicaSet(builder, deployment, updatedWorkload, newTagIndex, true)
  const message = getError(podName(newReplicaSet, 0))
  const replicaSetName = newReplicaSet.metadata.name
  builder.add(withStalledRollout(deployment, updatedWorkload, { startedAt, message, replicaSetName }))
  addReplicaSets(builder, deployment, workload)
  const blockedReplicaSet = {
    ...newReplicaSet,
    metadata: { ...newReplicaSet.metadata, creationTimestamp: toTimestamp(startedAt) },
    spec: { ...(newReplicaSet.spec as object), replicas: 1 },
    status: {
      replicas: 0,
      observedGeneration: 1,
      conditions: [replicaFailureCondition(startedAt, message)],
    },
  }
  const event = makeEvent({
    involvedObject: blockedReplicaSet,
    type: 'Warning',
    reason: 'FailedCreate',
    message: `Error creating: ${message}`,
    component: 'replicaset-controller',
    firstSeen: startedAt,
    lastSeen: builder.ago(2 * minuteMs),
    count: 14,
  })
  builder.add(blockedReplicaSet, event)
}

const replicaFailureCondition = (time: number, message: string): object => ({
  type: 'ReplicaFailure',
  status: 'True',
  lastTransitionTime: toTimestamp(time),
  reason: 'FailedCreate',
  message,
})

interface StalledRollout {
  readonly startedAt: number
  readonly message: string
  /** The name of the blocked ReplicaSet. */
  readonly replicaSetName: string
}

function withStalledRollout(
  deployment: KubeObject,
  updatedWorkload: WorkloadOptions,
  { startedAt, message, replicaSetName }: StalledRollout,
): KubeObject {
  const { metadata, spec, status } = deployment
  const revision = { 'deployment.kubernetes.io/revision': String(updatedWorkload.imageTags.length) }
  const condition = (type: string, isTrue: boolean, reason: string, text: string): object => ({
    type,
    status: isTrue ? 'True' : 'False',
    lastUpdateTime: toTimestamp(startedAt + 10 * minuteMs),
    lastTransitionTime: toTimestamp(startedAt + 10 * minuteMs),
    reason,
    message: text,
  })
  const generation = (metadata.generation ?? 1) + 1
  const managedFields =
    metadata.managedFields?.map(entry => ({ ...entry, time: toTimestamp(startedAt) })) ?? []
  return {
    ...deployment,
    metadata: {
      ...metadata,
      generation,
      managedFields,
      annotations: { ...metadata.annotations, ...revision },
    },
    spec: { ...(spec as object), template: makePodTemplate(updatedWorkload) },
    status: {
      ...(status as object),
      observedGeneration: generation,
      updatedReplicas: undefined,
      unavailableReplicas: 1,
      conditions: [
        condition('Available', true, 'MinimumReplicasAvailable', 'Deployment has minimum availability.'),
        { ...replicaFailureCondition(startedAt, message), lastUpdateTime: toTimestamp(startedAt) },
        condition(
          'Progressing',
          false,
          'ProgressDeadlineExceeded',
          `ReplicaSet "${replicaSetName}" has timed out progressing.`,
        ),
      ],
    },
  }
}
