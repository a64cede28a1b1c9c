import type { Sources } from '#main/cluster/live/index.ts'
import { webhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import { policyCatalog } from '#shared/policy/catalog/catalog.ts'
import { engineCluster } from '#shared/policy/catalog/engines/problems.ts'
import { withEnginePolicies } from '#shared/policy/catalog/engines/source.ts'
import { nativePolicies } from '#shared/policy/catalog/native.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { engineSnapshot } from './engines.ts'
import { policySnapshot } from './policies.ts'
import { webhookSnapshot } from './webhooks.ts'

/** The policies of all engines. Webhooks are read only if Kyverno or Gatekeeper has policies. */
export function readCatalog(
  sources: Sources,
  decode: (caBundle: string) => CertificateBundle,
  health: () => FindingsView | undefined,
): PolicyCatalog {
  const snapshot = policySnapshot(sources)
  const { policies, ...rest } = nativePolicies(snapshot)
  const id = 'expression-fails' as const
  const errors = health()?.findings.filter(
    each => /^(expression|mutation)-/.test(each.id) && each.severity === 'high',
  )
  const withErrors = policies.map(policy => {
    const own = errors?.find(({ objects: [it] }) => it?.kind === policy.kind && it.ref.name === policy.name)
    const problem = own && { ...own, id, label: 'expression fails', detail: own.evidence.join(' ') }
    return problem ? { ...policy, problems: [problem, ...policy.problems] } : policy
  })
  const native = { ...rest, policies: withErrors }
  const { state, notes } = engineSnapshot(sources)
  const isPartial = sources.served.isPartial === true && sources.served.isComplete !== true
  if (state.policies.length === 0)
    return { ...policyCatalog(snapshot.namespaces, [native, { sources: notes, policies: [] }]), isPartial }
  const hooks = webhookSnapshot(sources, decode)
  const cluster = engineCluster(
    state,
    { ...snapshot, ...hooks },
    webhookInventory(hooks).webhooks,
    health()?.webhooks,
  )
  const hasCalls = (health()?.measures.state ?? 'notRead') !== 'notRead'
  const all = hasCalls ? notes : [...notes, { kind: 'Webhook', state: 'loading' } as const]
  return { ...policyCatalog(snapshot.namespaces, [withEnginePolicies(native, cluster, all)]), isPartial }
}
