import {
  findExclusions,
  type PodSecurityExclusion,
} from '#shared/admission/engines/kyverno/classic/podSecurity.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { listExemptObjects } from './exemptObjects.ts'
import { writeException } from './kyvernoException.ts'
import { describeValidations } from './objects.ts'
import type { Exemption, RolloutChange } from './types.ts'
import { toKyvernoMatch } from './workload.ts'

/** Lifts the failed fields of a `podSecurity` rule. Kyverno can lift any other rule only as a whole. */
export function exemptFromClassic(
  policy: KubeObject,
  exemption: Exemption,
  cluster: ClusterState,
): RolloutChange {
  const { name, namespace } = policy.metadata
  const rules = listAt(policy, 'spec', 'rules').filter(
    rule => exemption.rule === undefined || getRuleNames(rule).includes(exemption.rule),
  )
  if (rules.length === 0) throw appError('gone', `Policy ${name} has no rule ${exemption.rule}.`)
  const podSecurity = rules.length === 1 ? findFailedFields(rules[0], exemption, cluster) : []
  const exceptions = [
    { policyName: namespace ? `${namespace}/${name}` : name, ruleNames: rules.flatMap(getRuleNames) },
  ]
  const spec = { exceptions, ...toKyvernoMatch(exemption), ...(podSecurity.length > 0 && { podSecurity }) }
  const { changes, warnings } = writeException(
    { group: 'kyverno.io', policy: name, spec },
    exemption,
    cluster,
  )
  const controls = [...new Set(podSecurity.map(({ controlName }) => controlName))].join(', ')
  const lifted = controls
    ? [`The exception allows the workload’s current values for these controls: ${controls}.`]
    : rules.map(describeRule)
  return { changes, warnings: [...lifted, ...warnings] }
}

/** Empty unless exclusions can make the workload and its Pods pass. */
function findFailedFields(
  rule: unknown,
  exemption: Exemption,
  cluster: ClusterState,
): readonly PodSecurityExclusion[] {
  const settings = at(rule, 'validate', 'podSecurity')
  if (!settings) return []
  const exclusions = listExemptObjects(exemption, cluster).map(object => findExclusions(settings, object))
  return exclusions.includes(null) ? [] : exclusions.flatMap(items => items ?? [])
}

function describeRule(rule: unknown): string {
  const name = textAt(rule, 'name')
  const level = textAt(rule, 'validate', 'podSecurity', 'level')
  if (level !== '')
    return `The exception lifts all of rule ${name}: every control of the ${level} level, including privileged containers.`
  const expressions = listAt(rule, 'validate', 'cel', 'expressions')
  const message = textAt(rule, 'validate', 'message')
  if (expressions.length === 0 && message === '') return `The exception lifts all of rule ${name}.`
  return `The exception lifts all of rule ${name}: ${describeValidations(expressions.length > 0 ? expressions : [{ message }])}`
}

/** Includes the rules that Kyverno generates for Pod controllers. It shortens their names to 63 characters. */
function getRuleNames(rule: unknown): readonly string[] {
  return ['', 'autogen-', 'autogen-cronjob-'].map(prefix => `${prefix}${textAt(rule, 'name')}`.slice(0, 63))
}
