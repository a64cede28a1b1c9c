import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { valueAt } from '#shared/diff/index.ts'
import {
  at,
  type FieldPath,
  fieldsOf,
  type KubeObject,
  listAt,
  listOf,
  stringsOf,
} from '#shared/kube/index.ts'
import { writeException } from './kyvernoException.ts'
import { findOriginal, listAll, setField, toChanges } from './objects.ts'
import type { Action, Rollout, RolloutPolicy } from './types.ts'
import { toKyvernoMatch } from './workload.ts'

const group = 'kyverno.io'
const policyAction = ['spec', 'validationFailureAction']
const policyOverrides = ['spec', 'validationFailureActionOverrides']

/** For ClusterPolicy and Policy. */
export function createClassicRollout(target: RolloutPolicy, source: EngineObjects): Rollout {
  const { kind, namespace, name } = target
  const policy = findOriginal(listAll(source, group, kind, namespace), name)
  const rules = listAt(policy, 'spec', 'rules').flatMap((rule, index) =>
    at(rule, 'validate') ? getActionPaths(policy, ['spec', 'rules', index, 'validate']) : [],
  )
  return {
    names: [name],
    spec: policy.spec,
    setAction: action =>
      toChanges(
        policy,
        rules.reduce((result, rule) => setAction(result, rule, action), policy),
      ),
    denyIn: names =>
      toChanges(
        policy,
        rules.reduce((result, rule) => addOverride(result, rule, names), policy),
      ),
    exempt: exemption => {
      const policyName = namespace === '' ? name : `${namespace}/${name}`
      const exceptions = [{ policyName, ruleNames: getRuleNames(exemption.rule) }]
      const spec = { exceptions, ...toKyvernoMatch(exemption) }
      return writeException({ group, policy: name, spec }, exemption, source)
    },
  }
}

/** The fields that decide a rule's action: its own, or else the policy's. */
type ActionPaths = Readonly<Record<'action' | 'overrides', FieldPath>>

const isEnforce = (action: unknown): boolean => String(action).toLowerCase() === 'enforce'

function getActionPaths(policy: KubeObject, validate: FieldPath): ActionPaths {
  const { failureAction, failureActionOverrides } = fieldsOf(valueAt(policy, validate))
  // The policy's overrides cannot enforce a rule whose own action is Audit.
  const needsOwn = listOf(failureActionOverrides).length > 0 || (failureAction && !isEnforce(failureAction))
  return {
    action: failureAction ? [...validate, 'failureAction'] : policyAction,
    overrides: needsOwn ? [...validate, 'failureActionOverrides'] : policyOverrides,
  }
}

function setAction(policy: KubeObject, rule: ActionPaths, action: Action): KubeObject {
  const cleared = setField(setField(policy, policyOverrides, undefined), rule.overrides, undefined)
  if (action === 'Deny') return setField(cleared, rule.action, 'Enforce')
  // Without `emitWarning`, Audit only writes reports.
  return setField(setField(cleared, rule.action, 'Audit'), ['spec', 'emitWarning'], true)
}

/** The first matching override applies, and Kyverno rejects a namespace that is listed under both actions. */
function addOverride(policy: KubeObject, rule: ActionPaths, names: readonly string[]): KubeObject {
  const entries = listOf(valueAt(policy, rule.overrides)).map(fieldsOf)
  if (entries.length === 0 && isEnforce(valueAt(policy, rule.action))) return policy
  const merged = isEnforce(entries[0]?.action) && !entries[0]?.namespaceSelector ? entries.shift() : undefined
  const others = entries.flatMap(entry => {
    const namespaces = stringsOf(entry.namespaces).filter(name => !names.includes(name))
    if (entry.namespaces === undefined) return entry
    return namespaces.length === 0 ? [] : { ...entry, namespaces }
  })
  const namespaces = [...new Set([...stringsOf(merged?.namespaces), ...names])]
  return setField(policy, rule.overrides, [{ action: 'Enforce', namespaces }, ...others])
}

/** Includes the rules that Kyverno generates for Pod controllers. It shortens their names to 63 characters. */
function getRuleNames(rule: string | undefined): readonly string[] {
  if (rule === undefined) return ['*']
  const podRule = rule.replace(/^autogen-(cronjob-)?/, '')
  return ['', 'autogen-', 'autogen-cronjob-'].map(prefix => `${prefix}${podRule}`.slice(0, 63))
}
