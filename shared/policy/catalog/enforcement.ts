/** Where a policy denies, warns or audits, over all namespaces. */

import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getPolicyProblems } from './catalog.ts'
import { canApply, computeCoverage, getActionState } from './coverage.ts'
import {
  type CatalogBinding,
  type CatalogNamespace,
  type CatalogPolicy,
  type CoverageState,
  coverageStates,
} from './types.ts'

export interface EnforcementSegment {
  readonly state: CoverageState
  readonly namespaces: readonly string[]
}

export interface Enforcement {
  /** The namespaces in which the policy applies or may apply, strictest first. Each is in one segment. */
  readonly segments: readonly EnforcementSegment[]
  /** The number of namespaces in the cluster. */
  readonly total: number
  /**
   * An effect that the segments do not show: a stricter one on cluster-scoped objects, one outside admission,
   * or one in namespaces that could not be listed.
   */
  readonly elsewhere: { readonly scope: OtherScope; readonly state: CoverageState } | null
}

type OtherScope = 'cluster' | 'background' | 'unknown'

/** Returns a memoized function, because the policies of a library share a few selectors. */
export function createEnforcementResolver(
  namespaces: readonly CatalogNamespace[] | null,
): (policy: CatalogPolicy) => Enforcement {
  const cache = new Map<string, readonly EnforcementSegment[]>()
  return policy => {
    const scopes = policy.bindings.map(binding => [
      binding.namespaces,
      binding.actions,
      binding.outcomeOverride,
    ])
    const key = JSON.stringify([scopes, policy.fallbackOutcome?.state])
    const segments = getOrCreate(cache, key, () => findSegments(policy, namespaces ?? []))
    const other = findOtherEffect(policy, namespaces !== null)
    const [strictest] = segments
    const isStricter =
      other?.scope === 'cluster' &&
      strictest &&
      coverageStates.indexOf(other.state) < coverageStates.indexOf(strictest.state)
    const elsewhere = strictest === undefined || isStricter ? other : null
    return { segments, total: namespaces?.length ?? 0, elsewhere }
  }
}

function findSegments(
  policy: CatalogPolicy,
  namespaces: readonly CatalogNamespace[],
): readonly EnforcementSegment[] {
  const groups = Map.groupBy(namespaces, namespace => computeCoverage(policy, namespace).state)
  return coverageStates.filter(canApply).flatMap(state => {
    const members = groups.get(state)
    return members ? [{ state, namespaces: members.map(({ name }) => name) }] : []
  })
}

function findOtherEffect(policy: CatalogPolicy, areNamespacesKnown: boolean): Enforcement['elsewhere'] {
  const active = policy.bindings.filter(({ outcomeOverride }) => outcomeOverride?.state !== 'inactive')
  const isUnknown = !areNamespacesKnown && active.some(({ namespaces }) => namespaces !== null)
  if (isUnknown || policy.fallbackOutcome?.state === 'unknown') return { scope: 'unknown', state: 'unknown' }
  const states = active.map(getClusterState)
  const state = coverageStates.filter(canApply).find(candidate => states.includes(candidate))
  if (state !== undefined) return { scope: 'cluster', state }
  const runsInBackground = policy.bindings.some(({ isBackgroundOnly }) => isBackgroundOnly)
  return runsInBackground ? { scope: 'background', state: 'inactive' } : null
}

/** The effect on cluster-scoped objects, which pass every namespace selector. */
export function getClusterState(binding: CatalogBinding): CoverageState {
  const { namespaces, hasClusterKinds, outcomeOverride, actions } = binding
  if (namespaces !== null && !hasClusterKinds) return 'inactive'
  if (outcomeOverride !== undefined && outcomeOverride.namespaces === undefined) return outcomeOverride.state
  return getActionState(actions)
}

/** The problems that need action. An unbound or unused policy is normal in a policy library. */
export function getActionableProblems(policy: CatalogPolicy): readonly EntryFinding[] {
  return getPolicyProblems(policy).filter(isActionable)
}

export function isActionable({ id, severity }: EntryFinding): boolean {
  return id === 'unchecked' || (id !== 'policy-not-bound' && (severity === 'high' || severity === 'medium'))
}

/** True if the policy is known to apply nowhere, and not because it is broken. */
export function isUnused(policy: CatalogPolicy, { segments, elsewhere }: Enforcement): boolean {
  if (segments.length > 0 || elsewhere !== null) return false
  const hasNamespaces = policy.bindings.some(
    ({ problems }) => !problems.some(({ id }) => id === 'reaches-nothing'),
  )
  const isAbout = ({ id }: EntryFinding): boolean => hasNamespaces || id === 'unchecked'
  return !getActionableProblems(policy).some(isAbout)
}
