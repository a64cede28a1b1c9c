/** Evidence of a failure that is visible in one object. `Diagnosis` combines it with related objects. */

import {
  finalizersOf,
  type GroupKind,
  type Health,
  isBuiltInGroup,
  noStatusHealth,
} from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  findCondition,
  type KubeObject,
  listAt,
  numberAt,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { mayReportRejection } from './conditionErrors.ts'

export interface Symptom {
  readonly type:
    | 'deleting'
    | 'unscheduled'
    | 'noScheduler'
    | 'noStatus'
    | 'rejected'
    | 'starting'
    | 'notReady'
    | 'createFailed'
    | 'event'
  /** The finalizers or reason that the type refers to. */
  readonly detail: string
  /** The message from Kubernetes. */
  readonly message: string
  readonly since: number // Epoch milliseconds.
  /** For an event, `since` is its latest occurrence, and this is its first. */
  readonly firstSeen?: number
  /** For an event, how often it occurred. 0 if unknown. */
  readonly count?: number
  /** For an event, the container that its `fieldPath` names. */
  readonly container?: string
  /** For a namespace, the message that lists its remaining resources. */
  readonly remainingMessage?: string
  /** The Pod has ended and will not run again. */
  readonly isFinished?: boolean
}

const maxMessageLength = 1000
/** Reasons of a Pod's Warning events that explain failures not visible in the status. */
const eventReasonPattern =
  /^(FailedMount|FailedAttachVolume|FailedCreatePodSandBox|Unhealthy|Failed|BackOff|FailedPostStartHook|FailedMapVolume|NetworkNotReady)$/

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
  // The API server gives these objects a status, and every Pod a phase. Backups and manifests omit them.
  const lacksStatus = isPod ? Object.keys(fieldsOf(object.status)).length === 0 : !object.status
  if (
    lacksStatus &&
    health.state !== null &&
    (isBuiltInGroup(group) || health.reason === noStatusHealth.reason)
  )
    return createSymptom('noStatus', '', '', 0)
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
  if (
    textAt(event, 'involvedObject', 'kind') === 'Pod' &&
    !eventReasonPattern.test(reason) &&
    !mayReportRejection(textAt(event, 'message'))
  )
    return null
  const lastSeen =
    Math.max(
      timeAt(event, 'series', 'lastObservedTime'),
      timeAt(event, 'lastTimestamp'),
      timeAt(event, 'eventTime'),
    ) || timeAt(event, 'metadata', 'creationTimestamp')
  const firstSeen = timeAt(event, 'firstTimestamp') || timeAt(event, 'eventTime') || lastSeen
  const count = numberAt(event, 'series', 'count') ?? numberAt(event, 'count') ?? 0
  const container = /\{(.+)\}$/.exec(textAt(event, 'involvedObject', 'fieldPath'))?.[1] ?? ''
  return {
    ...createSymptom('event', reason, textAt(event, 'message'), lastSeen),
    firstSeen,
    count,
    container,
  }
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
  if (phase === 'Failed') return createSymptom('rejected', phase, textAt(pod, 'status', 'message'), since)
  const isUntouched = ['conditions', 'initContainerStatuses', 'containerStatuses'].every(
    key => listAt(pod, 'status', key).length === 0,
  )
  if (phase === 'Pending' && isUntouched && !at(pod, 'spec', 'nodeName'))
    return createSymptom('noScheduler', '', '', since)
  const message = textAt(findCondition(pod, 'Ready'), 'message')
  return createSymptom(phase === 'Running' ? 'notReady' : 'starting', '', message, since)
}
