import { matchesNamespaceKind, type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import {
  describeNamespaceSelector,
  describeObjectSelector,
  isEmptySelector,
  isValidSelector,
  type LabelSelector,
  selectorMatches,
} from '#shared/admission/model/selectors.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import {
  getListError,
  identityOf,
  itemsOf,
  type ObjectIdentity,
  type ObjectListState,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** The requests that a bound policy or a webhook applies to. */
export interface MatchScope {
  /** For example `namespaces with team=shop; objects with app=web`. */
  readonly scopeSummary: string
  /** Matching existing namespaces, sorted. Null if unknown or if only cluster-scoped kinds match. */
  readonly namespaces: readonly string[] | null
  /** True if every existing namespace matches. */
  readonly isAllNamespaces: boolean
  /** An object selector or a match condition excludes some objects. */
  readonly isNarrowed: boolean
  readonly hasNamespacedKinds: boolean
  readonly hasClusterKinds: boolean
  /** A one-line summary of what currently matches. */
  readonly currentSummary: string
}

export function matchesAnything({ namespaces, hasClusterKinds }: MatchScope): boolean {
  return namespaces?.length !== 0 || hasClusterKinds
}

/** Cluster data shared by all calls to `computeScope`. */
export interface ScopeContext {
  /** Null if unknown. */
  readonly namespaces: readonly ObjectIdentity[] | null
  /** Shown when `namespaces` is null. */
  readonly unknownNamespacesLabel: string
  readonly servedApis: ServedResources
  /** Returns the names of matching namespaces. Cached, because many webhooks share selectors. */
  readonly selectNamespaces: (selector: LabelSelector) => ReadonlySet<string>
}

export function createScopeContext(namespaces: ObjectListState, servedApis: ServedResources): ScopeContext {
  const identities = namespaces.state === 'known' ? itemsOf(namespaces).map(identityOf) : null
  const cache = new Map<string, ReadonlySet<string>>()
  return {
    namespaces: identities,
    unknownNamespacesLabel: isNotInSnapshot(getListError(namespaces))
      ? 'namespaces not in snapshot'
      : 'namespaces unknown',
    servedApis,
    selectNamespaces: selector =>
      getOrCreate(cache, JSON.stringify(selector), () => findMatchingNames(selector, identities ?? [])),
  }
}

function findMatchingNames(
  selector: LabelSelector,
  namespaces: readonly ObjectIdentity[],
): ReadonlySet<string> {
  return new Set(
    namespaces.filter(item => selectorMatches(selector, item.labels) === true).map(item => item.name),
  )
}

export interface Matcher {
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
  readonly rules: readonly Rule[]
  readonly matchConditions?: readonly unknown[]
}

/** Returns the intersection of the matchers. A matcher without rules does not restrict resources. */
export function computeScope(matchers: readonly Matcher[], cluster: ScopeContext): MatchScope {
  const kindScopes = matchers.map(item => getKindScopes(item.rules, cluster.servedApis.resources))
  const hasNamespacedKinds = kindScopes.every(item => item.namespaced)
  const hasClusterKinds = kindScopes.every(item => item.cluster)
  const identities = cluster.namespaces ?? []
  // The API server fails a request on an invalid selector. It does not skip the webhook or policy.
  const isValid = matchers.every(item => isValidSelector(item.namespaceSelector))
  const isKnown = cluster.namespaces !== null && hasNamespacedKinds && isValid
  const namesPerMatcher = matchers.map(item => cluster.selectNamespaces(item.namespaceSelector))
  const matching = identities.filter(item => namesPerMatcher.every(names => names.has(item.name)))
  const namespaces = isKnown ? matching.map(item => item.name).sort() : null
  const isAllNamespaces = isKnown && matching.length === identities.length
  const scope = {
    scopeSummary: describeSelectors(matchers, hasNamespacedKinds),
    namespaces,
    isAllNamespaces,
    isNarrowed: matchers.some(item => !isEmptySelector(item.objectSelector) || item.matchConditions?.length),
    hasNamespacedKinds,
    hasClusterKinds,
  }
  const isServed =
    cluster.servedApis.resources.length === 0 ||
    cluster.servedApis.mayLackCrds === true ||
    matchers.every(item => matchesServedKind(item.rules, cluster.servedApis.resources))
  return {
    ...scope,
    currentSummary: isServed
      ? describeCurrentScope(
          scope,
          isValid ? cluster.unknownNamespacesLabel : 'unknown namespaces (invalid namespaceSelector)',
        )
      : 'no served resources',
  }
}

// Cluster-scoped requests pass every namespaceSelector.
function describeSelectors(matchers: readonly Matcher[], hasNamespacedKinds: boolean): string {
  const nonEmpty = matchers.map(item => item.namespaceSelector).filter(item => !isEmptySelector(item))
  const selectors = [...new Set(nonEmpty.map(describeNamespaceSelector))]
  const namespaces = !hasNamespacedKinds
    ? 'cluster-scoped objects'
    : selectors.length === 0
      ? 'all namespaces'
      : selectors.join(', limited to ')
  const objectSelectors = matchers.map(item => item.objectSelector).filter(item => !isEmptySelector(item))
  return [namespaces, ...new Set(objectSelectors.map(describeObjectSelector))].join('; ')
}

function describeCurrentScope(
  scope: Omit<MatchScope, 'currentSummary'>,
  unknownNamespacesLabel: string,
): string {
  if (!scope.hasNamespacedKinds) return 'cluster-scoped objects'
  const suffix = scope.hasClusterKinds ? ' and cluster-scoped objects' : ''
  if (scope.namespaces === null) return `${unknownNamespacesLabel}${suffix}`
  const count = scope.namespaces.length
  if (count === 0) return scope.hasClusterKinds ? 'cluster-scoped objects only' : 'no matching namespace'
  return `${scope.isAllNamespaces ? 'all ' : ''}${pluralize(count, 'namespace')}${suffix}`
}

function matchesServedKind(rules: readonly Rule[], served: readonly ResourceInfo[]): boolean {
  return (
    rules.length === 0 ||
    rules.some(rule => rule.resources.some(pattern => findServedKinds(rule, pattern, served).length > 0))
  )
}

interface KindScopes {
  readonly namespaced: boolean
  readonly cluster: boolean
}

/** Returns the scopes that the rules can match. An unserved kind may have either scope. */
function getKindScopes(rules: readonly Rule[], served: readonly ResourceInfo[]): KindScopes {
  if (rules.length === 0) return { namespaced: true, cluster: true }
  const scopes = rules.map(rule => getRuleScopes(rule, served))
  return { namespaced: scopes.some(item => item.namespaced), cluster: scopes.some(item => item.cluster) }
}

function getRuleScopes(rule: Rule, served: readonly ResourceInfo[]): KindScopes {
  if (rule.scope === 'Namespaced') return { namespaced: true, cluster: false }
  if (rule.scope === 'Cluster') return { namespaced: matchesNamespaceKind(rule), cluster: true }
  const kinds = rule.resources.flatMap(pattern => findServedKinds(rule, pattern, served))
  if (kinds.length === 0) return { namespaced: true, cluster: true }
  return {
    namespaced: matchesNamespaceKind(rule) || kinds.some(kind => kind.namespaced),
    cluster: kinds.some(kind => !kind.namespaced),
  }
}

function findServedKinds(
  rule: Rule,
  pattern: string,
  served: readonly ResourceInfo[],
): readonly ResourceInfo[] {
  const slash = pattern.indexOf('/')
  const resource = slash < 0 ? pattern : pattern.slice(0, slash)
  return served.filter(
    kind =>
      (rule.apiGroups.includes('*') || rule.apiGroups.includes(kind.group)) &&
      resourceMatches(resource, kind.resource, ''),
  )
}
