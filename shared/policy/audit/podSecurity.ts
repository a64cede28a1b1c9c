import { findNamespace } from '#shared/admission/matching/namespace.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { findViolations } from '#shared/apiserver/plugins/podSecurity/evaluate.ts'
import {
  compareLevels,
  formatLevel,
  type LevelVersion,
  type NamespacePolicy,
  readPolicy,
} from '#shared/apiserver/plugins/podSecurity/levels.ts'
import { toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import { findLiftedRestrictions } from '#shared/apiserver/plugins/podSecurity/restrictions.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import {
  isEqual,
  type KubeObject,
  newestMinor,
  objectOf,
  type ResourceInfo,
  toManifestRef,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { ImpactItem } from './impact.ts'
import type { AuditFinding, Coverage } from './types.ts'
import { podSecurityKind } from './types.ts'

export interface LevelChange {
  readonly namespace: string
  readonly before: NamespacePolicy
  readonly after: NamespacePolicy
  /** One description for each changed mode, such as `enforce from baseline:latest to restricted:latest`. */
  readonly modeChanges: readonly string[]
  readonly isRelaxed: boolean
  /** What is no longer forbidden. Another version can allow more without a lower level. */
  readonly lifted: readonly string[]
}

/** Returns null unless the change modifies an existing Namespace's Pod Security levels. */
export function getLevelChange(change: ObjectChange): LevelChange | null {
  if (change.before?.kind !== 'Namespace' || change.after?.apiVersion !== 'v1') return null
  const before = readPolicy(objectOf(change.before.metadata.labels))
  const after = readPolicy(objectOf(change.after.metadata.labels))
  const modeChanges = (['enforce', 'warn', 'audit'] as const)
    .filter(mode => !isEqual(before[mode], after[mode]))
    .map(mode => `${mode} from ${formatLevel(before[mode])} to ${formatLevel(after[mode])}`)
  const isRelaxed = compareLevels(after.enforce.level, before.enforce.level) < 0
  const lifted = findLiftedRestrictions(before.enforce, after.enforce, newestMinor)
  return modeChanges.length === 0
    ? null
    : { namespace: change.after.metadata.name, before, after, modeChanges, isRelaxed, lifted }
}

const checkedResources = new Set([
  ...['/pods', '/replicationcontrollers', 'batch/jobs', 'batch/cronjobs'],
  ...['apps/deployments', 'apps/statefulsets', 'apps/daemonsets'],
])

/** Pods and the workloads that create them. ReplicaSets matter only if they have no Deployment. */
export function podSecurityResources(
  { servedApis }: ClusterState,
  hasReplicaSets = false,
): readonly ResourceInfo[] {
  const names = hasReplicaSets ? new Set([...checkedResources, 'apps/replicasets']) : checkedResources
  return servedApis.resources.filter(
    info => info.version === 'v1' && names.has(`${info.group}/${info.resource}`),
  )
}

function getPodOrTemplate(object: KubeObject): KubeObject | ReturnType<typeof getWorkloadTemplate> {
  return object.apiVersion === 'v1' && object.kind === 'Pod' ? object : getWorkloadTemplate(object)
}

/** Returns a function that lists the checks that a Pod or a Pod template fails. Null for other objects. */
function createPodCheck(object: KubeObject, serverMinor: number): ((level: LevelVersion) => string) | null {
  const template = getPodOrTemplate(object)
  if (template === undefined) return null
  const pod = toCheckedPod(objectOf(template.metadata), objectOf(template.spec))
  return level =>
    findViolations(level, pod, serverMinor)
      .map(({ reason }) => reason)
      .join(', ')
}

const effectsByMode = [
  ['enforce', 'denied'],
  ['warn', 'warned'],
  ['audit', 'audited'],
] as const

/** Policy names cannot contain a colon. */
export const isPodSecurityLevel = (name: string): boolean => /^(baseline|restricted):/.test(name)

/** The levels that apply to a Pod or a Pod template, other than `privileged`. */
export function getPodSecurityCoverage(object: KubeObject, cluster: ClusterState): readonly Coverage[] {
  if (object.kind === 'ReplicaSet' || getPodOrTemplate(object) === undefined) return []
  const lookup = findNamespace(object.metadata.namespace ?? '', cluster)
  if (lookup.type === 'missing' || lookup.type === 'unknown') return []
  const levels = readPolicy(objectOf(lookup.namespace.metadata.labels))
  return effectsByMode
    .map(([mode]) => ({
      kind: podSecurityKind,
      policy: formatLevel(levels[mode]),
      operation: 'CREATE',
      isEnforced: mode === 'enforce',
    }))
    .filter(({ policy }) => isPodSecurityLevel(policy))
}

/** Checks a Pod or a Pod template against its namespace's levels. Each level reports its strictest mode. */
export function auditPodSecurity(object: KubeObject, cluster: ClusterState): readonly AuditFinding[] {
  const formatViolations = object.kind === 'ReplicaSet' ? null : createPodCheck(object, cluster.minor)
  if (formatViolations === null) return []
  const lookup = findNamespace(object.metadata.namespace ?? '', cluster)
  const source = { kind: podSecurityKind, object: toManifestRef(object) }
  if (lookup.type === 'missing') return []
  if (lookup.type === 'unknown')
    return [{ ...source, policy: '', effect: 'unknown', message: `Result unknown: ${lookup.reason}.` }]
  const levels = readPolicy(objectOf(lookup.namespace.metadata.labels))
  const findings = effectsByMode.flatMap(([mode, effect]) => {
    const checks = formatViolations(levels[mode])
    const policy = formatLevel(levels[mode])
    const message = `${object.kind === 'Pod' ? 'The Pod violates' : 'Its Pods violate'} ${policy}: ${checks}`
    return checks === '' ? [] : [{ ...source, policy, binding: `${mode}=${policy}`, effect, message }]
  })
  return findings.filter(finding => finding === findings.find(({ policy }) => policy === finding.policy))
}

/** Returns the effects of new Pod Security levels on a Pod or a workload's Pod template. */
export function getPodSecurityImpact(
  object: KubeObject,
  changes: readonly LevelChange[],
  serverMinor: number,
): readonly ImpactItem[] {
  const change = changes.find(({ namespace }) => namespace === object.metadata.namespace)
  if (change === undefined || object.kind === 'ReplicaSet') return []
  const isPod = object.apiVersion === 'v1' && object.kind === 'Pod'
  const formatViolations = createPodCheck(object, serverMinor)
  if (formatViolations === null) return []
  const createItem = (
    type: ImpactItem['type'],
    level: LevelVersion,
    message = formatViolations(level),
  ): ImpactItem => ({
    type,
    source: `Pod Security ${formatLevel(level)}`,
    message,
  })
  const { before, after, isRelaxed } = change
  const violates = (level: LevelVersion): boolean => formatViolations(level) !== ''
  if (violates(after.enforce))
    return violates(before.enforce) ? [] : [createItem(isPod ? 'denied' : 'podsDenied', after.enforce)]
  const isNewViolation = (mode: 'warn' | 'audit'): boolean => violates(after[mode]) && !violates(before[mode])
  return [
    ...(isPod && violates(before.enforce) ? [createItem('allowed', before.enforce)] : []),
    ...(isPod && isRelaxed
      ? [createItem('uncovered', before.enforce, 'This level is no longer enforced.')]
      : []),
    ...(isNewViolation('warn') ? [createItem('warned', after.warn)] : []),
    ...(isNewViolation('audit') ? [createItem('audited', after.audit)] : []),
  ]
}
