import type { EngineState } from '#shared/admission/engines/model.ts'
import type { PolicySnapshot } from '#shared/admission/inventory/policyInventory.ts'
import { itemsOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { copyOfAnnotation } from '../audit/copies.ts'
import { ActionPair } from './denyCopy.ts'
import { NamespaceCopies } from './gatekeeperCopies.ts'
import { createConstraintFields } from './gatekeeperFields.ts'
import { celPolicyFields } from './kyvernoCel.ts'
import { createBindingFields } from './native.ts'

/** The copies that enforcing again would change, because they or their originals were edited. */
export function findOutdatedCopies(
  snapshot: PolicySnapshot,
  engines: EngineState | undefined,
): readonly KubeObject[] {
  const bindings = itemsOf(snapshot.bindings.validating)
  const native = findCopied(bindings).flatMap(binding =>
    itemsOf(snapshot.policies.validating)
      .filter(({ metadata }) => metadata.name === textAt(binding, 'spec', 'policyName'))
      .flatMap(policy => new ActionPair(binding, bindings, createBindingFields(policy)).refresh()),
  )
  const policies = engines?.policies ?? []
  const celPolicies = policies.filter(({ kind }) => kind === 'ValidatingPolicy').map(({ object }) => object)
  const kyverno = findCopied(celPolicies).flatMap(policy =>
    new ActionPair(policy, celPolicies, celPolicyFields).refresh(),
  )
  const fields = createConstraintFields(snapshot.servedApis)
  const gatekeeper = policies.flatMap(template => {
    const constraints = (template.bindings ?? []).map(({ object }) => object)
    return findCopied(constraints).flatMap(original => [
      ...new ActionPair(original, constraints, fields).refresh(),
      ...new NamespaceCopies(original, constraints, fields).refresh(),
    ])
  })
  return [...native, ...kyverno, ...gatekeeper].flatMap(({ before }) => before ?? [])
}

function findCopied(objects: readonly KubeObject[]): readonly KubeObject[] {
  const names = new Set(
    objects.flatMap(object => textAt(object, 'metadata', 'annotations', copyOfAnnotation) || []),
  )
  return objects.filter(object => names.has(textAt(object, 'metadata', 'name')))
}
