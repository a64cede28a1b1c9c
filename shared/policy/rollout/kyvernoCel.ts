import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { readRules } from '#shared/admission/model/rules.ts'
import { at, isEqual, listAt } from '#shared/kube/index.ts'
import { type ActionFields, ActionPair, describeRebuiltCopies, validationActionFields } from './denyCopy.ts'
import { writeException } from './kyvernoException.ts'
import { narrowToNamespaces } from './namespaceRules.ts'
import {
  describeValidations,
  findOriginal,
  listAll,
  setField,
  toChanges,
  toExceptionName,
  withReason,
} from './objects.ts'
import type { Changes, Rollout, RolloutPolicy } from './types.ts'
import { toCelCondition } from './workload.ts'

const group = 'policies.kyverno.io'
const matchPath = ['spec', 'matchConstraints']
const rulesPath = [...matchPath, 'resourceRules']

export const celPolicyFields: ActionFields = {
  ...validationActionFields,
  matchPath,
  // Narrows the rules, because `excludeResourceRules` would turn autogen off.
  withoutClusterScope: policy =>
    setField(policy, rulesPath, narrowToNamespaces(listAt(policy, ...rulesPath))),
}

/** For ValidatingPolicy and NamespacedValidatingPolicy. */
export function createCelRollout({ kind, ...target }: RolloutPolicy, source: EngineObjects): Rollout {
  const policies = listAll(source, group, kind, target.namespace)
  const pair = new ActionPair(findOriginal(policies, target.name), policies, celPolicyFields)
  const { name } = pair.original.metadata
  const copyRef = { kind, name: pair.copyName }
  const names = pair.copy === null ? [name] : [name, copyRef.name]
  // Exceptions refer to policies by name, so those of the original must also refer to its copy.
  const updateExceptions = (copyRefs: readonly object[]): Changes =>
    listAll(source, group, 'PolicyException').flatMap(exception => {
      const refs = listAt(exception, 'spec', 'policyRefs').filter(ref => !isEqual(ref, copyRef))
      if (!refs.some(ref => isEqual(ref, { kind, name }))) return []
      return toChanges(exception, setField(exception, ['spec', 'policyRefs'], [...refs, ...copyRefs]))
    })
  return {
    names,
    spec: pair.original.spec,
    rules: readRules(at(pair.original, ...rulesPath)),
    getChecks: namespace => {
      const isEnabled = at(pair.original, 'spec', 'evaluation', 'admission', 'enabled') !== false
      return pair.selects(namespace)
        ? [{ name: `violations of ${name}`, isDenied: isEnabled && pair.denies(namespace) }]
        : []
    },
    getWarnings: changes => describeRebuiltCopies(pair.refresh(), changes),
    setAction: action => [...pair.setAction(action), ...(pair.copy === null ? [] : updateExceptions([]))],
    denyIn: namespaces => {
      const changes = pair.denyIn(namespaces)
      return changes.length === 0 ? [] : [...updateExceptions([copyRef]), ...changes]
    },
    exempt: exemption => {
      const matchConditions = [{ name: toExceptionName(exemption), expression: toCelCondition(exemption) }]
      const spec = { policyRefs: names.map(name => ({ kind, name })), matchConditions }
      const { changes, warnings } = writeException({ group, policy: name, spec }, exemption, source)
      const lifted = `The exception lifts the whole policy: ${describeValidations(listAt(pair.original, 'spec', 'validations'))}`
      // Kyverno 1.19 reloads the exceptions of a namespaced policy only when that policy changes.
      const reload =
        target.namespace === '' ? [] : toChanges(pair.original, withReason(pair.original, exemption))
      return { changes: [...changes, ...reload], warnings: [lifted, ...warnings] }
    },
  }
}
