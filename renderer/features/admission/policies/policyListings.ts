import type { Tone } from '#renderer/components/ui/index.ts'
import { toneOfFinding } from '#shared/admission/findings/types.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { toListEntries } from '#shared/policy/catalog/catalog.ts'
import { mayMatchNamespace } from '#shared/policy/catalog/coverage.ts'
import {
  createEnforcementResolver,
  type Enforcement,
  getActionableProblems,
  isUnused,
} from '#shared/policy/catalog/enforcement.ts'
import { summarizePolicy } from '#shared/policy/catalog/summary.ts'
import type {
  CatalogBinding,
  CatalogNamespace,
  CatalogPolicy,
  PolicyCatalog,
} from '#shared/policy/catalog/types.ts'
import { capitalize } from '#shared/text/index.ts'

/** A policy, or a Gatekeeper constraint, as Policies and the admission pipeline show it. */
export interface PolicyListing {
  readonly key: string
  readonly name: string
  /** Without the domain that the policies of a library share. */
  readonly shortName: string
  readonly policy: CatalogPolicy
  readonly constraint?: CatalogBinding
  /** The rule in its author's words. Can be empty. */
  readonly summary: string
  readonly enforcement: Enforcement
  readonly isUnused: boolean
  /** The worst problem that needs action. */
  readonly problem: { readonly tone: Tone; readonly label: string } | null
}

/** @param selected the namespaces to consider. Empty for all. */
export function buildPolicyListings(
  catalog: PolicyCatalog,
  selected: readonly string[] = [],
): readonly PolicyListing[] {
  const { policies } = catalog
  const namespaces = resolveNamespaces(catalog.namespaces, selected)
  const getEnforcement = createEnforcementResolver(namespaces)
  const entries = policies.flatMap(toListEntries)
  const shorten = createNameShortener(entries.map(({ name }) => name))
  return entries.map(entry => {
    const { policy } = entry
    const name = policy.kind === podSecurityKind ? `Pod Security ${entry.name}`.trim() : entry.name
    const enforcement = getEnforcement(policy)
    const scoped = selected.length === 0 ? policy : withoutOtherProblems(policy, namespaces ?? [])
    const unused = isUnused(scoped, enforcement)
    const [worst] = unused ? [] : getActionableProblems(scoped)
    return {
      ...entry,
      name,
      shortName: policy.kind === podSecurityKind ? name.replace(/:latest$/, '') : shorten(name),
      summary: summarizePolicy(policy),
      enforcement,
      isUnused: unused,
      problem: worst ? { tone: toneOfFinding(worst), label: capitalize(worst.label) } : null,
    }
  })
}

/** A selected namespace that is missing or unreadable has unknown labels. */
export function resolveNamespaces(
  namespaces: PolicyCatalog['namespaces'],
  selected: readonly string[],
): PolicyCatalog['namespaces'] {
  if (selected.length === 0) return namespaces
  return selected.map(
    name => namespaces?.find(namespace => namespace.name === name) ?? { name, labels: null },
  )
}

/** Drops the bindings and the missing parameters that affect only other namespaces. */
function withoutOtherProblems(policy: CatalogPolicy, namespaces: readonly CatalogNamespace[]): CatalogPolicy {
  const bindings = policy.bindings.flatMap(binding => {
    const { namespaces: conditions, outcomeOverride, hasClusterKinds } = binding
    if (conditions === null || hasClusterKinds) return binding
    const matching = namespaces.filter(namespace => mayMatchNamespace(conditions, namespace))
    if (matching.length === 0) return []
    const lacksParameter = matching.some(({ name }) => outcomeOverride?.namespaces?.includes(name) ?? true)
    const problems = binding.problems.filter(({ id }) => id !== 'parameter-missing' || lacksParameter)
    return { ...binding, problems }
  })
  return { ...policy, bindings }
}

/** Drops the part after the first dot if other names have it too, and the rest is unique. */
function createNameShortener(names: readonly string[]): (name: string) => string {
  const getHead = (name: string): string => name.split('.', 1)[0] ?? ''
  const getTail = (name: string): string => name.slice(getHead(name).length)
  const byHead = Map.groupBy(names, getHead)
  const byTail = Map.groupBy(names, getTail)
  return name =>
    byHead.get(getHead(name))?.length === 1 && byTail.get(getTail(name))?.length !== 1 ? getHead(name) : name
}

/** The number of namespaces in which the policy denies, and then in which it applies, as one sort key. */
export function getReach({ enforcement: { segments, elsewhere, total } }: PolicyListing): number {
  const denyCount =
    segments.find(({ state }) => state === 'enforced')?.namespaces.length ??
    Number(elsewhere?.state === 'enforced')
  return denyCount * (total + 1) + segments.reduce((sum, { namespaces }) => sum + namespaces.length, 0)
}
