/** Whether a policy applies in a namespace, and why. */

import { selectorError } from '#shared/admission/matching/selectorError.ts'
import {
  describeRequirement,
  type LabelSelector,
  type NamespaceCondition,
  unmetRequirement,
} from '#shared/admission/model/selectors.ts'
import { namesInWords } from '#shared/admission/model/words.ts'
import { ownValue } from '#shared/kube/index.ts'
import type {
  CatalogBinding,
  CatalogNamespace,
  CatalogPolicy,
  CoverageState,
  Outcome,
  PolicyAction,
} from './types.ts'

export interface BindingCoverage extends Outcome {
  /** Null if the result is for the whole policy. */
  readonly binding: CatalogBinding | null
}

export interface Coverage {
  readonly state: CoverageState
  /** The result that determines `state` comes first. */
  readonly results: readonly BindingCoverage[]
}

/** In order of precedence. An unknown binding may deny, so it outranks one that only warns. */
export const coverageStates: readonly CoverageState[] = [
  'failing',
  'enforced',
  'unknown',
  'warned',
  'audited',
  'mutated',
  'called',
  'exempt',
  'inactive',
]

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
export function mayApply(state: CoverageState): boolean {
  return state !== 'exempt' && state !== 'inactive'
}

export function coverageOf(policy: CatalogPolicy, namespace: CatalogNamespace): Coverage {
  const results: BindingCoverage[] = policy.bindings.map(binding => ({
    ...bindingOutcome(binding, namespace),
    binding,
  }))
  if (policy.fallback !== undefined && !results.some(({ state }) => mayApply(state)))
    results.unshift({ ...policy.fallback, binding: null })
  results.sort((a, b) => coverageStates.indexOf(a.state) - coverageStates.indexOf(b.state))
  return { state: results[0]?.state ?? 'inactive', results }
}

function bindingOutcome(binding: CatalogBinding, namespace: CatalogNamespace): Outcome {
  const { namespaces, override, actions } = binding
  if (namespaces === null) return { state: 'inactive', reason: 'Matches only cluster-scoped resources.' }
  if (override?.state === 'inactive') return override
  const { holds, reason } = testAll(namespaces, namespace)
  if (holds === false) return { state: 'exempt', reason }
  if (holds === null) return { state: 'unknown', reason }
  if (override !== undefined && (override.namespaces?.includes(namespace.name) ?? true))
    return { state: override.state, reason: override.reason }
  const state = coverageStates.find(each => actions.some(action => actionStates[action] === each))
  return state === undefined ? { state: 'inactive', reason: 'The binding has no action.' } : { state, reason }
}

/** Returns a function that lists the namespaces a binding selects, or null if that is unknown. It caches by condition. */
export function namespaceSelection(
  namespaces: readonly CatalogNamespace[] | null,
): (binding: CatalogBinding) => readonly string[] | null {
  const cache = new Map<string, readonly string[] | null>()
  return ({ namespaces: conditions }) => {
    if (conditions === null) return []
    if (namespaces === null) return null
    const key = JSON.stringify(conditions)
    if (!cache.has(key)) {
      const results = namespaces.map(namespace => testAll(conditions, namespace).holds)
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
        ? namesInWords(condition.names)
        : condition.alternatives.map(all => all.map(describeCondition).join(', ') || 'all').join(' or ')
  return condition.excludes ? `not ${text}` : text
}

export function describeSelector({ requirements }: LabelSelector): string {
  return requirements.map(describeRequirement).join(', ')
}

interface TestResult {
  /** Null if unknown. */
  readonly holds: boolean | null
  readonly reason: string
}

function testAll(conditions: readonly NamespaceCondition[], namespace: CatalogNamespace): TestResult {
  if (conditions.length === 0) return { holds: true, reason: 'Applies to all namespaces.' }
  const results = conditions.map((condition): TestResult => {
    const { holds, reason } = test(condition, namespace)
    if (!condition.excludes || holds === null) return { holds, reason }
    // An exclusion that does not match explains nothing.
    return { holds: !holds, reason: holds ? reason : '' }
  })
  return (
    results.find(({ holds }) => holds === false) ??
    results.find(({ holds }) => holds === null) ?? {
      holds: true,
      reason: results.flatMap(({ reason }) => reason || []).join(' ') || 'The namespace is not excluded.',
    }
  )
}

function test(condition: NamespaceCondition, namespace: CatalogNamespace): TestResult {
  const { field } = condition
  if (condition.type === 'selector') return testSelector(field, condition.selector, namespace)
  if (condition.type === 'names') {
    const match = condition.names.find(pattern => wildcardMatches(pattern, namespace.name))
    return match === undefined
      ? { holds: false, reason: `Namespace ${namespace.name} is not in ${field}.` }
      : {
          holds: true,
          reason: condition.excludes ? `Excluded by ${match} in ${field}.` : `${field} lists ${match}.`,
        }
  }
  const results = condition.alternatives.map(all => testAll(all, namespace))
  return (
    results.find(({ holds }) => holds === true) ??
    results.find(({ holds }) => holds === null) ?? {
      holds: false,
      reason: `No entry of ${field} matches ${namespace.name}.`,
    }
  )
}

function testSelector(field: string, selector: LabelSelector, { labels }: CatalogNamespace): TestResult {
  const error = selectorError(selector)
  if (error !== null) return { holds: null, reason: `${field} is invalid: ${error}.` }
  if (labels === null)
    return {
      holds: null,
      reason: `${field} cannot be evaluated, because the namespace’s labels are unknown.`,
    }
  const unmet = unmetRequirement(selector, labels)
  if (unmet === null) return { holds: true, reason: `${field} matches: ${describeSelector(selector)}.` }
  const value = ownValue(labels, unmet.key)
  const actual = value === undefined ? `no label ${unmet.key}` : `${unmet.key}=${String(value)}`
  return {
    holds: false,
    reason: `${field} requires ${describeRequirement(unmet)}. The namespace has ${actual}.`,
  }
}

/** Avoids regular expressions, because a pattern with many wildcards could backtrack for a long time. */
function wildcardMatches(pattern: string, name: string): boolean {
  let [p, n, star, resume] = [0, 0, -1, 0]
  while (n < name.length) {
    if (pattern[p] === '*') [star, resume, p] = [p, n, p + 1]
    else if (pattern[p] === '?' || pattern[p] === name[n]) [p, n] = [p + 1, n + 1]
    else if (star < 0) return false
    else [p, n, resume] = [star + 1, resume + 1, resume + 1]
  }
  return /^\**$/.test(pattern.slice(p))
}
