import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { bindingProblems, policyProblems } from './policies.ts'
import { configurationProblems } from './webhooks.ts'
import type { Written } from './written.ts'

/**
 * Validates a defaulted admissionregistration.k8s.io object. Other kinds have no errors. Source: kubernetes,
 * pkg/apis/admissionregistration/validation.
 */
export function registrationProblems(kind: string, { object, old, minor }: Written): readonly FieldProblem[] {
  switch (kind) {
    case 'ValidatingWebhookConfiguration':
    case 'MutatingWebhookConfiguration':
      return configurationProblems(object, old, minor)
    case 'ValidatingAdmissionPolicy':
    case 'MutatingAdmissionPolicy':
      return policyProblems({ ...object, kind }, old, minor)
    case 'ValidatingAdmissionPolicyBinding':
    case 'MutatingAdmissionPolicyBinding':
      return bindingProblems({ ...object, kind })
    default:
      return []
  }
}
