import { at, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { kinds, kindsIn, type Reference, type Relation, referenceByName, selectorAt } from './lookup.ts'

const group = 'admissionregistration.k8s.io'
export const webhookKinds = kindsIn(group, 'ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration')

function referenceToService(relation: Relation, service: unknown): readonly Reference[] {
  return referenceByName(relation, kinds.service, textAt(service, 'namespace'), textAt(service, 'name'))
}

export function webhookReferences(configuration: KubeObject): readonly Reference[] {
  return listAt(configuration, 'webhooks').flatMap(webhook =>
    referenceToService('calls', at(webhook, 'clientConfig', 'service')),
  )
}

export function crdReferences(object: KubeObject): readonly Reference[] {
  const service = at(object, 'spec', 'conversion', 'webhook', 'clientConfig', 'service')
  return referenceToService('converted by', service)
}

export function apiServiceReferences(object: KubeObject): readonly Reference[] {
  return referenceToService('served by', at(object, 'spec', 'service'))
}

export function policyBindingReferences(binding: KubeObject): readonly Reference[] {
  const kind = binding.kind.startsWith('Mutating') ? 'MutatingAdmissionPolicy' : 'ValidatingAdmissionPolicy'
  return referenceByName('binds', { group, kind }, '', textAt(binding, 'spec', 'policyName'))
}

/**
 * Returns references to a binding's parameter objects, whose kind is the policy's `paramKind`. If `paramRef`
 * has no namespace, parameters are looked up in the request's namespace.
 */
export function bindingParamReferences(binding: KubeObject, policy: KubeObject): readonly Reference[] {
  const { group } = parseApiVersion(textAt(policy, 'spec', 'paramKind', 'apiVersion'))
  const kind = { group, kind: textAt(policy, 'spec', 'paramKind', 'kind') }
  const relation = 'uses parameters'
  const namespace = textAt(binding, 'spec', 'paramRef', 'namespace')
  const selector = selectorAt(binding, 'spec', 'paramRef', 'selector')
  const name = textAt(binding, 'spec', 'paramRef', 'name')
  if (name !== '' || selector === null || kind.kind === '')
    return referenceByName(relation, kind, namespace, name)
  return [{ relation, kind, namespace, name, selector, isOptional: true }]
}
