/** Whether a policy applies in a namespace, and why. */

import { getSelectorError } from '#shared/admission/matching/selectorError.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import {
  describeRequirement,
  findUnmetRequirement,
  type LabelSelector,
  type NamespaceCondition,
} from '#shared/admission/model/selectors.ts'
import { matchesName, ownValue } from '#shared/kube/index.ts'
import {
  type CatalogBinding,
  type CatalogNamespace,
  type CatalogPolicy,
  type CoverageOutcome,
  type CoverageState,
  coverageStates,
  type PolicyAction,
} from './types.ts'

export interface BindingCoverage extends CoverageOutcome {
  /** Null if the result is for the whole policy. */
  readonly binding: CatalogBinding | null
}

export interface Coverage {
  readonly state: CoverageState
  /** The result that determines `state` comes first. */
  readonly results: readonly BindingCoverage[]
}

export const coverageLabels: Readonly<Record<CoverageState, string>> = {
  failing: 'Failing',
  enforced: 'Enforced',
  unknown: 'Unknown',
  warned: 'Warn only',
  audited: 'Audit only',
  mutated: 'Mutates',
  called: 'Called',
  exempt: 'Exempt',
  inactive: 'Not applicable',
}

const actionStates: Readonly<Record<PolicyAction, CoverageState>> = {
  Deny: 'enforced',
  Warn: 'warned',
  Audit: 'audited',
  Mutate: 'mutated',
  Generate: 'mutated',
  Delete: 'inactive',
  Call: 'called',
}

/** True if the policy applies or may apply. */
export function canApply(state: CoverageState): boolean {
  return state !== 'exempt' && state !== 'inactive'
}

export function computeCoverage(policy: CatalogPolicy, namespace: CatalogNamespace): Coverage {
  const results: BindingCoverage[] = policy.bindings.map(binding => ({
    ...getBindingOutcome(binding, namespace),
    binding,
  }))
  if (policy.fallbackOutcome !== undefined && !results.some(({ state }) => canApply(state)))
    results.unshift({ ...policy.fallbackOutcome, binding: null })
  results.sort((a, b) => coverageStates.indexOf(a.state) - coverageStates.indexOf(b.state))
  return { state: results[0]?.state ?? 'inactive', results }
}

function getBindingOutcome(binding: CatalogBinding, namespace: CatalogNamespace): CoverageOutcome {
  const { namespaces, outcomeOverride, actions } = binding
  if (namespaces === null) return { state: 'inactive', reason: 'Matches only cluster-scoped resources.' }
  if (outcomeOverride?.state === 'inactive') return outcomeOverride
  const { matches, reason, isExcluded } = matchAll(namespaces, namespace)
  if (matches === false) return { state: isExcluded ? 'exempt' : 'inactive', reason }
  if (matches === null) return { state: 'unknown', reason }
  if (outcomeOverride !== undefined && (outcomeOverride.namespaces?.includes(namespace.name) ?? true))
    return { state: outcomeOverride.state, reason: outcomeOverride.reason }
  return {
    state: getActionState(actions),
    reason: actions.length === 0 ? 'The binding has no action.' : reason,
  }
}

/** The state that the strictest action implies. */
export function getActionState(actions: readonly PolicyAction[]): CoverageState {
  return coverageStates.find(state => actions.some(action => actionStates[action] === state)) ?? 'inactive'
}

export function mayMatchNamespace(
  conditions: readonly NamespaceCondition[],
  namespace: CatalogNamespace,
): boolean {
  return matchAll(conditions, namespace).matches !== false
}

/** Returns a memoized function that lists the namespaces a binding selects, or null if unknown. */
export function createNamespaceResolver(
  namespaces: readonly CatalogNamespace[] | null,
): (binding: Pick<CatalogBinding, 'namespaces'>) => readonly string[] | null {
  const cache = new Map<string, readonly string[] | null>()
  return ({ namespaces: conditions }) => {
    if (conditions === null) return []
    if (namespaces === null) return null
    const key = JSON.stringify(conditions)
    if (!cache.has(key)) {
      const results = namespaces.map(namespace => matchAll(conditions, namespace).matches)
      const names = namespaces.filter((_, index) => results[index]).map(({ name }) => name)
      cache.set(key, results.includes(null) ? null : names)
    }
    return cache.get(key) ?? null
  }
}

/** For example `tier=prod, not kube-*`. */
export function describeCondition(condition: NamespaceCondition): string {
  const text =
    condition.type === 'selector'
      ? describeSelector(condition.selector)
      : condition.type === 'names'
        ? formatNameList(condition.names)
        : condition.alternatives
            .map(conditions => conditions.map(describeCondition).join(', ') || 'all')
            .join(' or ')
  return condition.excludes ? `not ${text}` : text
}

export function describeSelector({ requirements }: LabelSelector): string {
  return requirements.map(describeRequirement).join(', ')
}

interface MatchResult {
  /** Null if unknown. */
  readonly matches: boolean | null
  readonly reason: string
  /** True if a rule excludes the namespace, as opposed to not selecting it. */
  readonly isExcluded?: boolean
}

function matchAll(conditions: readonly NamespaceCondition[], namespace: CatalogNamespace): MatchResult {
  if (conditions.length === 0) return { matches: true, reason: 'Applies to all namespaces.' }
  const results = conditions.map((condition): MatchResult => {
    const result = matchCondition(condition, namespace)
    const { matches, reason } = result
    if (!condition.excludes || matches === null) return result
    // Report the reason only if the exclusion matches.
    return { matches: !matches, reason: matches ? reason : '', isExcluded: matches }
  })
  return (
    results.find(({ matches }) => matches === false) ??
    results.find(({ matches }) => matches === null) ?? {
      matches: true,
      reason: results.flatMap(({ reason }) => reason || []).join(' ') || 'The namespace is not excluded.',
    }
  )
}

function matchCondition(condition: NamespaceCondition, namespace: CatalogNamespace): MatchResult {
  const { field } = condition
  if (condition.type === 'selector') return matchSelector(field, condition.selector, namespace)
  if (condition.type === 'names') {
    const match = condition.names.find(pattern => matchesName(pattern, namespace.name))
    return match === undefined
      ? { matches: false, reason: `Namespace ${namespace.name} is not in ${field}.` }
      : {
          matches: true,
          reason: condition.excludes ? `Excluded by ${match} in ${field}.` : `${field} lists ${match}.`,
        }
  }
  const results = condition.alternatives.map(conditions => matchAll(conditions, namespace))
  return (
    results.find(({ matches }) => matches === true) ??
    results.find(({ matches }) => matches === null) ?? {
      matches: false,
      reason: `No entry of ${field} matches ${namespace.name}.`,
      isExcluded: results.some(({ isExcluded }) => isExcluded),
    }
  )
}

function matchSelector(field: string, selector: LabelSelector, { labels }: CatalogNamespace): MatchResult {
  const error = getSelectorError(selector)
  if (error !== null) return { matches: null, reason: `${field} is invalid: ${error}.` }
  if (labels === null)
    return {
      matches: null,
      reason: `${field} cannot be evaluated, because the namespace’s labels are unknown.`,
    }
  const unmet = findUnmetRequirement(selector, labels)
  if (unmet === null) return { matches: true, reason: `${field} matches: ${describeSelector(selector)}.` }
  const value = ownValue(labels, unmet.key)
  const actual = value === undefined ? `no label ${unmet.key}` : `${unmet.key}=${String(value)}`
  return {
    matches: false,
    reason: `${field} requires ${describeRequirement(unmet)}. The namespace has ${actual}.`,
    isExcluded: unmet.operator === 'NotIn' || unmet.operator === 'DoesNotExist',
  }
}
