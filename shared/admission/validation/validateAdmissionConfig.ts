import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { validateBinding, validatePolicy } from './policies.ts'
import type { ValidationInput } from './validationInput.ts'
import { validateWebhookConfiguration } from './webhooks.ts'

/**
 * Validates a defaulted admissionregistration.k8s.io object. Other kinds have no errors. Source: kubernetes,
 * pkg/apis/admissionregistration/validation.
 */
export function validateAdmissionConfig(
  kind: string,
  { object, old, minor }: ValidationInput,
): readonly FieldProblem[] {
  switch (kind) {
    case 'ValidatingWebhookConfiguration':
    case 'MutatingWebhookConfiguration':
      return validateWebhookConfiguration(object, old, minor)
    case 'ValidatingAdmissionPolicy':
    case 'MutatingAdmissionPolicy':
      return validatePolicy({ ...object, kind }, old, minor)
    case 'ValidatingAdmissionPolicyBinding':
    case 'MutatingAdmissionPolicyBinding':
      return validateBinding({ ...object, kind })
    default:
      return []
  }
}
