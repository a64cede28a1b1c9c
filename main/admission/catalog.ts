import { engineCluster, withEnginePolicies } from '../../shared/admission/catalog/engines/index.ts'
import { nativePolicies, type PolicyCatalog, policyCatalog } from '../../shared/admission/catalog/index.ts'
import type { FindingsView } from '../../shared/admission/findings/index.ts'
import { type CertificateBundle, webhookInventory } from '../../shared/admission/index.ts'
import type { Sources } from '../live/index.ts'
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
