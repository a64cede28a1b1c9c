/** The health rules of built-in kinds other than workloads. */
import { at, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { conditionOf, hasStatus, health, noStatusHealth, withDetails } from './healthRules.ts'
import type { Health, HealthState } from './types.ts'

/** Returns `state` if the condition has the given status; otherwise undefined. */
function fromCondition(
  object: unknown,
  type: string,
  status: string,
  state: HealthState,
): Health | undefined {
  const condition = conditionOf(object, type)
  if (condition.status !== status) return undefined
  const fallback = status === 'True' ? type : `Not ${type}`
  return withDetails(health(state, state === 'healthy' ? type : condition.reason || fallback), condition.raw)
}

/** The STATUS column of `kubectl get nodes`. */
export function nodeStatus(node: unknown): string {
  const { status } = conditionOf(node, 'Ready')
  const readiness = status === '' ? 'Unknown' : status === 'True' ? 'Ready' : 'NotReady'
  return at(node, 'spec', 'unschedulable') === true ? `${readiness},SchedulingDisabled` : readiness
}

function nodeStatusHealth(status: string): Health {
  if (status === 'Ready') return health('healthy', status)
  if (status.startsWith('Ready')) return health('suspended', 'Cordoned')
  return health(status.startsWith('NotReady') ? 'degraded' : 'unknown', status)
}

export const nodeProblemConditions: readonly string[] = [
  'MemoryPressure',
  'DiskPressure',
  'PIDPressure',
  'NetworkUnavailable',
  // Reported by node-problem-detector.
  'KernelDeadlock',
  'ReadonlyFilesystem',
  'CorruptDockerOverlay2',
  'FrequentKubeletRestart',
  'FrequentContainerdRestart',
  'FrequentUnregisterNetDevice',
  'KubeletUnhealthy',
  'ContainerRuntimeUnhealthy',
  'KubeletProblem',
  'ContainerRuntimeProblem',
  'FilesystemCorruptionProblem',
  'NTPProblem',
]

export function nodeHealth(node: unknown): Health {
  const base = nodeStatusHealth(nodeStatus(node))
  if (base.state === 'degraded') return withDetails(base, conditionOf(node, 'Ready').raw)
  const problem = listAt(node, 'status', 'conditions').find(
    condition =>
      at(condition, 'status') === 'True' && nodeProblemConditions.includes(textAt(condition, 'type')),
  )
  return problem === undefined ? base : withDetails(health('degraded', textAt(problem, 'type')), problem)
}

export function phaseHealth(phase: string): Health {
  if (phase === 'Active' || phase === 'Bound') return health('healthy', phase)
  if (phase === 'Lost' || phase === 'Failed') return health('degraded', phase)
  return health(/^(Pending|Released|Terminating)$/.test(phase) ? 'progressing' : null, phase)
}

/** An empty slice is normal for a workload that is scaled to zero. */
export function endpointSliceHealth(slice: unknown): Health {
  const endpoints = listAt(slice, 'endpoints')
  const readyCount = endpoints.filter(endpoint => at(endpoint, 'conditions', 'ready') !== false).length
  const state = readyCount === 0 ? 'degraded' : readyCount < endpoints.length ? 'progressing' : 'healthy'
  return health(endpoints.length === 0 ? null : state, `${readyCount}/${endpoints.length} ready`)
}

/** Only a Service of type LoadBalancer has a status. */
export function serviceHealth(service: unknown): Health {
  if (at(service, 'spec', 'type') !== 'LoadBalancer') return health(null)
  const ingress = listAt(service, 'status', 'loadBalancer', 'ingress')
  const failedPort = ingress
    .flatMap(entry => listAt(entry, 'ports'))
    .find(port => textAt(port, 'error') !== '')
  if (failedPort !== undefined) return health('degraded', textAt(failedPort, 'error'))
  return (
    fromCondition(service, 'LoadBalancerPortsError', 'True', 'degraded') ??
    (ingress.length > 0 ? health('healthy', 'Address assigned') : health('progressing', 'Address pending'))
  )
}

export function autoscalerHealth(autoscaler: unknown): Health {
  const isDisabled = conditionOf(autoscaler, 'ScalingActive').reason === 'ScalingDisabled'
  return (
    fromCondition(autoscaler, 'AbleToScale', 'False', 'degraded') ??
    fromCondition(autoscaler, 'ScalingActive', 'False', isDisabled ? 'suspended' : 'degraded') ??
    fromCondition(autoscaler, 'ScalingActive', 'True', 'healthy') ??
    fromCondition(autoscaler, 'AbleToScale', 'True', 'healthy') ??
    noStatusHealth
  )
}

/** A satisfied PodDisruptionBudget is healthy, even if it allows no disruptions. */
export function pdbHealth(pdb: unknown): Health {
  if (!hasStatus(pdb)) return noStatusHealth
  const { reason, raw } = conditionOf(pdb, 'DisruptionAllowed')
  if (reason === 'SyncFailed') return withDetails(health('degraded', reason), raw)
  const count = (field: string): number => numberAt(pdb, 'status', field) ?? 0
  if (count('expectedPods') === 0 && count('currentHealthy') === 0) return health(null, 'No matching Pods')
  const ready = `${count('currentHealthy')}/${count('desiredHealthy')}`
  if (count('currentHealthy') < count('desiredHealthy'))
    return withDetails(health('degraded', 'InsufficientPods', ready), raw)
  return health('healthy', count('disruptionsAllowed') === 0 ? 'No disruptions allowed' : 'Budget met')
}

export function apiServiceHealth(apiService: unknown): Health {
  return (
    fromCondition(apiService, 'Available', 'False', 'degraded') ??
    fromCondition(apiService, 'Available', 'True', 'healthy') ??
    fromCondition(apiService, 'Available', 'Unknown', 'unknown') ??
    noStatusHealth
  )
}

export function crdHealth(crd: unknown): Health {
  // A CRD stays Established while its conversion webhook fails, so that is not a sign of health.
  const hasWebhook = textAt(crd, 'spec', 'conversion', 'strategy') === 'Webhook'
  const established = fromCondition(crd, 'Established', 'True', 'healthy')
  return (
    fromCondition(crd, 'NamesAccepted', 'False', 'degraded') ??
    fromCondition(crd, 'NonStructuralSchema', 'True', 'degraded') ??
    fromCondition(crd, 'Established', 'False', 'progressing') ??
    (established && hasWebhook ? health(null, 'Established') : established) ??
    noStatusHealth
  )
}

export function signingRequestHealth(request: unknown): Health {
  const failure =
    fromCondition(request, 'Denied', 'True', 'degraded') ??
    fromCondition(request, 'Failed', 'True', 'degraded')
  if (failure !== undefined) return failure
  if (textAt(request, 'status', 'certificate') !== '') return health('healthy', 'Issued')
  return health('progressing', conditionOf(request, 'Approved').status === 'True' ? 'Approved' : 'Pending')
}

export function resourceClaimHealth(claim: unknown): Health {
  if (at(claim, 'status', 'allocation') === undefined) return health('progressing', 'Pending')
  for (const status of listAt(claim, 'status', 'devices')) {
    const failure = fromCondition({ status }, 'Ready', 'False', 'degraded')
    if (failure !== undefined) return failure
  }
  return health('healthy', listAt(claim, 'status', 'reservedFor').length > 0 ? 'Reserved' : 'Allocated')
}

export function attachmentHealth(attachment: unknown): Health {
  const detachError = at(attachment, 'status', 'detachError')
  if (detachError !== undefined) return withDetails(health('degraded', 'DetachError'), detachError)
  if (at(attachment, 'status', 'attached') === true) return health('healthy', 'Attached')
  const attachError = at(attachment, 'status', 'attachError')
  return attachError === undefined
    ? health('progressing', 'Attaching')
    : withDetails(health('degraded', 'AttachError'), attachError)
}

export function flowSchemaHealth(schema: unknown): Health {
  return fromCondition(schema, 'Dangling', 'True', 'degraded') ?? health(null)
}
