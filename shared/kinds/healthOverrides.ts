/** Health rules for popular projects whose objects `generalHealth` would misclassify. */

import { at, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import {
  countEndlessSyncs,
  countSyncRetries,
  findRemediatedFailure,
  hasSyncFailed,
  isSyncRunning,
} from './deliveryStatus.ts'
import { generalHealth, waitingForStatus } from './healthGeneral.ts'
import { conditionOf, health, withDetails } from './healthRules.ts'
import type { GroupKind } from './lookup.ts'
import type { Health, HealthState } from './types.ts'

type HealthRule = (object: unknown) => Health

/** For kinds whose controller always writes a status: reports a missing status as "Waiting for status". */
const requireStatus: HealthRule = object => {
  const baseHealth = generalHealth(object)
  return baseHealth.state === null && baseHealth.ready === '' ? waitingForStatus : baseHealth
}

/** For kinds that are not healthy until they have a Ready condition. */
const requireReadyCondition: HealthRule = object => {
  const baseHealth = requireStatus(object)
  return baseHealth.state === 'healthy' && conditionOf(object, 'Ready').status === ''
    ? waitingForStatus
    : baseHealth
}

/** For kinds that run to completion. */
const jobLikeHealth: HealthRule = object =>
  textAt(object, 'status', 'phase') === 'Running' ? health('progressing', 'Running') : requireStatus(object)

const argoStates: ReadonlyMap<string, HealthState> = new Map([
  ['Healthy', 'healthy'],
  ['Progressing', 'progressing'],
  ['Degraded', 'degraded'],
  ['Suspended', 'suspended'],
])

/** Argo CD has already assessed resource health. Its conditions have a type but no status. */
function argoApplicationHealth(application: unknown): Health {
  const error = listAt(application, 'status', 'conditions').find(condition =>
    textAt(condition, 'type').endsWith('Error'),
  )
  if (error !== undefined) return withDetails(health('degraded', textAt(error, 'type')), error)
  const operation = at(application, 'status', 'operationState')
  const sync = { message: at(operation, 'message'), lastTransitionTime: at(operation, 'startedAt') }
  if (hasSyncFailed(application)) return withDetails(health('degraded', 'SyncFailed'), sync)
  if (countSyncRetries(application) > 0) return withDetails(health('degraded', 'SyncRetrying'), sync)
  const reportedHealth = at(application, 'status', 'health')
  const status = textAt(reportedHealth, 'status')
  if (status === '') return waitingForStatus
  if (status === 'Healthy' && countEndlessSyncs(application) > 0) return health('progressing', 'OutOfSync')
  // Until the controller starts a requested sync, the state is that of the previous one.
  if (status === 'Healthy' && isSyncRunning(application))
    return withDetails(health('progressing', 'Syncing'), at(operation, 'finishedAt') ? null : sync)
  return withDetails(health(argoStates.get(status) ?? 'unknown', status), reportedHealth)
}

function argoRolloutHealth(rollout: unknown): Health {
  const baseHealth = requireStatus(rollout)
  return baseHealth.state !== 'degraded' && listAt(rollout, 'status', 'pauseConditions').length > 0
    ? health('suspended', 'Paused', baseHealth.ready)
    : baseHealth
}

/** Flux sets Reconciling while it retries after a failure, and does not reconcile OCI Helm repositories. */
function fluxHealth(object: unknown): Health {
  if (textAt(object, 'spec', 'type') === 'oci') return health(null)
  const baseHealth = requireStatus(object)
  const { status, reason, raw } = conditionOf(object, 'Ready')
  const failure = findRemediatedFailure(object) ?? raw
  return baseHealth.state !== 'suspended' && status === 'False' && reason !== 'Progressing'
    ? withDetails(health('degraded', textAt(failure, 'reason') || 'Not Ready'), failure)
    : baseHealth
}

const glooStates = ['Pending', 'Accepted', 'Rejected', 'Warning']

/** Older versions of Gloo write the state as a number. */
function glooHealth(object: unknown): Health {
  const state = glooStates[numberAt(object, 'status', 'state') ?? -1]
  return requireStatus(state === undefined ? object : { status: { state } })
}

/** Only managed resources have `forProvider`. Compositions and provider configurations have no health. */
const crossplaneHealth: HealthRule = object =>
  at(object, 'spec', 'forProvider') === undefined ? generalHealth(object) : requireReadyCondition(object)

/** Cluster API reports Ready=False throughout provisioning, and its templates have no status. */
function clusterApiHealth(object: unknown): Health {
  if (at(object, 'metadata', 'annotations', 'cluster.x-k8s.io/paused') !== undefined)
    return health('suspended', 'Paused')
  const expected = numberAt(object, 'status', 'expectedMachines')
  const healthy = numberAt(object, 'status', 'currentHealthy') ?? 0
  if (expected !== null && expected > 0)
    return health(healthy < expected ? 'degraded' : 'healthy', '', `${healthy}/${expected}`)
  return /Template$|Class$/.test(textAt(object, 'kind')) ? generalHealth(object) : requireStatus(object)
}

/** A snapshot is not ready to use while it is being taken. */
function volumeSnapshotHealth(snapshot: unknown): Health {
  const baseHealth = requireStatus(snapshot)
  return baseHealth.state === 'degraded' && at(snapshot, 'status', 'error') === undefined
    ? health('progressing', 'Not ready')
    : baseHealth
}

/** A report has results instead of a status. */
function policyReportHealth(report: unknown): Health {
  const count = (result: string): number => numberAt(report, 'summary', result) ?? 0
  const failedCount = count('fail') + count('error')
  if (failedCount === 0)
    return count('pass') > 0 ? health('healthy', `${count('pass')} passed`) : health(null)
  const firstFailure = listAt(report, 'results').find(result =>
    /^(fail|error)$/.test(textAt(result, 'result')),
  )
  return withDetails(health('degraded', `${failedCount} failed`), firstFailure)
}

const rulesForKinds = (rule: HealthRule, group: string, kinds: string): (readonly [string, HealthRule])[] =>
  kinds.split(' ').map(kind => [`${group}/${kind}`, rule])

/** Keyed by `group/Kind`, by `group`, or by `*.suffix` for all groups with that suffix. */
const overrides: ReadonlyMap<string, HealthRule> = new Map([
  ['argoproj.io/Application', argoApplicationHealth],
  ['argoproj.io/ApplicationSet', requireStatus],
  ['argoproj.io/Rollout', argoRolloutHealth],
  ...rulesForKinds(jobLikeHealth, 'argoproj.io', 'Workflow AnalysisRun Experiment'),
  ['promoter.argoproj.io', requireReadyCondition],
  ...['source', 'kustomize', 'helm', 'image'].map(name => [`${name}.toolkit.fluxcd.io`, fluxHealth] as const),
  ['cert-manager.io', requireReadyCondition],
  ['certmanager.k8s.io', requireStatus],
  ...rulesForKinds(
    requireStatus,
    'gateway.networking.k8s.io',
    'GatewayClass Gateway HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute BackendTLSPolicy',
  ),
  ['cluster.x-k8s.io', clusterApiHealth],
  ...rulesForKinds(requireStatus, 'pkg.crossplane.io', 'Provider Configuration Function'),
  ['*.crossplane.io', crossplaneHealth],
  ['*.upbound.io', crossplaneHealth],
  ['external-secrets.io', requireStatus],
  ['*.elastic.co', requireStatus],
  ['projectcontour.io/HTTPProxy', requireStatus],
  ['gateway.solo.io', glooHealth],
  ['gloo.solo.io', glooHealth],
  ['*.services.k8s.aws', requireStatus],
  ['rabbitmq.com', requireStatus],
  ['karpenter.sh', requireReadyCondition],
  ['serving.knative.dev', requireReadyCondition],
  ...rulesForKinds(requireStatus, 'keda.sh', 'ScaledObject ScaledJob'),
  ...rulesForKinds(
    requireStatus,
    'kafka.strimzi.io',
    'Kafka KafkaConnect KafkaConnector KafkaTopic KafkaUser',
  ),
  ...rulesForKinds(requireStatus, 'kubevirt.io', 'VirtualMachine VirtualMachineInstance'),
  ...rulesForKinds(requireStatus, 'kyverno.io', 'Policy ClusterPolicy'),
  ...rulesForKinds(requireStatus, 'monitoring.coreos.com', 'Prometheus Alertmanager'),
  ...rulesForKinds(volumeSnapshotHealth, 'snapshot.storage.k8s.io', 'VolumeSnapshot VolumeSnapshotContent'),
  ['wgpolicyk8s.io', policyReportHealth],
  ['openreports.io', policyReportHealth],
])

export function findHealthOverride({ group, kind }: GroupKind): HealthRule | undefined {
  let rule = overrides.get(`${group}/${kind}`) ?? overrides.get(group)
  for (let dot = group.indexOf('.'); rule === undefined && dot >= 0; dot = group.indexOf('.', dot + 1))
    rule = overrides.get(`*${group.slice(dot)}`)
  return rule
}
