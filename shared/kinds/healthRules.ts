/** Building blocks for health rules, and the rules of built-in workloads. Views call `health.ts` instead. */
import { at, fieldsOf, type KubeObject, listAt, numberAt, textAt, timeAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { summarizePod } from './podStatus.ts'
import type { CellGetter, Health, HealthState } from './types.ts'

const maxReasonLength = 60
const maxMessageLength = 500

export function health(state: HealthState | null, reason = '', ready = ''): Health {
  return { state, reason: truncate(reason, maxReasonLength), ready }
}

/** Adds the message and the time of a condition or a similar object. `fallback` can supply the message. */
export function withDetails(base: Health, source: unknown, fallback?: unknown): Health {
  if (base.state === 'healthy' || base.state === null) return base
  const message = textAt(source, 'message') || textAt(fallback, 'message')
  const since = timeAt(source, 'lastTransitionTime') || timeAt(source, 'lastUpdateTime')
  return {
    ...base,
    ...(message !== '' && { message: truncate(message, maxMessageLength) }),
    ...(since > 0 && { since }),
  }
}

/** Also accepts booleans and lowercase text, which some controllers write. */
export function statusOf(condition: unknown): 'True' | 'False' | 'Unknown' {
  const status = at(condition, 'status')
  if (status === 'True' || status === true || status === 'true') return 'True'
  return status === 'False' || status === false || status === 'false' ? 'False' : 'Unknown'
}

/** Finds a condition by type. `status` and `reason` are empty if it is absent. */
export function conditionOf(
  object: unknown,
  type: string,
): { readonly status: string; readonly reason: string; readonly raw: unknown } {
  const raw = listAt(object, 'status', 'conditions').find(condition => textAt(condition, 'type') === type)
  return { status: raw === undefined ? '' : statusOf(raw), reason: textAt(raw, 'reason'), raw }
}

export const noStatusHealth: Health = health('unknown', 'No status')

/** False for a manifest, whose status is absent or has only zero counts. */
export function hasStatus(object: unknown): boolean {
  return Object.values(fieldsOf(at(object, 'status'))).some(value =>
    Array.isArray(value) ? value.length : value,
  )
}

const getStatusCount = (object: KubeObject, field: string): number => numberAt(object, 'status', field) ?? 0
const desiredReplicas = (object: KubeObject): number => numberAt(object, 'spec', 'replicas') ?? 1

function replicaHealth(object: KubeObject, readyField: string, desired: number): Health {
  const ready = getStatusCount(object, readyField)
  if (desired > 0 && !hasStatus(object)) return noStatusHealth
  const readyText = `${ready}/${desired}`
  if (desired === 0) return health(ready === 0 ? null : 'progressing', '', readyText)
  return health(ready >= desired ? 'healthy' : ready === 0 ? 'degraded' : 'progressing', '', readyText)
}

/** Downgrades the health during a rollout, when the ready Pods may still use the old template. */
function withRollout(object: KubeObject, base: Health, updated: number, desired: number): Health {
  if (base.state === null || base.state === 'degraded' || base === noStatusHealth) return base
  const observedGeneration = numberAt(object, 'status', 'observedGeneration')
  if (observedGeneration !== null && observedGeneration < (numberAt(object, 'metadata', 'generation') ?? 0))
    return health('progressing', 'Updating', base.ready)
  if (updated < desired)
    return base.state === 'healthy' && at(object, 'spec', 'updateStrategy', 'type') === 'OnDelete'
      ? health('suspended', 'Pods update when deleted', base.ready)
      : health('progressing', `${updated} updated`, base.ready)
  const unavailable =
    getStatusCount(object, 'unavailableReplicas') + getStatusCount(object, 'numberUnavailable')
  return base.state === 'healthy' && unavailable > 0
    ? health('progressing', `${unavailable} unavailable`, base.ready)
    : base
}

function getReplicaFailure(object: KubeObject, { ready }: Health): Health | undefined {
  const { status, reason, raw } = conditionOf(object, 'ReplicaFailure')
  if (status !== 'True') return undefined
  return withDetails(health('degraded', reason || 'ReplicaFailure', ready), raw)
}

export function deploymentHealth(object: KubeObject): Health {
  const desired = desiredReplicas(object)
  const base = replicaHealth(object, 'readyReplicas', desired)
  const failure = getReplicaFailure(object, base)
  if (failure !== undefined) return failure
  const progress = conditionOf(object, 'Progressing')
  if (progress.status === 'False')
    return withDetails(health('degraded', progress.reason || 'Stalled', base.ready), progress.raw)
  if (base.state === 'degraded') return withDetails(base, conditionOf(object, 'Available').raw)
  if (at(object, 'spec', 'paused') === true) return health('suspended', 'Paused', base.ready)
  return withRollout(object, base, getStatusCount(object, 'updatedReplicas'), desired)
}

export function statefulSetHealth(object: KubeObject): Health {
  const desired = desiredReplicas(object)
  const isCurrent = textAt(object, 'status', 'updateRevision') === textAt(object, 'status', 'currentRevision')
  const partition = numberAt(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0
  const base = replicaHealth(object, 'readyReplicas', desired)
  return withRollout(
    object,
    base,
    getStatusCount(object, 'updatedReplicas'),
    isCurrent ? 0 : desired - partition,
  )
}

export function daemonSetHealth(object: KubeObject): Health {
  if (!hasStatus(object)) return noStatusHealth
  const desired = getStatusCount(object, 'desiredNumberScheduled')
  const base = replicaHealth(object, 'numberReady', desired)
  return withRollout(object, base, getStatusCount(object, 'updatedNumberScheduled'), desired)
}

export function replicaSetHealth(object: KubeObject): Health {
  const base = replicaHealth(object, 'readyReplicas', desiredReplicas(object))
  return getReplicaFailure(object, base) ?? base
}

export function podHealth(pod: KubeObject): Health {
  const { status, ready, readinessGates } = summarizePod(pod)
  const scheduled = conditionOf(pod, 'PodScheduled')
  if (status === 'Pending' && scheduled.status === 'False')
    return withDetails(health('progressing', scheduled.reason || status), scheduled.raw)
  const base = podStatusHealth(status, ready, readinessGates, textAt(pod, 'status', 'phase'))
  if (base.state === 'healthy') return base
  const waitingMessage = [
    ...listAt(pod, 'status', 'initContainerStatuses'),
    ...listAt(pod, 'status', 'containerStatuses'),
  ]
    .map(container => textAt(container, 'state', 'waiting', 'message'))
    .find(message => message !== '')
  const condition = conditionOf(pod, 'Ready').raw
  const message = waitingMessage ?? (textAt(pod, 'status', 'message') || textAt(condition, 'message'))
  return withDetails(base, { message, lastTransitionTime: at(condition, 'lastTransitionTime') })
}

export function podRowHealth(getCell: CellGetter, finalPhase = ''): Health {
  return podStatusHealth(getCell('status'), getCell('ready'), getCell('readiness gates'), finalPhase)
}

const transitionalStatusPattern =
  /^(Pending|ContainerCreating|PodInitializing|Terminating|NotReady|Init:\d+\/\d+)$/

function podStatusHealth(status: string, ready: string, readinessGates: string, phase: string): Health {
  if (phase === 'Succeeded' || status === 'Succeeded') return health('healthy', 'Completed')
  if (phase === 'Failed') return health('degraded', status === 'Completed' ? phase : status)
  if (status === 'Running') {
    const [readyCount, totalCount] = ready.split('/')
    const [passedReadinessGates, totalReadinessGates = passedReadinessGates] = readinessGates.split('/')
    if (readyCount !== totalCount) return health('progressing', '', ready)
    return passedReadinessGates === totalReadinessGates
      ? health('healthy', '', ready)
      : health('progressing', 'ReadinessGatesNotReady', ready)
  }
  if (status === 'Completed') return health('progressing', 'Exited', ready)
  if (status === 'SchedulingGated') return health('suspended', status)
  if (status === 'Unknown' || status === '') return health('unknown', 'Unknown')
  return health(transitionalStatusPattern.test(status) ? 'progressing' : 'degraded', status)
}

/** The STATUS column of `kubectl get jobs`. */
export function jobStatus(job: KubeObject): string {
  const isTrue = (type: string): boolean => conditionOf(job, type).status === 'True'
  const finalStatus = ['Complete', 'Failed'].find(isTrue)
  if (finalStatus === undefined && at(job, 'metadata', 'deletionTimestamp') !== undefined)
    return 'Terminating'
  return finalStatus ?? ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(isTrue) ?? 'Running'
}

function jobStatusHealth(status: string, failureReason = ''): Health {
  if (status.startsWith('Fail')) return health('degraded', failureReason || status)
  // Kubernetes before 1.30 has no STATUS column for Jobs.
  if (status === '') return health('unknown', 'Unknown')
  return health(
    status === 'Complete' ? 'healthy' : status === 'Suspended' ? 'suspended' : 'progressing',
    status,
  )
}

export function jobHealth(job: KubeObject): Health {
  if (at(job, 'status') === undefined) return health('progressing', noStatusHealth.reason)
  const { reason, raw } = conditionOf(job, 'Failed')
  return withDetails(jobStatusHealth(jobStatus(job), reason), raw)
}

export function jobRowHealth(getCell: CellGetter): Health {
  return jobStatusHealth(getCell('status'))
}

export function suspendHealth(isSuspended: boolean): Health {
  return isSuspended ? health('suspended', 'Suspended') : health(null)
}
