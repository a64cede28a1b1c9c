import type { ClusterCount, FindingsView, KubernetesReport } from '#shared/ipc/index.ts'
import { getSourceGaps, isLoading } from '#shared/kube/index.ts'
import { toListEntries } from '#shared/policy/catalog/catalog.ts'
import { computeCoverage } from '#shared/policy/catalog/coverage.ts'
import type { CatalogPolicy, CoverageState, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { areFindingsSettled, type ExtraFindings, mergeFindings } from '#shared/policy/findings/view.ts'

export const loadingCount: ClusterCount = { count: null, gaps: [] }

/** Counts the findings that the Findings view lists. */
export function countFindings(view: FindingsView, scan: ExtraFindings): ClusterCount {
  const merged = mergeFindings(view, scan)
  const { findings, omitted, sources, engineGaps = [] } = merged
  const isRunning = !areFindingsSettled(merged) || isLoading(sources)
  if (isRunning && findings.length === 0) return loadingCount
  const gaps = [...getSourceGaps(sources), ...engineGaps, ...scan.notes]
  if (isRunning) gaps.push('Some checks are still running.')
  const count = findings.length + omitted
  const highCount = findings.filter(({ severity }) => severity === 'high').length
  if (highCount > 0) return { count, gaps, tone: 'bad', note: `(${highCount} high)` }
  if (findings.some(({ severity }) => severity === 'medium')) return { count, gaps, tone: 'warning' }
  return { count, gaps, tone: count === 0 ? 'good' : undefined }
}

/** Counts the rows of the Policies view that deny requests in a namespace or for cluster-scoped objects. */
export function countEnforcedPolicies(catalog: PolicyCatalog): ClusterCount {
  if (isLoading(catalog.sources)) return loadingCount
  const states = catalog.policies.flatMap(toListEntries).map(({ policy }) => getEnforcement(policy, catalog))
  const gaps = [...getSourceGaps(catalog.sources)]
  if (catalog.isPartial) gaps.push('The snapshot may not include all policies.')
  if (states.includes('unknown')) gaps.push('The coverage of some policies is unknown.')
  const count = states.filter(state => state === 'enforced').length
  return { count, gaps, note: gaps.length === 0 && states.length > 0 ? `of ${states.length}` : '' }
}

function getEnforcement(policy: CatalogPolicy, { namespaces }: PolicyCatalog): CoverageState {
  let state: CoverageState = policy.fallbackOutcome?.state === 'unknown' ? 'unknown' : 'inactive'
  const bindings = policy.bindings.filter(({ actions }) => actions.includes('Deny'))
  if (bindings.length === 0) return state
  // Coverage is by namespace, so let a binding for cluster-scoped resources match every namespace.
  const denying = {
    ...policy,
    bindings: bindings.map(binding => ({ ...binding, namespaces: binding.namespaces ?? [] })),
  }
  for (const namespace of namespaces?.length ? namespaces : [{ name: '', labels: null }]) {
    const { results } = computeCoverage(denying, namespace)
    if (results.some(result => result.state === 'enforced')) return 'enforced'
    if (results.some(result => result.state === 'unknown')) state = 'unknown'
  }
  return state
}

export function countUpgradeBlockers({ issues, incomplete, tone, from, to }: KubernetesReport): ClusterCount {
  const count = issues.filter(({ isBreaking }) => isBreaking).length
  return { count, tone, note: from === null ? '' : `for 1.${to}`, gaps: incomplete }
}
