import { namesNamespaces, type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import {
  isEmptySelector,
  isValidSelector,
  type LabelSelector,
  namespacesInWords,
  objectsInWords,
  selectorMatches,
} from '#shared/admission/model/selectors.ts'
import { resourcesInWords } from '#shared/admission/model/words.ts'
import type { Served } from '#shared/apiserver/request/served.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import {
  gapOf,
  identityOf,
  itemsOf,
  type Known,
  type ObjectIdentity,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'

/** The requests that a bound policy or a webhook applies to. */
export interface Reach {
  /** For example `namespaces with team=shop; objects with app=web`. */
  readonly where: string
  readonly what: string
  /** Matching existing namespaces, sorted. Null if unknown or if only cluster-scoped kinds match. */
  readonly namespaces: readonly string[] | null
  /** True if every existing namespace matches. */
  readonly everyNamespace: boolean
  /** An object selector or a match condition excludes some objects. */
  readonly isNarrowed: boolean
  readonly namespacedKinds: boolean
  readonly clusterScopedKinds: boolean
  /** A one-line summary of what currently matches. */
  readonly today: string
}

/** Cluster data shared by all calls to `computeReach`. */
export interface Surroundings {
  /** Null if unknown. */
  readonly namespaces: readonly ObjectIdentity[] | null
  /** Shown when `namespaces` is null. */
  readonly namespacesAway: string
  readonly served: Served
  /** Returns the names of matching namespaces. Cached, because many webhooks share selectors. */
  readonly selected: (selector: LabelSelector) => ReadonlySet<string>
}

export function surroundingsOf(namespaces: Known, served: Served): Surroundings {
  const identities = namespaces.state === 'known' ? itemsOf(namespaces).map(identityOf) : null
  const known = new Map<string, ReadonlySet<string>>()
  return {
    namespaces: identities,
    namespacesAway: isNotInDump(gapOf(namespaces)) ? 'namespaces not in snapshot' : 'namespaces unknown',
    served,
    selected: selector => {
      const key = JSON.stringify(selector)
      const found = known.get(key) ?? namesSelected(selector, identities ?? [])
      known.set(key, found)
      return found
    },
  }
}

function namesSelected(selector: LabelSelector, namespaces: readonly ObjectIdentity[]): ReadonlySet<string> {
  return new Set(
    namespaces.filter(each => selectorMatches(selector, each.labels) === true).map(each => each.name),
  )
}

export interface Matcher {
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
  readonly rules: readonly Rule[]
  readonly matchConditions?: readonly unknown[]
}

/** Returns the intersection of the matchers. A matcher without rules does not restrict resources. */
export function reachOf(matchers: readonly Matcher[], cluster: Surroundings): Reach {
  const scopes = matchers.map(each => kindScopes(each.rules, cluster.served.resources))
  const namespacedKinds = scopes.every(each => each.namespaced)
  const clusterScopedKinds = scopes.every(each => each.cluster)
  const identities = cluster.namespaces ?? []
  // The API server fails a request on an invalid selector. It does not skip the webhook or policy.
  const isValid = matchers.every(each => isValidSelector(each.namespaceSelector))
  const isKnown = cluster.namespaces !== null && namespacedKinds && isValid
  const selected = matchers.map(each => cluster.selected(each.namespaceSelector))
  const reached = identities.filter(each => selected.every(names => names.has(each.name)))
  const namespaces = isKnown ? reached.map(each => each.name).sort() : null
  const everyNamespace = isKnown && reached.length === identities.length
  const rules = matchers.map(each => each.rules).filter(each => each.length > 0)
  const reach = {
    where: whereInWords(matchers, namespacedKinds),
    what: rules.length === 0 ? 'nothing' : rules.map(resourcesInWords).join(', limited to '),
    namespaces,
    everyNamespace,
    isNarrowed: matchers.some(each => !isEmptySelector(each.objectSelector) || each.matchConditions?.length),
    namespacedKinds,
    clusterScopedKinds,
  }
  const isServed =
    cluster.served.resources.length === 0 ||
    cluster.served.isPartial === true ||
    matchers.every(each => servesAny(each.rules, cluster.served.resources))
  return {
    ...reach,
    today: isServed
      ? describeCurrentReach(
          reach,
          isValid ? cluster.namespacesAway : 'unknown namespaces (invalid namespaceSelector)',
        )
      : 'no served resources',
  }
}

// Cluster-scoped requests pass every namespaceSelector.
function whereInWords(matchers: readonly Matcher[], namespacedKinds: boolean): string {
  const narrowing = matchers.map(each => each.namespaceSelector).filter(each => !isEmptySelector(each))
  const selectors = [...new Set(narrowing.map(namespacesInWords))]
  const namespaces = !namespacedKinds
    ? 'cluster-scoped objects'
    : selectors.length === 0
      ? 'all namespaces'
      : selectors.join(', limited to ')
  const objects = matchers.map(each => each.objectSelector).filter(each => !isEmptySelector(each))
  return [namespaces, ...new Set(objects.map(objectsInWords))].join('; ')
}

function describeCurrentReach(reach: Omit<Reach, 'today'>, namespacesAway: string): string {
  if (!reach.namespacedKinds) return 'cluster-scoped objects'
  const also = reach.clusterScopedKinds ? ' and cluster-scoped objects' : ''
  if (reach.namespaces === null) return `${namespacesAway}${also}`
  const count = reach.namespaces.length
  if (count === 0) return reach.clusterScopedKinds ? 'cluster-scoped objects only' : 'no matching namespace'
  return `${reach.everyNamespace ? 'all ' : ''}${counted(count, 'namespace')}${also}`
}

function servesAny(rules: readonly Rule[], served: readonly ResourceInfo[]): boolean {
  return (
    rules.length === 0 ||
    rules.some(rule => rule.resources.some(pattern => servedFor(rule, pattern, served).length > 0))
  )
}

interface KindScopes {
  readonly namespaced: boolean
  readonly cluster: boolean
}

/** Returns the scopes that the rules can match. An unserved kind may have either scope. */
function kindScopes(rules: readonly Rule[], served: readonly ResourceInfo[]): KindScopes {
  if (rules.length === 0) return { namespaced: true, cluster: true }
  const scopes = rules.map(rule => scopesOfRule(rule, served))
  return { namespaced: scopes.some(each => each.namespaced), cluster: scopes.some(each => each.cluster) }
}

function scopesOfRule(rule: Rule, served: readonly ResourceInfo[]): KindScopes {
  if (rule.scope === 'Namespaced') return { namespaced: true, cluster: false }
  if (rule.scope === 'Cluster') return { namespaced: namesNamespaces(rule), cluster: true }
  const kinds = rule.resources.flatMap(pattern => servedFor(rule, pattern, served))
  if (kinds.length === 0) return { namespaced: true, cluster: true }
  return {
    namespaced: namesNamespaces(rule) || kinds.some(kind => kind.namespaced),
    cluster: kinds.some(kind => !kind.namespaced),
  }
}

function servedFor(rule: Rule, pattern: string, served: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const slash = pattern.indexOf('/')
  const main = slash < 0 ? pattern : pattern.slice(0, slash)
  return served.filter(
    kind =>
      (rule.apiGroups.includes('*') || rule.apiGroups.includes(kind.group)) &&
      resourceMatches(main, kind.resource, ''),
  )
}
