import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { type Field, rootField } from '#shared/apiserver/validation/field.ts'
import type { ValidationRequest } from '#shared/apiserver/validation/kinds.ts'
import { type Rule, validate } from '#shared/apiserver/validation/rules.ts'
import { ownValue } from '#shared/kube/index.ts'
import { mutatingBinding, mutatingPolicy, validatingBinding, validatingPolicy } from './policies.ts'
import { webhookConfiguration } from './webhooks.ts'

const rulesByKind: Readonly<Record<string, (object: Field) => Rule>> = {
  ValidatingWebhookConfiguration: webhookConfiguration,
  MutatingWebhookConfiguration: webhookConfiguration,
  ValidatingAdmissionPolicy: validatingPolicy,
  MutatingAdmissionPolicy: mutatingPolicy,
  ValidatingAdmissionPolicyBinding: () => validatingBinding,
  MutatingAdmissionPolicyBinding: () => mutatingBinding,
}

/**
 * Validates a defaulted admissionregistration.k8s.io object. Other kinds have no errors. Source: kubernetes,
 * pkg/apis/admissionregistration/validation.
 */
export function validateAdmissionConfig(
  kind: string,
  { object, old, minor }: Pick<ValidationRequest, 'object' | 'old' | 'minor'>,
): readonly FieldProblem[] {
  const root = rootField(object, old, minor)
  return validate(ownValue(rulesByKind, kind)?.(root) ?? [], root)
}
