import { type Sources, trackLoadingKinds } from '#main/cluster/live/index.ts'
import { checkVersionsWithoutCrds } from '#shared/admission/inventory/notServed.ts'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import { buildPolicyCatalog } from '#shared/policy/catalog/catalog.ts'
import { createEngineCluster } from '#shared/policy/catalog/engines/problems.ts'
import { withEnginePolicies } from '#shared/policy/catalog/engines/source.ts'
import { buildNativeCatalog } from '#shared/policy/catalog/native.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import type { BundleDecoder } from './bundle.ts'
import { readEngineState } from './engines.ts'
import { readPolicySnapshot } from './policies.ts'
import { readWebhookInputs } from './webhooks.ts'

/** The policies of all engines. Webhooks are read only if Kyverno or Gatekeeper has policies. */
export function readCatalog(
  sources: Sources,
  decodeCaBundle: BundleDecoder,
  getFindings: () => FindingsView | undefined,
): PolicyCatalog {
  return trackLoadingKinds(sources, tracked => buildCatalog(tracked, decodeCaBundle, getFindings))
}

function buildCatalog(
  sources: Sources,
  decodeCaBundle: BundleDecoder,
  getFindings: () => FindingsView | undefined,
): PolicyCatalog {
  const snapshot = readPolicySnapshot(sources)
  const { policies, ...rest } = buildNativeCatalog(snapshot)
  const findings = getFindings()?.findings.filter(
    ({ id, severity }) =>
      id === 'rules-version-missing' || (/^(expression|mutation)-/.test(id) && severity === 'high'),
  )
  const areCrdsUnreadable = getFindings()?.sources.some(
    ({ kind, state }) => kind === 'CustomResourceDefinition' && state === 'unreadable',
  )
  const policiesWithErrors = policies.map(policy => {
    const failure = findings?.find(
      ({ objects: [target] }) => target?.kind === policy.kind && target.ref.name === policy.name,
    )
    const problem = failure && {
      ...failure,
      ...(failure.id === 'rules-version-missing'
        ? { id: failure.id, label: 'version missing' }
        : { id: 'expression-fails' as const, label: 'expression fails' }),
      detail: failure.evidence.join(' '),
    }
    const unchecked = areCrdsUnreadable && checkVersionsWithoutCrds(policy.resourceRules, sources.servedApis)
    const added = problem ?? unchecked
    return added ? { ...policy, problems: [added, ...policy.problems] } : policy
  })
  const nativeCatalog = { ...rest, policies: policiesWithErrors }
  const { state: engines, loadStates } = readEngineState(sources)
  const isPartial = sources.servedApis.mayLackCrds === true && sources.servedApis.assumeComplete !== true
  if (engines.policies.length === 0)
    return {
      ...buildPolicyCatalog(snapshot.namespaces, [nativeCatalog, { sources: loadStates, policies: [] }]),
      isPartial,
    }
  const webhookSnapshot = readWebhookInputs(sources, decodeCaBundle)
  const cluster = createEngineCluster(
    engines,
    { ...snapshot, ...webhookSnapshot },
    buildWebhookInventory(webhookSnapshot).webhooks,
    getFindings()?.webhooks,
  )
  const hasMetrics = (getFindings()?.metrics.state ?? 'notRead') !== 'notRead'
  // Webhook health comes from metrics, so webhooks count as loading until those are read.
  const allLoadStates = hasMetrics
    ? loadStates
    : [...loadStates, { kind: 'Webhook', state: 'loading' } as const]
  const catalog = withEnginePolicies(nativeCatalog, cluster, allLoadStates)
  return { ...buildPolicyCatalog(snapshot.namespaces, [catalog]), isPartial }
}

/** Until the findings have loaded, a policy without problems is not known to work. */
export function markAsChecking(catalog: PolicyCatalog): PolicyCatalog {
  return { ...catalog, policies: catalog.policies.map(policy => ({ ...policy, isChecking: true })) }
}
