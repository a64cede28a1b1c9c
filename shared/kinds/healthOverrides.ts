/** Health rules for popular projects whose objects `generalHealth` would misclassify. */
import { at, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { generalHealth, waitingForStatus } from './healthGeneral.ts'
import { conditionOf, health, withDetails } from './healthRules.ts'
import type { KindName } from './lookup.ts'
import type { Health, HealthState } from './types.ts'

type Rule = (object: unknown) => Health

/** For kinds whose controller always writes a status: reports a missing status as "Waiting for status". */
const reportsStatus: Rule = object => {
  const general = generalHealth(object)
  return general.state === null && general.ready === '' ? waitingForStatus : general
}

/** For kinds that are not healthy until they have a Ready condition. */
const reportsReady: Rule = object => {
  const general = reportsStatus(object)
  return general.state === 'healthy' && conditionOf(object, 'Ready').status === ''
    ? waitingForStatus
    : general
}

/** For kinds that run to completion. */
const runsToCompletion: Rule = object =>
  textAt(object, 'status', 'phase') === 'Running' ? health('progressing', 'Running') : reportsStatus(object)

const argoStates: ReadonlyMap<string, HealthState> = new Map([
  ['Healthy', 'healthy'],
  ['Progressing', 'progressing'],
  ['Degraded', 'degraded'],
  ['Suspended', 'suspended'],
])

/** Argo CD has already assessed resource health. Its conditions have a type but no status. */
function argoApplication(application: unknown): Health {
  const error = listAt(application, 'status', 'conditions').find(condition =>
    textAt(condition, 'type').endsWith('Error'),
  )
  if (error !== undefined) return withDetails(health('degraded', textAt(error, 'type')), error)
  const operation = at(application, 'status', 'operationState')
  const isSynced = textAt(application, 'status', 'sync', 'status') === 'Synced'
  if (!isSynced && /^(Failed|Error)$/.test(textAt(operation, 'phase')))
    return withDetails(health('degraded', 'SyncFailed'), operation)
  const reported = at(application, 'status', 'health')
  const status = textAt(reported, 'status')
  if (status === '') return waitingForStatus
  return withDetails(health(argoStates.get(status) ?? 'unknown', status), reported)
}

function argoRollout(rollout: unknown): Health {
  const general = reportsStatus(rollout)
  return general.state !== 'degraded' && listAt(rollout, 'status', 'pauseConditions').length > 0
    ? health('suspended', 'Paused', general.ready)
    : general
}

/** Flux sets Reconciling while it retries after a failure, and does not reconcile OCI Helm repositories. */
function flux(object: unknown): Health {
  if (textAt(object, 'spec', 'type') === 'oci') return health(null)
  const general = reportsStatus(object)
  const { status, reason, source } = conditionOf(object, 'Ready')
  return general.state !== 'suspended' && status === 'False' && reason !== 'Progressing'
    ? withDetails(health('degraded', reason || 'Not Ready'), source)
    : general
}

const glooStates = ['Pending', 'Accepted', 'Rejected', 'Warning']

/** Older versions of Gloo write the state as a number. */
function gloo(object: unknown): Health {
  const state = glooStates[numberAt(object, 'status', 'state') ?? -1]
  return reportsStatus(state === undefined ? object : { status: { state } })
}

/** Only managed resources have `forProvider`. Compositions and provider configurations have no health. */
const crossplane: Rule = object =>
  at(object, 'spec', 'forProvider') === undefined ? generalHealth(object) : reportsReady(object)

/** Cluster API reports Ready=False throughout provisioning, and its templates have no status. */
function clusterApi(object: unknown): Health {
  if (at(object, 'metadata', 'annotations', 'cluster.x-k8s.io/paused') !== undefined)
    return health('suspended', 'Paused')
  const expected = numberAt(object, 'status', 'expectedMachines')
  const healthy = numberAt(object, 'status', 'currentHealthy') ?? 0
  if (expected !== null && expected > 0)
    return health(healthy < expected ? 'degraded' : 'healthy', '', `${healthy}/${expected}`)
  return /Template$|Class$/.test(textAt(object, 'kind')) ? generalHealth(object) : reportsStatus(object)
}

/** A snapshot is not ready to use while it is being taken. */
function volumeSnapshot(snapshot: unknown): Health {
  const general = reportsStatus(snapshot)
  return general.state === 'degraded' && at(snapshot, 'status', 'error') === undefined
    ? health('progressing', 'Not ready')
    : general
}

/** A report has results instead of a status. */
function policyReport(report: unknown): Health {
  const count = (result: string): number => numberAt(report, 'summary', result) ?? 0
  const failed = count('fail') + count('error')
  if (failed === 0) return count('pass') > 0 ? health('healthy', `${count('pass')} passed`) : health(null)
  const first = listAt(report, 'results').find(result => /^(fail|error)$/.test(textAt(result, 'result')))
  return withDetails(health('degraded', `${failed} failed`), first)
}

const rulesForKinds = (rule: Rule, group: string, kinds: string): (readonly [string, Rule])[] =>
  kinds.split(' ').map(kind => [`${group}/${kind}`, rule])

/** Keyed by `group/Kind`, by `group`, or by `*.suffix` for all groups with that suffix. */
const overrides: ReadonlyMap<string, Rule> = new Map([
  ['argoproj.io/Application', argoApplication],
  ['argoproj.io/ApplicationSet', reportsStatus],
  ['argoproj.io/Rollout', argoRollout],
  ...rulesForKinds(runsToCompletion, 'argoproj.io', 'Workflow AnalysisRun Experiment'),
  ['promoter.argoproj.io', reportsReady],
  ...['source', 'kustomize', 'helm', 'image'].map(name => [`${name}.toolkit.fluxcd.io`, flux] as const),
  ['cert-manager.io', reportsReady],
  ['certmanager.k8s.io', reportsStatus],
  ...rulesForKinds(
    reportsStatus,
    'gateway.networking.k8s.io',
    'GatewayClass Gateway HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute BackendTLSPolicy',
  ),
  ['cluster.x-k8s.io', clusterApi],
  ...rulesForKinds(reportsStatus, 'pkg.crossplane.io', 'Provider Configuration Function'),
  ['*.crossplane.io', crossplane],
  ['*.upbound.io', crossplane],
  ['external-secrets.io', reportsStatus],
  ['*.elastic.co', reportsStatus],
  ['projectcontour.io/HTTPProxy', reportsStatus],
  ['gateway.solo.io', gloo],
  ['gloo.solo.io', gloo],
  ['*.services.k8s.aws', reportsStatus],
  ['rabbitmq.com', reportsStatus],
  ['karpenter.sh', reportsReady],
  ['serving.knative.dev', reportsReady],
  ...rulesForKinds(reportsStatus, 'keda.sh', 'ScaledObject ScaledJob'),
  ...rulesForKinds(
    reportsStatus,
    'kafka.strimzi.io',
    'Kafka KafkaConnect KafkaConnector KafkaTopic KafkaUser',
  ),
  ...rulesForKinds(reportsStatus, 'kubevirt.io', 'VirtualMachine VirtualMachineInstance'),
  ...rulesForKinds(reportsStatus, 'kyverno.io', 'Policy ClusterPolicy'),
  ...rulesForKinds(reportsStatus, 'monitoring.coreos.com', 'Prometheus Alertmanager'),
  ...rulesForKinds(volumeSnapshot, 'snapshot.storage.k8s.io', 'VolumeSnapshot VolumeSnapshotContent'),
  ['wgpolicyk8s.io', policyReport],
  ['openreports.io', policyReport],
])

export function findHealthOverride({ group, kind }: KindName): Rule | undefined {
  let rule = overrides.get(`${group}/${kind}`) ?? overrides.get(group)
  for (let dot = group.indexOf('.'); rule === undefined && dot >= 0; dot = group.indexOf('.', dot + 1))
    rule = overrides.get(`*${group.slice(dot)}`)
  return rule
}
