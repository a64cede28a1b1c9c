import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { findUnmetRequirement, readSelector } from '#shared/admission/model/selectors.ts'
import { appError } from '#shared/errors/index.ts'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import { admissionGroup } from '../audit/overlay.ts'
import { toCatalogNamespace } from '../catalog/catalog.ts'
import { type ActionFields, ActionPair, validationActionFields } from './denyCopy.ts'
import {
  addItem,
  findOriginal,
  listAll,
  nameLabel,
  toChanges,
  toExceptionName,
  withReason,
} from './objects.ts'
import type { Exemption, Rollout, RolloutPolicy } from './types.ts'
import { toCelCondition } from './workload.ts'

const matchPath = ['spec', 'matchResources']
const anyRequest = { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }

const bindingFields: ActionFields = {
  ...validationActionFields,
  matchPath,
  withoutClusterScope: binding =>
    addItem(binding, [...matchPath, 'excludeResourceRules'], { ...anyRequest, scope: 'Cluster' }),
}

/** Bindings have the action. Exceptions go in the policy, so that they apply to every binding. */
export function createNativeRollout({ kind, name }: RolloutPolicy, source: EngineObjects): Rollout {
  const policy = findOriginal(listAll(source, admissionGroup, kind), name)
  const bindings = listAll(source, admissionGroup, `${kind}Binding`).filter(
    binding => textAt(binding, 'spec', 'policyName') === name,
  )
  if (bindings.length === 0) throw appError('invalid', `Policy ${name} has no binding. Create one first.`)
  const pairs = bindings
    .filter(binding => findOriginal(bindings, binding.metadata.name) === binding)
    .map(binding => new ActionPair(binding, bindings, bindingFields))
  const filterSelected = (binding: KubeObject, names: readonly string[]): readonly string[] => {
    const selector = readSelector(at(binding, ...matchPath, 'namespaceSelector'))
    return listAll(source, '', 'Namespace')
      .map(toCatalogNamespace)
      .filter(({ name, labels }) => names.includes(name) && !findUnmetRequirement(selector, labels ?? {}))
      .map(({ name }) => name)
  }
  return {
    names: [name],
    spec: policy.spec,
    setAction: action => pairs.flatMap(pair => pair.setAction(action)),
    denyIn: names => pairs.flatMap(pair => pair.denyIn(filterSelected(pair.original, names))),
    exempt: exemption => ({ changes: toChanges(policy, withReason(exclude(policy, exemption), exemption)) }),
  }
}

function exclude(policy: KubeObject, exemption: Exemption): KubeObject {
  const selectorPath = ['spec', 'matchConstraints', 'namespaceSelector', 'matchExpressions']
  if (exemption.scope === 'namespace')
    return addItem(policy, selectorPath, { key: nameLabel, operator: 'NotIn', values: [exemption.namespace] })
  const expression = `!(${toCelCondition(exemption)})`
  return addItem(policy, ['spec', 'matchConditions'], { name: toExceptionName(exemption), expression })
}
