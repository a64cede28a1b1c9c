import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { findViolations } from '#shared/apiserver/plugins/podSecurity/evaluate.ts'
import {
  compareLevels,
  formatLevel,
  labelPrefix,
  readPolicy,
} from '#shared/apiserver/plugins/podSecurity/levels.ts'
import { toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import { appError } from '#shared/errors/index.ts'
import { type KubeObject, newestMinor, objectAt, textAt } from '#shared/kube/index.ts'
import { findOriginal, listAll, setField, toChanges, withReason } from './objects.ts'
import type { Action, Changes, Exemption, Rollout, RolloutChange, RolloutPolicy } from './types.ts'

/** The level that was enforced before, which going back to Warn restores. */
const previousPath = ['metadata', 'annotations', 'gatehouse/previous-pod-security']

/** A level, such as `restricted:latest`, applies to the namespaces that use it in any mode. */
export function createPodSecurityRollout({ name }: RolloutPolicy, source: EngineObjects): Rollout {
  const all = listAll(source, '', 'Namespace')
  return {
    names: [],
    setAction: action => all.flatMap(namespace => setAction(namespace, name, action)),
    denyIn: names => names.flatMap(item => setAction(findOriginal(all, item), name, 'Deny')),
    exempt: exemption => exemptNamespace(findOriginal(all, exemption.namespace), exemption),
  }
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
function exemptNamespace(namespace: KubeObject, exemption: Exemption): RolloutChange {
  const message = 'Pod Security cannot exempt one workload. Exempt its namespace, or move it to its own.'
  if (exemption.scope === 'workload') throw appError('invalid', message)
  const { enforce } = readPolicy(objectAt(namespace, 'metadata', 'labels'))
  if (enforce.level === 'privileged') return { changes: [] }
  const template = getWorkloadTemplate(exemption.workload) ?? exemption.workload
  const pod = toCheckedPod(objectAt(template, 'metadata'), objectAt(template, 'spec'))
  const baseline = { ...enforce, level: 'baseline' } as const
  const isEnough = enforce.level === 'restricted' && findViolations(baseline, pod, newestMinor).length === 0
  const level = isEnough ? formatLevel(baseline) : 'privileged'
  const changes = toChanges(namespace, withReason(relax(namespace, level), exemption))
  return { changes, warning: `The enforced level becomes ${level} for every Pod in ${exemption.namespace}.` }
}
