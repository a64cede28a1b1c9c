import type { TraceRequest } from '#shared/apiserver/request/types.ts'

const admissionGroup = 'admissionregistration.k8s.io'
const configurationKinds = new Set([
  ...['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'],
  ...['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'],
])
const mutatingPolicyKinds = new Set(['MutatingAdmissionPolicy', 'MutatingAdmissionPolicyBinding'])

/** The minor version that added mutating policies and exempted them from webhooks. */
const mutatingPolicyMinor = 32

/**
 * Returns why the request is exempt from webhooks, or null. Source: apiserver,
 * admission/plugin/webhook/predicates/rules.
 */
export function getWebhookExemption({ kind }: TraceRequest, minor: number): string | null {
  if (kind.group !== admissionGroup) return null
  const isExempt =
    configurationKinds.has(kind.kind) || (minor >= mutatingPolicyMinor && mutatingPolicyKinds.has(kind.kind))
  return isExempt ? `Webhooks are never called for a ${kind.kind}.` : null
}

const policyResources = [
  ...['validatingadmissionpolicies', 'validatingadmissionpolicybindings'],
  ...['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings'],
]
const accessReviews = ['localsubjectaccessreviews', 'selfsubjectaccessreviews', 'subjectaccessreviews']

/** Exempt resources, keyed by API group. */
export const exemptFromWebhooks: ReadonlyMap<string, readonly string[]> = new Map([
  [admissionGroup, ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations', ...policyResources]],
])
export const exemptFromPolicies: ReadonlyMap<string, readonly string[]> = new Map([
  [admissionGroup, policyResources],
  ['authentication.k8s.io', ['selfsubjectreviews', 'tokenreviews']],
  ['authorization.k8s.io', [...accessReviews, 'selfsubjectrulesreviews']],
])

/**
 * Returns why the request is exempt from policies, or null. Webhook configurations are not exempt. Source:
 * apiserver, admission/plugin/policy/generic, and kubernetes, pkg/kubeapiserver/admission/exclusion.
 */
export function getPolicyExemption({ resource }: TraceRequest): string | null {
  const isExempt = exemptFromPolicies.get(resource.group)?.includes(resource.resource)
  return isExempt ? `Policies are never evaluated for ${resource.resource}.` : null
}
