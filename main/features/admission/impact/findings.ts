import type { Sources } from '#main/cluster/live/index.ts'
import { type Finding, severities } from '#shared/admission/findings/types.ts'
import type { ExpressionProvider } from '#shared/policy/findings/expressions.ts'
import type { FindingsResult, WorkerExpressions } from '../findings/index.ts'
import type { ImpactScope } from './scope.ts'

export interface FindingChanges {
  readonly isLoading: boolean
  /** New findings, and those that become more severe. */
  readonly added: readonly Finding[]
  readonly resolved: readonly Finding[]
  readonly gaps: readonly string[] // Reasons why the comparison may be incomplete.
}

/** Runs the configuration checks with and without the changes. */
export function diffFindings(
  sources: Sources,
  plannedSources: Sources,
  runChecks: (sources: Sources) => FindingsResult,
): FindingChanges {
  const before = runChecks(sources)
  const after = runChecks(plannedSources)
  if (before.pendingCount + after.pendingCount > 0)
    return { isLoading: true, added: [], resolved: [], gaps: [] }
  const readErrors = after.sources.flatMap(({ error }) => error?.message ?? [])
  const remainingKeys = new Set(after.findings.map(({ key }) => key))
  const oldRanks = new Map(before.findings.map(({ key, severity }) => [key, severities.indexOf(severity)]))
  const isTruncated = before.omitted + after.omitted > 0
  return {
    isLoading: false,
    added: after.findings.filter(
      ({ key, severity }) => severities.indexOf(severity) < (oldRanks.get(key) ?? Infinity),
    ),
    // Type warnings appear only after a policy is stored, so never report them as resolved.
    resolved: before.findings.filter(({ id, key }) => id !== 'type-warnings' && !remainingKeys.has(key)),
    gaps: [
      ...readErrors,
      ...after.notes.filter(note => !before.notes.includes(note)),
      ...(isTruncated ? ['The cluster has too many findings to compare them all.'] : []),
    ],
  }
}

/** Compiles only the affected policies, plus all mutating ones, which are checked against each other. */
export function createScopedProvider(
  { policies, namespaces }: ImpactScope,
  delegate: WorkerExpressions,
): ExpressionProvider & { readonly pendingCount: number } {
  const isAffected = (name: string): boolean => policies?.includes(name) ?? namespaces.length === 0
  return {
    compilePolicy: (policy, minor) =>
      policy.flavor === 'mutating' || isAffected(policy.name)
        ? delegate.compilePolicy(policy, minor)
        : { expressions: [], skippedFields: [] },
    compileWebhook: (webhook, minor) => delegate.compileWebhook(webhook, minor),
    matchesRequest: (webhook, probe, minor) => delegate.matchesRequest(webhook, probe, minor),
    get pendingCount() {
      return delegate.pendingCount
    },
  }
}
