/** Evidence of a failure that is visible in one object. `Diagnosis` combines it with related objects. */

import { finalizersOf, type GroupKind, type Health } from '#shared/kinds/index.ts'
import { at, findCondition, type KubeObject, listAt, numberAt, textAt, timeAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'

export interface Symptom {
  readonly type:
    | 'deleting'
    | 'unscheduled'
    | 'image'
    | 'configuration'
    | 'outOfMemory'
    | 'crash'
    | 'cannotStart'
    | 'rejected'
    | 'starting'
    | 'notReady'
    | 'createFailed'
    | 'event'
  /** The container, image, finalizers or reason that the type refers to. */
  readonly detail: string
  /** The message from Kubernetes. */
  readonly message: string
  readonly since: number // Epoch milliseconds.
  /** For an event, `since` is its latest occurrence, and this is its first. */
  readonly firstSeen?: number
  readonly exitCode?: number
  /** For a namespace, the message that lists its remaining resources. */
  readonly remainingMessage?: string
  /** The Pod has ended and will not run again. */
  readonly isFinished?: boolean
}

const maxMessageLength = 1000
const imageReasonPattern =
  /^(ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull|ImageInspectError|RegistryUnavailable)$/
/** Reasons of Warning events that explain failures not visible in the status. */
const eventReasonPattern =
  /^(FailedCreate|FailedMount|FailedAttachVolume|FailedCreatePodSandBox|Unhealthy|ProvisioningFailed|SyncLoadBalancerFailed)$/

function createSymptom(type: Symptom['type'], detail: string, message: string, since: number): Symptom {
  return { type, detail: truncate(detail, 300), message: truncate(message.trim(), maxMessageLength), since }
}

export function detectSymptom(
  { group, kind }: GroupKind,
  object: KubeObject,
  health: Health,
): Symptom | null {
  if (group === '' && kind === 'Event') return detectEventSymptom(object)
  const deletedAt = timeAt(object, 'metadata', 'deletionTimestamp')
  if (deletedAt !== 0) {
    const blockingCondition = [
      'NamespaceDeletionDiscoveryFailure',
      'NamespaceDeletionContentFailure',
      'NamespaceFinalizersRemaining',
    ]
      .map(type => findCondition(object, type))
      .find(item => textAt(item, 'status') === 'True')
    const message = textAt(blockingCondition, 'message')
    const remainingMessage = textAt(findCondition(object, 'NamespaceContentRemaining'), 'message')
    const finalizers = finalizersOf(object).join(', ')
    return { ...createSymptom('deleting', finalizers, message, deletedAt), remainingMessage }
  }
  const isPod = group === '' && kind === 'Pod'
  // When a node stops responding, the containers of its Pods still look ready.
  const isNodeLost =
    isPod &&
    textAt(object, 'status', 'phase') === 'Running' &&
    textAt(findCondition(object, 'Ready'), 'status') === 'False'
  if ((health.state === 'healthy' && !isNodeLost) || health.state === 'suspended') return null
  if (isPod) {
    const result = detectPodSymptom(object)
    return textAt(object, 'status', 'phase') === 'Failed' ? { ...result, isFinished: true } : result
  }
  const failure = findCondition(object, 'ReplicaFailure')
  return textAt(failure, 'status') === 'True'
    ? createSymptom('createFailed', '', textAt(failure, 'message'), timeAt(failure, 'lastTransitionTime'))
    : null
}

function detectEventSymptom(event: KubeObject): Symptom | null {
  const reason = textAt(event, 'reason')
  // Pods have most of the events, so only the useful ones are kept.
  if (textAt(event, 'involvedObject', 'kind') === 'Pod' && !eventReasonPattern.test(reason)) return null
  const lastSeen =
    Math.max(
      timeAt(event, 'series', 'lastObservedTime'),
      timeAt(event, 'lastTimestamp'),
      timeAt(event, 'eventTime'),
    ) || timeAt(event, 'metadata', 'creationTimestamp')
  const firstSeen = timeAt(event, 'firstTimestamp') || timeAt(event, 'eventTime') || lastSeen
  return { ...createSymptom('event', reason, textAt(event, 'message'), lastSeen), firstSeen }
}

function detectPodSymptom(pod: KubeObject): Symptom {
  const since =
    timeAt(findCondition(pod, 'Ready'), 'lastTransitionTime') || timeAt(pod, 'metadata', 'creationTimestamp')
  const phase = textAt(pod, 'status', 'phase')
  const scheduled = findCondition(pod, 'PodScheduled')
  if (textAt(scheduled, 'status') === 'False')
    return createSymptom('unscheduled', '', textAt(scheduled, 'message'), since)
  const reason = textAt(pod, 'status', 'reason')
  if (phase === 'Failed' && reason !== '')
    return createSymptom('rejected', reason, textAt(pod, 'status', 'message'), since)
  const statuses = ['initContainerStatuses', 'containerStatuses'].flatMap(key => listAt(pod, 'status', key))
  for (const status of statuses) {
    const result = detectContainerSymptom(pod, status, since)
    if (result !== null) return result
  }
  if (phase === 'Failed') return createSymptom('rejected', phase, textAt(pod, 'status', 'message'), since)
  const unready = statuses.find(status => at(status, 'ready') !== true)
  const message = textAt(findCondition(pod, 'Ready'), 'message')
  return createSymptom(phase === 'Running' ? 'notReady' : 'starting', textAt(unready, 'name'), message, since)
}

function detectContainerSymptom(pod: KubeObject, status: unknown, since: number): Symptom | null {
  if (at(status, 'ready') === true) return null
  const name = textAt(status, 'name')
  const reason = textAt(status, 'state', 'waiting', 'reason')
  const message = textAt(status, 'state', 'waiting', 'message')
  if (imageReasonPattern.test(reason)) {
    const containers = [...listAt(pod, 'spec', 'containers'), ...listAt(pod, 'spec', 'initContainers')]
    const container = containers.find(item => textAt(item, 'name') === name)
    return createSymptom('image', textAt(container, 'image') || textAt(status, 'image'), message, since)
  }
  if (reason === 'CreateContainerConfigError') return createSymptom('configuration', name, message, since)
  if (reason.endsWith('Error')) return createSymptom('cannotStart', name, message, since)
  const terminated = at(status, 'state', 'terminated') ?? at(status, 'lastState', 'terminated')
  const exitCode = numberAt(terminated, 'exitCode') ?? 0
  // An exit from before the container was last ready does not explain why it is not ready now.
  const isStaleExit =
    at(status, 'state', 'running') !== undefined && timeAt(terminated, 'finishedAt') < since - 60_000
  if (reason !== 'CrashLoopBackOff' && (exitCode === 0 || isStaleExit)) return null
  const exitReason = textAt(terminated, 'reason')
  const type =
    exitReason === 'OOMKilled' ? 'outOfMemory' : exitReason === 'StartError' ? 'cannotStart' : 'crash'
  const result = createSymptom(type, name, textAt(terminated, 'message'), since)
  return terminated === undefined ? result : { ...result, exitCode }
}
