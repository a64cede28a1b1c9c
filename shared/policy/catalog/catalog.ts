import { type EntryFinding, sortBySeverity, toneOfFinding } from '#shared/admission/findings/types.ts'
import { identityOf, type KubeObject, type ObjectListState, toSourceLoadState } from '#shared/kube/index.ts'
import { capitalize } from '#shared/text/index.ts'
import { getPodSecurityEntries } from './podSecurity.ts'
import type {
  CatalogBinding,
  CatalogNamespace,
  CatalogPolicy,
  CatalogSource,
  PolicyAction,
  PolicyCatalog,
  PolicyStatus,
} from './types.ts'

/** Joins the policies of all engines, and adds the Pod Security levels that the namespaces use. */
export function buildPolicyCatalog(
  namespaceResult: ObjectListState,
  engines: readonly CatalogSource[],
): PolicyCatalog {
  const namespaces =
    namespaceResult.state === 'known'
      ? namespaceResult.items.map(toCatalogNamespace).sort((a, b) => (a.name < b.name ? -1 : 1))
      : null
  const loadStates = [
    ...engines.flatMap(({ sources }) => sources),
    toSourceLoadState('Namespace', namespaceResult),
  ]
  return {
    sources: [...new Map(loadStates.map(loadState => [loadState.kind, loadState])).values()],
    policies: [...engines.flatMap(({ policies }) => policies), ...getPodSecurityEntries(namespaces ?? [])],
    namespaces,
  }
}

/** The API server adds the name label to every Namespace, but a manifest may not have it. */
export function toCatalogNamespace(object: KubeObject): CatalogNamespace {
  const { name, labels } = identityOf(object)
  return { name, labels: { ...labels, 'kubernetes.io/metadata.name': name } }
}

interface PolicyListing {
  readonly key: string
  readonly name: string
  /** For a Gatekeeper constraint, this is a copy of its template whose only binding is that constraint. */
  readonly policy: CatalogPolicy
  readonly constraint?: CatalogBinding
}

/** Lists a Gatekeeper template once for each constraint, because errors and violations name the constraint. */
export function toListEntries(policy: CatalogPolicy): readonly PolicyListing[] {
  if (policy.bindings[0]?.caption !== 'Constraint') return [{ key: policy.id, name: policy.name, policy }]
  return policy.bindings.map(constraint => {
    const { resourceRules } = constraint.resourceRules.length > 0 ? constraint : policy
    const name = `${constraint.name} (${policy.name})`
    return {
      key: constraint.id,
      name,
      constraint,
      policy: { ...policy, resourceRules, bindings: [constraint] },
    }
  })
}

const actionOrder: readonly PolicyAction[] = ['Deny', 'Warn', 'Audit', 'Mutate', 'Generate', 'Delete', 'Call']

export function actionsOf({ bindings }: CatalogPolicy): readonly PolicyAction[] {
  return actionOrder.filter(action => bindings.some(({ actions }) => actions.includes(action)))
}

/** The problems of the policy and its bindings, worst first. */
export function getPolicyProblems({ problems, bindings }: CatalogPolicy): readonly EntryFinding[] {
  return sortBySeverity([...problems, ...bindings.flatMap(binding => binding.problems)])
}

export function getPolicyStatus(policy: CatalogPolicy): PolicyStatus {
  const [worst] = getPolicyProblems(policy)
  if (worst !== undefined) return { tone: toneOfFinding(worst), label: capitalize(worst.label) }
  if (policy.isChecking) return { tone: 'unknown', label: 'Checking…' }
  const isUnknown =
    policy.bindings.length === 0 ||
    policy.bindings.some(({ outcomeOverride }) => outcomeOverride?.state === 'unknown')
  return isUnknown ? { tone: 'unknown', label: 'Unknown' } : { tone: 'good', label: 'Active' }
}
