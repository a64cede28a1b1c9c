import type { TraceRequest } from '#shared/apiserver/request/types.ts'

const configurationKinds = new Set([
  ...['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'],
  ...['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'],
])
const mutatingPolicyKinds = new Set(['MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding'])

/** The minor version that added mutating policies and exempted them from webhooks. */
const mutatingPoliciesSince = 32

/**
 * Returns why the request is exempt from webhooks, or null. Source: apiserver,
 * admission/plugin/webhook/predicates/rules.
 */
export function getWebhookExemption({ kind }: TraceRequest, minor: number): string | null {
  if (kind.group !== 'admissionregistration.k8s.io') return null
  const isExempt =
    configurationKinds.has(kind.kind) ||
    (minor >= mutatingPoliciesSince && mutatingPolicyKinds.has(kind.kind))
  return isExempt ? `Webhooks are never called for a ${kind.kind}.` : null
}

const policyResources = new Set([
  ...['validatingadmissionpolicies', 'validatingadmissionpolicybindings'],
  ...['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings'],
])

const reviewResources = new Set([
  'authentication.k8s.io/selfsubjectreviews',
  'authentication.k8s.io/tokenreviews',
  'authorization.k8s.io/localsubjectaccessreviews',
  'authorization.k8s.io/selfsubjectaccessreviews',
  'authorization.k8s.io/selfsubjectrulesreviews',
  'authorization.k8s.io/subjectaccessreviews',
])

/**
 * Returns why the request is exempt from policies, or null. Webhook configurations are not exempt. Source:
 * apiserver, admission/plugin/policy/generic, and kubernetes, pkg/kubeapiserver/admission/exclusion.
 */
export function getPolicyExemption({ resource }: TraceRequest): string | null {
  const isExempt =
    (resource.group === 'admissionregistration.k8s.io' && policyResources.has(resource.resource)) ||
    reviewResources.has(`${resource.group}/${resource.resource}`)
  return isExempt ? `Policies are never evaluated for ${resource.resource}.` : null
}
