import type { ViolationSummary } from '#shared/ipc/index.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'
import type { AuditRun } from '../audit/runs.ts'

/** The latest audit, and the violation counts from audits, PolicyReports and Gatekeeper constraints. */
export interface PolicyResults {
  readonly run: AuditRun | null
  readonly summary: ViolationSummary | null
}

export interface Violations {
  readonly groups: readonly { readonly binding?: string | undefined; readonly count: number }[]
  readonly count: number
  /** Some objects were not checked, so `count` is a minimum. */
  readonly isPartial: boolean
  /** False if the counts come only from reports and constraint status. */
  readonly isAudited: boolean
}

/** An audit replays stored objects, so it cannot check deletions, subresources, Events or Leases. */
export function canAudit({ supportedTools, bindings, resourceRules }: CatalogPolicy): boolean {
  return (
    supportedTools.includes('audit') &&
    bindings.some(({ actions }) => actions.some(action => ['Deny', 'Warn', 'Audit'].includes(action))) &&
    resourceRules.some(
      ({ operations, resources }) =>
        operations.some(operation => ['*', 'CREATE', 'UPDATE'].includes(operation)) &&
        resources.some(resource => /^(?!events$|leases$)[^/]+(\/\*)?$/.test(resource)),
    )
  )
}

/** Whether the audit finished and checked the current version of the policy. */
function isAudited(policy: CatalogPolicy, { run, summary }: PolicyResults): boolean {
  if (run?.view?.state !== 'done' || run.endedAt === null || summary?.run !== run.view.runId) return false
  const { request, view } = run
  if (request.draft !== undefined || request.policies?.includes(policy.name) === false) return false
  return canAudit(policy) && (policy.changedAt ?? 0) <= run.endedAt - view.durationMs
}

/** Null if the policy was not audited and no violations are reported. */
export function getPolicyViolations(
  policy: CatalogPolicy,
  results: PolicyResults | null,
  constraint?: string,
): Violations | null {
  if (results?.summary == null) return null
  const { run, summary } = results
  const policyCounts = summary.counts.filter(
    ({ kind, policy: name, namespace, binding = constraint }) =>
      (constraint ?? binding) === binding &&
      kind === policy.kind &&
      name === policy.name &&
      ['', policy.ref?.namespace].includes(namespace),
  )
  const audit = isAudited(policy, results) ? run?.view : null
  const groups = policyCounts.map(({ binding, count, reported }) => ({
    binding,
    count: audit ? count : reported,
  }))
  const count = groups.reduce((sum, group) => sum + group.count, 0)
  if (!audit) {
    if (count === 0) return null
    const isPartial = summary.isLoading || summary.gaps.length > 0 || policyCounts.some(item => item.isCapped)
    return { groups, count, isAudited: false, isPartial }
  }
  const { totals, gaps: loadErrors } = policy.kind.endsWith('AdmissionPolicy')
    ? audit
    : (audit.engines ?? audit)
  const gapCount =
    audit.gaps.length + loadErrors.length + totals.omitted + (run?.request.namespaces?.length ?? 0)
  const isPartial = gapCount > 0 || policyCounts.some(item => item.isPartial)
  return { groups, count, isAudited: true, isPartial }
}

export function formatViolationCount(violations: Violations | null): string {
  if (violations === null) return 'Not audited'
  const { count, isPartial } = violations
  return isPartial ? (count === 0 ? 'Unknown' : `${count}+`) : String(count)
}
