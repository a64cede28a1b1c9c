/** The health rules that registry entries refer to. Views call `health.ts` instead. */
import { at, type KubeObject, listAt, numberAt, textAt } from '../kube/index.ts'
import { summarizePod } from './podStatus.ts'
import type { CellText, Health, HealthState } from './types.ts'

export function health(state: HealthState | null, reason = '', ready = ''): Health {
  return { state, reason, ready }
}

export function conditionOf(object: unknown, type: string): { status: string; reason: string } {
  const found = listAt(object, 'status', 'conditions').find(each => textAt(each, 'type') === type)
  return { status: textAt(found, 'status'), reason: textAt(found, 'reason') }
}

const count = (object: KubeObject, field: string): number => numberAt(object, 'status', field) ?? 0
const desiredReplicas = (object: KubeObject): number => numberAt(object, 'spec', 'replicas') ?? 1

function replicaHealth(ready: number, desired: number): Health {
  const text = `${ready}/${desired}`
  if (desired === 0) return health(ready === 0 ? null : 'progressing', '', text)
  return health(ready >= desired ? 'healthy' : ready === 0 ? 'degraded' : 'progressing', '', text)
}

/** Ready Pods of an old template do not make a workload healthy. */
function withRollout(object: KubeObject, base: Health, updated: number, desired: number): Health {
  if (base.state === null || base.state === 'degraded') return base
  const observed = numberAt(object, 'status', 'observedGeneration')
  if (observed !== null && observed < (numberAt(object, 'metadata', 'generation') ?? 0))
    return health('progressing', 'Updating', base.ready)
  return updated >= desired ? base : health('progressing', `${updated} updated`, base.ready)
}

export function deploymentHealth(object: KubeObject): Health {
  const desired = desiredReplicas(object)
  const base = replicaHealth(count(object, 'readyReplicas'), desired)
  const failure = conditionOf(object, 'ReplicaFailure')
  const progress = conditionOf(object, 'Progressing')
  if (failure.status === 'True') return health('degraded', failure.reason || 'ReplicaFailure', base.ready)
  if (progress.status === 'False') return health('degraded', progress.reason || 'Stalled', base.ready)
  if (at(object, 'spec', 'paused') === true && base.state !== 'degraded')
    return health('suspended', 'Paused', base.ready)
  const rollout = withRollout(object, base, count(object, 'updatedReplicas'), desired)
  const unavailable = count(object, 'unavailableReplicas')
  return rollout.state === 'healthy' && unavailable > 0
    ? health('progressing', `${unavailable} unavailable`, base.ready)
    : rollout
}

export function statefulSetHealth(object: KubeObject): Health {
  const desired = desiredReplicas(object)
  const isCurrent = textAt(object, 'status', 'updateRevision') === textAt(object, 'status', 'currentRevision')
  const partition = numberAt(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition') ?? 0
  const base = replicaHealth(count(object, 'readyReplicas'), desired)
  return withRollout(object, base, count(object, 'updatedReplicas'), isCurrent ? 0 : desired - partition)
}

export function daemonSetHealth(object: KubeObject): Health {
  const desired = count(object, 'desiredNumberScheduled')
  const base = replicaHealth(count(object, 'numberReady'), desired)
  return withRollout(object, base, count(object, 'updatedNumberScheduled'), desired)
}

export function replicaSetHealth(object: KubeObject): Health {
  return replicaHealth(count(object, 'readyReplicas'), desiredReplicas(object))
}

export function replicaSetRowHealth(cell: CellText): Health {
  return replicaHealth(Number(cell('ready')), Number(cell('desired')))
}

export function podHealth(pod: KubeObject): Health {
  const { status, ready, readinessGates } = summarizePod(pod)
  const scheduled = conditionOf(pod, 'PodScheduled')
  if (status === 'Pending' && scheduled.status === 'False')
    return health('progressing', scheduled.reason || status)
  return podStatusHealth(status, ready, readinessGates)
}

export function podRowHealth(cell: CellText): Health {
  return podStatusHealth(cell('status'), cell('ready'), cell('readiness gates'))
}

const startingPod = /^(Pending|ContainerCreating|PodInitializing|Terminating|NotReady|Init:\d+\/\d+)$/

function podStatusHealth(status: string, ready: string, readinessGates: string): Health {
  if (status === 'Running') {
    const [have, want] = ready.split('/')
    const [open, gates = open] = readinessGates.split('/')
    if (have !== want) return health('progressing', '', ready)
    return open === gates
      ? health('healthy', '', ready)
      : health('progressing', 'ReadinessGatesNotReady', ready)
  }
  if (status === 'Completed' || status === 'Succeeded') return health('healthy', 'Completed')
  if (status === 'SchedulingGated') return health('suspended', status)
  if (status === 'Unknown' || status === '') return health('unknown', 'Unknown')
  return health(startingPod.test(status) ? 'progressing' : 'degraded', status)
}

/** The STATUS column of `kubectl get jobs`. */
export function jobStatus(job: KubeObject): string {
  const isTrue = (type: string): boolean => conditionOf(job, type).status === 'True'
  const finished = ['Complete', 'Failed'].find(isTrue)
  if (finished === undefined && job.metadata.deletionTimestamp !== undefined) return 'Terminating'
  return finished ?? ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(isTrue) ?? 'Running'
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
  return jobStatusHealth(jobStatus(job), conditionOf(job, 'Failed').reason)
}

export function jobRowHealth(cell: CellText): Health {
  return jobStatusHealth(cell('status'))
}

export function suspendHealth(isSuspended: boolean): Health {
  return isSuspended ? health('suspended', 'Suspended') : health(null)
}

/** The STATUS column of `kubectl get nodes`. */
export function nodeStatus(node: unknown): string {
  const { status } = conditionOf(node, 'Ready')
  const word = status === '' ? 'Unknown' : status === 'True' ? 'Ready' : 'NotReady'
  return at(node, 'spec', 'unschedulable') === true ? `${word},SchedulingDisabled` : word
}

export function nodeStatusHealth(status: string): Health {
  if (status === 'Ready') return health('healthy', status)
  if (status.startsWith('Ready')) return health('suspended', 'Cordoned')
  return health(status.startsWith('NotReady') ? 'degraded' : 'unknown', status)
}

export function phaseHealth(phase: string): Health {
  if (phase === '' || phase === 'Available') return health(null, phase)
  if (phase === 'Active' || phase === 'Bound') return health('healthy', phase)
  return health(phase === 'Lost' || phase === 'Failed' ? 'degraded' : 'progressing', phase)
}

export function sliceHealth(slice: KubeObject): Health {
  const endpoints = listAt(slice, 'endpoints')
  const ready = endpoints.filter(endpoint => at(endpoint, 'conditions', 'ready') !== false).length
  const state = ready === 0 ? 'degraded' : ready < endpoints.length ? 'progressing' : 'healthy'
  return health(state, `${ready}/${endpoints.length} ready`)
}
