import { at, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { getBoundPolicy, getWebhookServiceRefs } from './admission.ts'
import { kinds, kindsIn, type Reference, referenceByName, selectorAt } from './lookup.ts'

const group = 'admissionregistration.k8s.io'
export const webhookKinds = kindsIn(group, 'ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration')

export function webhookReferences(configuration: KubeObject): readonly Reference[] {
  return getWebhookServiceRefs(configuration).flatMap(({ service }) =>
    referenceByName('calls', kinds.service, service.namespace, service.name),
  )
}

export function crdReferences(object: KubeObject): readonly Reference[] {
  const service = at(object, 'spec', 'conversion', 'webhook', 'clientConfig', 'service')
  return referenceByName('converted by', kinds.service, textAt(service, 'namespace'), textAt(service, 'name'))
}

export function apiServiceReferences(object: KubeObject): readonly Reference[] {
  const service = at(object, 'spec', 'service')
  return referenceByName('served by', kinds.service, textAt(service, 'namespace'), textAt(service, 'name'))
}

export function policyBindingReferences(binding: KubeObject): readonly Reference[] {
  const policy = getBoundPolicy(binding)
  return policy === null ? [] : referenceByName('binds', { group, kind: policy.kind }, '', policy.name)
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
