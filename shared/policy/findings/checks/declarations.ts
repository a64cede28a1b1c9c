import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import { webhookKind } from '#shared/admission/model/webhooks.ts'
import { bindingRef, type CheckInput, type FindingDraft, policyRef, webhookRef } from '../checkInput.ts'

/** Checks for duplicate webhook names and for specs that the API server rejects (`declaration-refused`). */
export function checkSpecs(input: CheckInput): readonly FindingDraft[] {
  const nameCounts = new Map<string, number>()
  for (const { webhook } of input.webhooks.webhooks) {
    const key = `${webhook.phase}/${webhook.configuration}/${webhook.name}`
    nameCounts.set(key, (nameCounts.get(key) ?? 0) + 1)
  }
  return [
    ...findDuplicateNames(input.webhooks.webhooks),
    ...input.webhooks.webhooks.flatMap(entry =>
      toFindings(validateWebhook(entry, nameCounts), webhookRef(entry)),
    ),
    ...input.policies.policies.flatMap(entry => toFindings(validatePolicy(entry), policyRef(entry))),
    ...input.policies.bindings.flatMap(entry => toFindings(validateBinding(entry), bindingRef(entry))),
  ]
}

function findDuplicateNames(webhooks: readonly WebhookEntry[]): readonly FindingDraft[] {
  const byName = Map.groupBy(webhooks, ({ webhook }) => `${webhook.phase}/${webhook.name}`)
  return [...byName.values()].flatMap(entries => {
    const configurations = new Set(entries.map(({ webhook }) => webhook.configuration))
    const [first] = entries
    if (configurations.size < 2 || first === undefined || first.webhook.name === '') return []
    const evidence = [
      `${webhookKind(first.webhook.phase)}s ${[...configurations].slice(0, 8).join(', ')} each have a webhook named ${first.webhook.name}.`,
    ]
    return [
      {
        id: 'duplicate-webhook-name',
        objects: entries.slice(0, 20).map(item => webhookRef(item)),
        evidence,
      } as const,
    ]
  })
}

function toFindings(errors: readonly string[], object: FindingObject): readonly FindingDraft[] {
  return errors.length === 0 ? [] : [{ id: 'declaration-refused', objects: [object], evidence: errors }]
}

// Upstream: kubernetes, apis/admissionregistration/validation.
function validateWebhook(
  { webhook }: WebhookEntry,
  nameCounts: ReadonlyMap<string, number>,
): readonly string[] {
  const errors: string[] = []
  if (webhook.name.split('.').length < 3 || !/^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/.test(webhook.name))
    errors.push(
      `The webhook name “${webhook.name}” must be a domain name with at least three segments, such as webhook.example.com.`,
    )
  const timeoutSeconds = webhook.timeoutSeconds.value
  if (timeoutSeconds < 1 || timeoutSeconds > 30)
    errors.push(`timeoutSeconds is ${timeoutSeconds}; it must be from 1 to 30.`)
  const count = nameCounts.get(`${webhook.phase}/${webhook.configuration}/${webhook.name}`) ?? 0
  if (count > 1 && webhook.name !== '')
    errors.push(`The configuration has ${count} webhooks named ${webhook.name}.`)
  if (webhook.matchConditions.length > 64)
    errors.push(`The webhook has ${webhook.matchConditions.length} match conditions; the maximum is 64.`)
  return [...errors, ...validateConditions(webhook.matchConditions), ...validateRules(webhook.rules)]
}

function validateConditions(conditions: readonly { readonly name: string }[]): readonly string[] {
  const names = conditions.map(({ name }) => name)
  const duplicate = names.find((name, index) => names.indexOf(name) !== index)
  return duplicate === undefined
    ? []
    : [`Two entries in matchConditions are named “${duplicate}”. Each name must be unique.`]
}

function validateRules(rules: readonly Rule[]): readonly string[] {
  return rules.flatMap((rule, index) => {
    const fields = [
      ['operations', rule.operations],
      ['apiGroups', rule.apiGroups],
      ['apiVersions', rule.apiVersions],
    ] as const
    const mixedWildcards = fields.filter(([, values]) => values.includes('*') && values.length > 1)
    const emptyFields = [...fields, ['resources', rule.resources] as const].filter(
      ([, values]) => values.length === 0,
    )
    return [
      ...mixedWildcards.map(
        ([name]) =>
          `The rule at index ${index} combines * with other values in ${name}, which is not allowed.`,
      ),
      ...emptyFields.map(
        ([name]) => `The rule at index ${index} has an empty ${name} list. At least one value is required.`,
      ),
    ]
  })
}

function validatePolicy({ policy }: PolicyEntry): readonly string[] {
  const errors = [...validateConditions(policy.matchConditions), ...validateRules(policy.match.rules)]
  if (policy.flavor === 'validating' && policy.validations.length + policy.auditAnnotations.length === 0)
    errors.push('The policy has no validations and no auditAnnotations.')
  if (policy.flavor === 'mutating' && policy.mutations.length === 0)
    errors.push('The policy has no mutations.')
  for (const [index, { message, reason }] of policy.validations.entries()) {
    if (message.trim().includes('\n'))
      errors.push(`validations[${index}].message must not contain a line break.`)
    if (!['Invalid', 'Forbidden', 'RequestEntityTooLarge'].includes(reason.value))
      errors.push(`validations[${index}].reason has an unsupported value: ${reason.value}.`)
  }
  return errors
}

function validateBinding({ binding }: BindingEntry): readonly string[] {
  if (binding.flavor === 'mutating') return []
  const actions = binding.validationActions
  if (actions.length === 0) return ['The binding has no validationActions.']
  const errors =
    actions.includes('Deny') && actions.includes('Warn')
      ? ['validationActions cannot contain both Deny and Warn.']
      : []
  const invalidAction = actions.find(item => !['Deny', 'Warn', 'Audit'].includes(item))
  return invalidAction === undefined
    ? errors
    : [...errors, `“${invalidAction}” is not a valid value for validationActions. Use Deny, Warn or Audit.`]
}
