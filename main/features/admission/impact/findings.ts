import type { Sources } from '#main/cluster/live/index.ts'
import { type Finding, severities } from '#shared/admission/findings/types.ts'
import { apiVersionOf } from '#shared/kube/index.ts'
import { createBuiltInPredicate } from '#shared/policy/findings/builtIn.ts'
import type { ExpressionProvider } from '#shared/policy/findings/expressions.ts'
import type { FindingsResult, WorkerExpressions } from '../findings/index.ts'
import type { ImpactScope } from './scope.ts'

export interface FindingChanges {
  readonly isLoading: boolean
  /** New findings, and those that become more severe. */
  readonly added: readonly Finding[]
  readonly resolved: readonly Finding[]
  /** The built-in parameter kinds that lose their last binding. */
  readonly unboundKinds: readonly string[]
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
    return { isLoading: true, added: [], resolved: [], unboundKinds: [], gaps: [] }
  const readErrors = after.sources.flatMap(({ error }) => error?.message ?? [])
  const remainingKeys = new Set(after.findings.map(({ key }) => key))
  const oldRanks = new Map(before.findings.map(({ key, severity }) => [key, severities.indexOf(severity)]))
  const unboundKinds = [...getBuiltInParamKinds(before).difference(getBuiltInParamKinds(after))]
  const isResolved = ({ id, key }: Finding): boolean =>
    // Type warnings appear only after a policy is stored.
    id !== 'type-warnings' &&
    !(id === 'parameter-builtin-kind' && unboundKinds.length > 0) &&
    !remainingKeys.has(key)
  const isTruncated = before.omitted + after.omitted > 0
  return {
    isLoading: false,
    added: after.findings.filter(
      ({ key, severity }) => severities.indexOf(severity) < (oldRanks.get(key) ?? Infinity),
    ),
    resolved: before.findings.filter(isResolved),
    unboundKinds,
    gaps: [
      ...readErrors,
      ...after.notes.filter(note => !before.notes.includes(note)),
      ...(isTruncated ? ['The cluster has too many findings to compare them all.'] : []),
    ],
  }
}

/** The API server watches the `paramKind` of each bound policy, whether or not the parameter exists. */
function getBuiltInParamKinds({ checkInput: { policies, sources } }: FindingsResult): ReadonlySet<string> {
  const isBuiltIn = createBuiltInPredicate(sources)
  const paramKinds = policies.policies.flatMap(
    ({ policy, bindings }) => (bindings.length > 0 && policy.paramKind) || [],
  )
  const resources = sources.servedApis.resources.filter(info =>
    paramKinds.some(({ apiVersion, kind }) => kind === info.kind && apiVersion === apiVersionOf(info)),
  )
  return new Set(
    resources.filter(({ group, resource }) => isBuiltIn(group, resource)).map(({ kind }) => kind),
  )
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
