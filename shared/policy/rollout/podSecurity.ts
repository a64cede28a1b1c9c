import { formatNameList } from '#shared/admission/model/format.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { findViolations } from '#shared/apiserver/plugins/podSecurity/evaluate.ts'
import {
  compareLevels,
  formatLevel,
  type LevelVersion,
  labelPrefix,
  readPolicy,
} from '#shared/apiserver/plugins/podSecurity/levels.ts'
import { toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import {
  findLiftedRestrictions,
  listRestrictions,
} from '#shared/apiserver/plugins/podSecurity/restrictions.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import { type KubeObject, objectAt, textAt } from '#shared/kube/index.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { listExemptObjects } from './exemptObjects.ts'
import { findOriginal, listAll, setField, toChanges, withReason } from './objects.ts'
import type {
  Action,
  Changes,
  Exemption,
  PolicyCheck,
  Rollout,
  RolloutChange,
  RolloutPolicy,
} from './types.ts'

/** The level that was enforced before, which going back to Warn restores. */
const previousPath = ['metadata', 'annotations', 'gatehouse/previous-pod-security']

/** A level, such as `restricted:latest`, applies to the namespaces that use it in any mode. */
export function createPodSecurityRollout({ name }: RolloutPolicy, cluster: ClusterState): Rollout {
  const all = listAll(cluster, '', 'Namespace')
  return {
    names: [],
    rules: [],
    getChecks: namespace => getChecks(namespace, name, cluster.minor),
    getWarnings: describeReplacedDefault,
    setAction: action => all.flatMap(namespace => setAction(namespace, name, action)),
    denyIn: names => names.flatMap(item => setAction(findOriginal(all, item), name, 'Deny')),
    exempt: exemption => exemptNamespace(findOriginal(all, exemption.namespace), exemption, cluster),
  }
}

/** A label replaces the default in the API server's configuration, which no API exposes. */
function describeReplacedDefault(changes: Changes): readonly string[] {
  const names = changes.flatMap(({ before, after }) => {
    const hadLabel = textAt(before, 'metadata', 'labels', `${labelPrefix}enforce`) !== ''
    const { enforce } = readPolicy(objectAt(after, 'metadata', 'labels'))
    return hadLabel || formatLevel(enforce) === 'restricted:latest' ? [] : textAt(after, 'metadata', 'name')
  })
  if (names.length === 0) return []
  return [
    `The enforce label replaces the cluster’s default level in ${formatNameList(names)}. Gatehouse cannot read that default. If it is stricter, this change allows more Pods.`,
  ]
}

/** Includes what the enforced level forbids, because a namespace can enforce only one level. */
function getChecks({ labels }: CatalogNamespace, levelName: string, minor: number): readonly PolicyCheck[] {
  const { enforce, warn, audit } = readPolicy(labels ?? {})
  const level = [enforce, warn, audit].find(item => formatLevel(item) === levelName)
  if (level === undefined) return []
  return [
    ...listRestrictions(enforce, minor).map(name => ({ name, isDenied: true })),
    ...findLiftedRestrictions(level, enforce, minor).map(name => ({ name, isDenied: false })),
  ]
}

function setAction(namespace: KubeObject, name: string, action: Action): Changes {
  const { enforce, warn, audit } = readPolicy(objectAt(namespace, 'metadata', 'labels'))
  const level = [enforce, warn, audit].find(item => formatLevel(item) === name)
  if (action === 'Warn')
    return level === enforce ? toChanges(namespace, relax(namespace, textAt(namespace, ...previousPath))) : []
  if (level === undefined || level === enforce || compareLevels(enforce.level, level.level) > 0) return []
  const previous = namespace.metadata.labels?.[`${labelPrefix}enforce`] && formatLevel(enforce)
  return toChanges(namespace, setMode(setField(namespace, previousPath, previous), 'enforce', name))
}

/** @param name a level with its version, or '' to remove the labels */
function setMode(namespace: KubeObject, mode: 'enforce' | 'warn', name: string): KubeObject {
  const [level, version] = name.replace(/:latest$/, '').split(':')
  const result = setField(namespace, ['metadata', 'labels', `${labelPrefix}${mode}`], level || undefined)
  return setField(result, ['metadata', 'labels', `${labelPrefix}${mode}-version`], version)
}

/** Lowers the enforced level, and warns about the level that was enforced. */
function relax(namespace: KubeObject, level: string): KubeObject {
  const { enforce, warn } = readPolicy(objectAt(namespace, 'metadata', 'labels'))
  const warnLevel = formatLevel(compareLevels(warn.level, enforce.level) > 0 ? warn : enforce)
  return setMode(setMode(setField(namespace, previousPath, undefined), 'warn', warnLevel), 'enforce', level)
}

/** Enforces the strictest lower level that the workload meets. */
function exemptNamespace(namespace: KubeObject, exemption: Exemption, cluster: ClusterState): RolloutChange {
  const message = 'Pod Security cannot exempt one workload. Exempt its namespace, or move it to its own.'
  if (exemption.scope === 'workload') throw appError('invalid', message)
  const { enforce } = readPolicy(objectAt(namespace, 'metadata', 'labels'))
  const pods = listExemptObjects(exemption, cluster)
    .map(object => getWorkloadTemplate(object) ?? object)
    .map(template => toCheckedPod(objectAt(template, 'metadata'), objectAt(template, 'spec')))
  const meets = (level: LevelVersion): boolean =>
    pods.every(pod => findViolations(level, pod, cluster.minor).length === 0)
  if (meets(enforce))
    throw appError(
      'invalid',
      `${exemption.workload.metadata.name} needs no exception, because it meets the enforced level ${formatLevel(enforce)}.`,
    )
  const baseline: LevelVersion = { ...enforce, level: 'baseline' }
  const level: LevelVersion = meets(baseline) ? baseline : { level: 'privileged', version: 'latest' }
  const lifted = findLiftedRestrictions(enforce, level, cluster.minor).join(', ')
  return {
    changes: toChanges(namespace, withReason(relax(namespace, formatLevel(level)), exemption)),
    warnings: [
      `The enforced level becomes ${level.level} for every Pod in ${exemption.namespace}. This allows ${lifted}.`,
    ],
  }
}
