import type { WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { addressOf, formatAddress } from '#renderer/routing/index.ts'
import type { WebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import { resourcesInWords } from '#shared/admission/model/words.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { listingsOf } from '#shared/policy/catalog/catalog.ts'
import { type Coverage, coverageOf } from '#shared/policy/catalog/coverage.ts'
import { podSecurityIn } from '#shared/policy/catalog/podSecurity.ts'
import type { CatalogNamespace, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { webhookAsPolicy } from '#shared/policy/catalog/webhooks.ts'

/** A policy, a webhook, or all of Pod Security. */
export interface CoverageRow {
  readonly id: string
  readonly name: string
  readonly engine: string
  readonly resources: string
  readonly href: string
  readonly coverageIn: (namespace: CatalogNamespace) => Coverage
}

function row(policy: CatalogPolicy, href: string): CoverageRow {
  const { id, name, engine, resourceRules } = policy
  return {
    id,
    name,
    engine,
    href,
    resources: resourcesInWords(resourceRules),
    coverageIn: each => coverageOf(policy, each),
  }
}

/** Pod Security, then policies by name, then webhooks in call order. */
export function coverageRows(
  context: ContextId,
  catalog: PolicyCatalog,
  { webhooks }: WebhookInventory,
  statuses: WebhookStatuses,
): readonly CoverageRow[] {
  const podSecurity = podSecurityIn({ name: '', labels: null })
  return [
    {
      ...row(podSecurity, addressOf.policies(context)),
      coverageIn: namespace => coverageOf(podSecurityIn(namespace), namespace),
    },
    ...catalog.policies
      .filter(({ engine }) => engine !== podSecurity.engine)
      .flatMap(listingsOf)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ key, name, policy, constraint }) =>
        row(
          { ...policy, id: key, name },
          formatAddress({
            view: 'policies',
            context,
            selection: { policy: policy.id, binding: constraint?.id ?? '', rules: [] },
          }),
        ),
      ),
    ...webhooks.map(entry => {
      const { name, phase, configuration } = entry.webhook
      const selection = { webhook: name, configuration: `${phase}/${configuration}` }
      return row(
        webhookAsPolicy(entry, statuses.get(entry.id)),
        formatAddress({ view: 'webhooks', context, selection }),
      )
    }),
  ]
}
