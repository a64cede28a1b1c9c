import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { fieldsOf, isEqual, listAt, textAt } from '#shared/kube/index.ts'
import { type ActionFields, ActionPair, toDenyCopyName, validationActionFields } from './denyCopy.ts'
import { writeException } from './kyvernoException.ts'
import { findOriginal, listAll, setField, toChanges, toExceptionName, withReason } from './objects.ts'
import type { Changes, Rollout, RolloutPolicy } from './types.ts'
import { toCelCondition } from './workload.ts'

const group = 'policies.kyverno.io'
const matchPath = ['spec', 'matchConstraints']

const policyFields: ActionFields = {
  ...validationActionFields,
  matchPath,
  // Narrows the rules, because `excludeResourceRules` would turn autogen off.
  withoutClusterScope: policy => {
    const rules = listAt(policy, ...matchPath, 'resourceRules')
      .filter(rule => textAt(rule, 'scope') !== 'Cluster')
      .map(rule => ({ ...fieldsOf(rule), scope: 'Namespaced' }))
    return setField(policy, [...matchPath, 'resourceRules'], rules)
  },
}

/** For ValidatingPolicy and NamespacedValidatingPolicy. */
export function createCelRollout({ kind, ...target }: RolloutPolicy, source: EngineObjects): Rollout {
  const policies = listAll(source, group, kind, target.namespace)
  const pair = new ActionPair(findOriginal(policies, target.name), policies, policyFields)
  const { name } = pair.original.metadata
  const copyRef = { kind, name: toDenyCopyName(name) }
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
    setAction: action => [...pair.setAction(action), ...(pair.copy === null ? [] : updateExceptions([]))],
    denyIn: namespaces => {
      const changes = pair.denyIn(namespaces)
      return changes.length === 0 ? [] : [...updateExceptions([copyRef]), ...changes]
    },
    exempt: exemption => {
      const matchConditions = [{ name: toExceptionName(exemption), expression: toCelCondition(exemption) }]
      const spec = { policyRefs: names.map(name => ({ kind, name })), matchConditions }
      const result = writeException({ group, policy: name, spec }, exemption, source)
      if (target.namespace === '') return result
      // Kyverno 1.19 reloads the exceptions of a namespaced policy only when that policy changes.
      const reload = toChanges(pair.original, withReason(pair.original, exemption))
      return { ...result, changes: [...result.changes, ...reload] }
    },
  }
}
