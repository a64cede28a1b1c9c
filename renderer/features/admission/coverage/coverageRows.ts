import type { WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { WebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { toListEntries } from '#shared/policy/catalog/catalog.ts'
import { type Coverage, computeCoverage } from '#shared/policy/catalog/coverage.ts'
import { getNamespacePodSecurity } from '#shared/policy/catalog/podSecurity.ts'
import type { CatalogNamespace, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { webhookAsPolicy } from '#shared/policy/catalog/webhooks.ts'

/** A policy, a webhook, or all of Pod Security. */
export interface CoverageRow {
  readonly id: string
  readonly name: string
  readonly engine: string
  readonly resources: string
  readonly href: string
  readonly getCoverage: (namespace: CatalogNamespace) => Coverage
}

function createRow(policy: CatalogPolicy, href: string): CoverageRow {
  const { id, name, engine, resourceRules } = policy
  const resources = describeResources(resourceRules)
  return { id, name, engine, href, resources, getCoverage: namespace => computeCoverage(policy, namespace) }
}

/** Pod Security, then policies by name, then webhooks in call order. */
export function buildCoverageRows(
  context: ContextId,
  catalog: PolicyCatalog,
  { webhooks }: WebhookInventory,
  statuses: WebhookStatuses,
): readonly CoverageRow[] {
  const podSecurity = getNamespacePodSecurity({ name: '', labels: null })
  return [
    {
      ...createRow(podSecurity, urlFor.policies(context)),
      getCoverage: namespace => computeCoverage(getNamespacePodSecurity(namespace), namespace),
    },
    ...catalog.policies
      .filter(({ engine }) => engine !== podSecurity.engine)
      .flatMap(toListEntries)
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ key, name, policy, constraint }) =>
        createRow(
          { ...policy, id: key, name },
          urlFor.policies(context, { policy: policy.id, binding: constraint?.id ?? '', rules: [] }),
        ),
      ),
    ...webhooks.map(entry => {
      const { name, phase, configuration } = entry.webhook
      const selection = { webhook: name, configuration: `${phase}/${configuration}` }
      return createRow(webhookAsPolicy(entry, statuses.get(entry.id)), urlFor.webhooks(context, selection))
    }),
  ]
}
