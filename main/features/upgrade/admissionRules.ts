import { readModel } from '#main/cluster/model/index.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { allOperations, type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { getSourceWarnings, type Resource } from '#shared/kube/index.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'
import { type Check, linkTo } from './check.ts'

/** What a policy, binding or webhook matches and reads. */
export interface RuleSet {
  readonly object: LinkedObject
  /** The subject of a sentence, such as `The policy`. */
  readonly subject: string
  readonly rules: readonly Rule[]
  /** With matchPolicy Equivalent, a rule for one version also matches requests for the others. */
  readonly isEquivalent: boolean
  /** CEL expressions, Rego or Kyverno patterns. */
  readonly code: readonly string[]
  readonly policy?: CatalogPolicy
  readonly webhook?: WebhookEntry
}

export async function readRuleSets(check: Check): Promise<readonly RuleSet[]> {
  const { value, status } = await readModel(check, model =>
    check.readAdmissionRules(model.with(check.overlay).sources),
  )
  const { catalog, inventory } = value
  // The catalog also waits for the health of webhooks, which rules do not need.
  const sources = [...catalog.sources, ...inventory.sources].filter(
    ({ kind, state }) => state !== 'notServed' && state !== 'loading' && kind !== 'Namespace',
  )
  if (!status.complete) check.incomplete.add('Timed out loading the policies and webhooks.')
  for (const warning of getSourceWarnings(sources)) check.incomplete.add(warning)
  return [...catalog.policies.flatMap(fromPolicy), ...inventory.webhooks.map(fromWebhook)]
}

function fromPolicy(policy: CatalogPolicy): readonly RuleSet[] {
  const { kind, ref } = policy
  if (ref === null) return []
  const bindings = policy.bindings.flatMap(({ ref, resourceRules, matchPolicy }): RuleSet | [] => {
    if (ref === null || matchPolicy === undefined) return []
    const object = linkTo({ kind: `${kind}Binding`, ref })
    return {
      object,
      subject: 'The binding',
      rules: resourceRules,
      isEquivalent: matchPolicy === 'Equivalent',
      code: [],
    }
  })
  const ruleSet: RuleSet = {
    object: linkTo({ kind, ref }),
    subject: 'The policy',
    rules: policy.resourceRules,
    isEquivalent: policy.matchPolicy === 'Equivalent',
    code: policy.rules.flatMap(({ code, messageCode }) => [code?.text ?? '', messageCode?.text ?? '']),
    policy,
  }
  return [ruleSet, ...bindings]
}

function fromWebhook(entry: WebhookEntry): RuleSet {
  const { phase, name, rules, matchPolicy, matchConditions } = entry.webhook
  const kind = phase === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration'
  return {
    object: linkTo({ kind, ref: entry.ref }),
    subject: `Webhook ${name}`,
    rules,
    isEquivalent: matchPolicy.value === 'Equivalent',
    code: matchConditions.map(({ expression }) => expression),
    webhook: entry,
  }
}

/** The requests that the rules match in any of the versions, such as `UPDATE/status`. Ignores their scope. */
export function listMatchedRequests(
  rules: readonly Rule[],
  { group, resource }: Omit<Resource, 'version'>,
  versions: readonly string[],
): readonly string[] {
  return allOperations.flatMap(operation =>
    ['', 'status', 'scale'].flatMap(subresource => {
      const request = { operation, group, resource, subresource, namespaced: true }
      const matches = (rule: Rule): boolean =>
        versions.some(version => ruleMatches({ ...rule, scope: '*' }, { ...request, version }))
      return rules.some(matches) ? `${operation}/${subresource}` : []
    }),
  )
}

/** Whether some request matches through the `before` versions, but through none of the `after` versions. */
export function stopsMatching(
  rules: readonly Rule[],
  resource: Omit<Resource, 'version'>,
  before: readonly string[],
  after: readonly string[],
): boolean {
  const remaining = listMatchedRequests(rules, resource, after)
  return listMatchedRequests(rules, resource, before).some(request => !remaining.includes(request))
}
