import { waitForSettled } from '#main/cluster/live/index.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { allOperations, type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { getSourceWarnings, type Resource, type SourceLoadState } from '#shared/kube/index.ts'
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

const isLoaded = ({ sources }: { readonly sources: readonly SourceLoadState[] }): boolean =>
  sources.every(({ state }) => state !== 'loading')

export async function readRuleSets({
  api: { context },
  views,
  signal,
  incomplete,
}: Check): Promise<readonly RuleSet[]> {
  const [catalog, inventory] = await Promise.all([
    waitForSettled(notify => views['admission.catalog']({ context }, notify), isLoaded, signal),
    waitForSettled(notify => views['admission.webhooks']({ context }, notify), isLoaded, signal),
  ])
  const sources = [...catalog.sources, ...inventory.sources].filter(
    ({ kind, state }) => state !== 'notServed' && kind !== 'Namespace',
  )
  for (const warning of getSourceWarnings(sources)) incomplete.add(warning)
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
