import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { exemptFromPolicies, exemptFromWebhooks } from '#shared/admission/matching/exempt.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import { isEmptySelector } from '#shared/admission/model/selectors.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { jsonPointer } from '../change.ts'
import {
  bindingRef,
  type CheckInput,
  type FindingDraft,
  getWebhookConfiguration,
  policyRef,
  webhookLabel,
  webhookRef,
} from '../checkInput.ts'
import { covers, rulesOverlap } from '../ruleSets.ts'

/** Checks for rules that are redundant or can never match. */
export function checkRules(input: CheckInput): readonly FindingDraft[] {
  return [
    ...input.webhooks.webhooks.flatMap(entry => checkWebhookRules(input, entry)),
    ...input.policies.policies.flatMap(entry => checkPolicyRules(input, entry)),
    ...input.policies.bindings.flatMap(entry => checkBindingRules(input, entry)),
  ]
}

function checkWebhookRules(input: CheckInput, entry: WebhookEntry): readonly FindingDraft[] {
  const { webhook } = entry
  const objectRef = webhookRef(entry, 'rules')
  const path = ['webhooks', webhook.index, 'rules']
  const patchTarget = getWebhookConfiguration(input, entry)
  const ownerLabel = webhookLabel(entry)
  return [
    ...checkExempt(webhook.rules, exemptFromWebhooks, objectRef, ownerLabel),
    ...checkRedundant(webhook.rules, objectRef, path, patchTarget),
    ...checkConnect(webhook.rules, isEmptySelector(webhook.objectSelector), objectRef),
    ...checkNamespaceMatch(entry),
  ]
}

function checkPolicyRules(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const { policy } = entry
  const { match } = policy
  const objectRef = policyRef(entry, 'spec.matchConstraints.resourceRules')
  const patchTarget = input.getObject(objectRef.kind, policy.name)
  const ownerLabel = `Policy ${policy.name}`
  return [
    ...checkExempt(match.rules, exemptFromPolicies, objectRef, ownerLabel),
    ...(policy.flavor === 'mutating' ? checkDeleteRules(match.rules, objectRef) : []),
    ...checkRedundant(match.rules, objectRef, ['spec', 'matchConstraints', 'resourceRules'], patchTarget),
    ...checkConnect(match.rules, isEmptySelector(match.objectSelector), objectRef),
    ...checkFullyExcluded(entry),
  ]
}

function checkExempt(
  rules: readonly Rule[],
  exemptResources: ReadonlyMap<string, readonly string[]>,
  objectRef: FindingObject,
  ownerLabel: string,
): readonly FindingDraft[] {
  const listedExempt = rules.flatMap(rule =>
    rule.apiGroups.flatMap(group => {
      const exemptNames = exemptResources.get(group) ?? []
      return rule.resources.filter(resource => exemptNames.includes(resource.split('/')[0] ?? ''))
    }),
  )
  if (listedExempt.length === 0) return []
  const isAllExempt = rules.every(rule =>
    rule.apiGroups.every(group =>
      rule.resources.every(resource =>
        (exemptResources.get(group) ?? []).includes(resource.split('/')[0] ?? ''),
      ),
    ),
  )
  const summary = `${ownerLabel} has rules for ${[...new Set(listedExempt)].join(', ')}, but these resources are exempt from this type of admission check.`
  const evidence = isAllExempt
    ? [summary, 'The rules list only exempt resources, so the rules never match a request.']
    : [summary]
  return [{ id: 'rules-exempt', severity: isAllExempt ? 'high' : 'medium', objects: [objectRef], evidence }]
}

function checkDeleteRules(rules: readonly Rule[], objectRef: FindingObject): readonly FindingDraft[] {
  if (!rules.some(rule => rule.operations.includes('DELETE'))) return []
  const evidence = ['A rule lists DELETE, but mutating policies never run on DELETE.']
  return [{ id: 'rules-exempt', objects: [objectRef], evidence, discriminator: 'DELETE' }]
}

function checkRedundant(
  rules: readonly Rule[],
  objectRef: FindingObject,
  path: readonly (string | number)[],
  patchTarget: KubeObject | null,
): readonly FindingDraft[] {
  return rules.flatMap((rule, index) => {
    const coveringIndex = rules.findIndex(
      (other, otherIndex) =>
        otherIndex !== index && covers(other, rule) && (otherIndex < index || !covers(rule, other)),
    )
    if (coveringIndex < 0 || rule.operations.length === 0) return []
    const evidence = [
      `${objectRef.field}[${coveringIndex}] already matches everything that ${objectRef.field}[${index}] matches.`,
    ]
    const operations = [{ op: 'remove', path: jsonPointer(...path, index) } as const]
    const field = `${objectRef.field}[${index}]`
    return [
      {
        id: 'rule-redundant',
        objects: [{ ...objectRef, field }],
        evidence,
        change: { target: patchTarget, operations },
      } as const,
    ]
  })
}

function checkConnect(
  rules: readonly Rule[],
  hasEmptySelector: boolean,
  objectRef: FindingObject,
): readonly FindingDraft[] {
  const index = rules.findIndex(rule => rule.operations.includes('CONNECT'))
  if (hasEmptySelector || index < 0) return []
  const evidence = [`${objectRef.field}[${index}] lists CONNECT, and objectSelector is not empty.`]
  return [
    {
      id: 'connect-never-matches',
      objects: [{ ...objectRef, field: `${objectRef.field}[${index}]` }],
      evidence,
    },
  ]
}

function checkNamespaceMatch(entry: WebhookEntry): readonly FindingDraft[] {
  const { matchScope: scope } = entry
  if (scope.namespaces === null || scope.namespaces.length > 0 || scope.hasClusterKinds) return []
  const evidence = [`No existing namespace matches the namespaceSelector (${scope.scopeSummary}).`]
  return [{ id: 'reaches-nothing', objects: [webhookRef(entry, 'namespaceSelector')], evidence }]
}

function checkFullyExcluded(entry: PolicyEntry): readonly FindingDraft[] {
  const { rules: policyRules, excludeRules } = entry.policy.match
  if (policyRules.length === 0 || !policyRules.every(rule => excludeRules.some(other => covers(other, rule))))
    return []
  const objectRef = policyRef(entry, 'spec.matchConstraints.excludeResourceRules')
  return [
    {
      id: 'rules-excluded',
      objects: [objectRef],
      evidence: [
        `resourceRules matches ${entry.ruleSummary}, but excludeResourceRules excludes all of them.`,
      ],
    },
  ]
}

function checkBindingRules(input: CheckInput, entry: BindingEntry): readonly FindingDraft[] {
  const policyEntry = input.policyOf(entry)
  const rules = entry.binding.match?.rules ?? []
  if (policyEntry === null || rules.length === 0) return []
  const policyRules = policyEntry.policy.match.rules
  if (policyRules.length === 0 || policyRules.some(rule => rules.some(other => rulesOverlap(rule, other))))
    return []
  const objects = [bindingRef(entry, 'spec.matchResources.resourceRules'), policyRef(policyEntry)]
  const evidence = [
    `The policy matches ${policyEntry.ruleSummary}, but the binding selects ${entry.scopeSummary}.`,
  ]
  return [{ id: 'rules-disjoint', objects, evidence }]
}
