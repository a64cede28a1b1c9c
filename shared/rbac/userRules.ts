import {
  checkIncomplete,
  compareNames,
  type Fields,
  fieldsOf,
  identityOf,
  type ListLookup,
  listObjects,
  type ObjectSource,
  stringOf,
  type UnknownLookup,
} from '#shared/kube/index.ts'
import {
  clusterRoleBindingKind,
  decideByRbac,
  findMatchingSubject,
  listRoles,
  pathMatches,
  roleBindingKind,
} from './authorize.ts'
import type { AuthorizationLookup, AuthorizationQuery, AuthorizationResult, Subject } from './request.ts'
import { type RoleRule, readRoleRules } from './roleRule.ts'

/** A user's rules in a namespace, or cluster-wide if the namespace is empty. */
export interface UserRules {
  readonly rules: readonly RoleRule[]
  /** API server error messages for bound roles that do not exist. */
  readonly errors: readonly string[]
  /** Set if `rules` may be incomplete. */
  readonly failedLookup: UnknownLookup | null
}

/**
 * @param resource the request's resource, e.g. `roles.rbac.authorization.k8s.io`. The API server reports it
 * in not-found errors instead of the missing role's kind.
 */
export function resolveUserRules(
  source: ObjectSource,
  user: Subject,
  namespace: string,
  resource: string,
): UserRules {
  const rules: RoleRule[] = []
  const errors = new Set<string>()
  let failedLookup: UnknownLookup | null = null
  const collect = (lookup: ListLookup, scope: string): void => {
    failedLookup ??= checkIncomplete(lookup)
    if (lookup.state === 'unknown') return
    for (const binding of lookup.items) {
      if (findMatchingSubject(binding, user, scope) === null) continue
      const role = resolveRoleRef(source, fieldsOf(binding.roleRef), scope, resource)
      if (role.state === 'found') rules.push(...role.rules)
      else if (role.state === 'absent') errors.add(role.message)
      else failedLookup ??= role
    }
  }
  collect(listObjects(source, clusterRoleBindingKind, ''), '')
  if (namespace !== '') collect(listObjects(source, roleBindingKind, namespace), namespace)
  return { rules, errors: [...errors], failedLookup }
}

export type ReferencedRules =
  | { readonly state: 'found'; readonly rules: readonly RoleRule[] }
  | { readonly state: 'absent'; readonly message: string }
  | UnknownLookup

/** Resolves a `roleRef` to its rules. */
export function resolveRoleRef(
  source: ObjectSource,
  roleRef: Fields,
  namespace: string,
  resource: string,
): ReferencedRules {
  const name = stringOf(roleRef.name)
  const lookup = listRoles(source, roleRef.kind, namespace)
  const role =
    lookup.state === 'known' ? lookup.items.find(item => identityOf(item).name === name) : undefined
  if (role !== undefined) return { state: 'found', rules: readRoleRules(role.rules) }
  const message = `${resource} ${JSON.stringify(name)} not found`
  return checkIncomplete(lookup) ?? { state: 'absent', message }
}

/** Uses an access review if available, falling back to local RBAC. Returns undefined if unknown. */
export const authorizeRequest = (
  source: ObjectSource & { readonly authorize: AuthorizationLookup },
  request: AuthorizationQuery,
): AuthorizationResult | undefined => source.authorize(request) ?? decideByRbac(source, request).result

/**
 * Lists the permissions in `granted` that the user's rules (`held`) do not cover, in the API server's
 * format. Source: k8s.io/component-helpers/auth/rbac/validation.
 */
export function findUncoveredRules(
  held: readonly RoleRule[],
  granted: readonly RoleRule[],
): readonly string[] {
  const uncovered = new Map<string, RoleRule>()
  for (const subrule of granted.flatMap(breakDownRule)) {
    if (held.some(rule => ruleCovers(rule, subrule))) continue
    const isPath = subrule.nonResourceURLs.length > 0
    const key = JSON.stringify([
      subrule.apiGroups,
      subrule.resources,
      subrule.resourceNames,
      subrule.nonResourceURLs,
    ])
    const existing = uncovered.get(key)
    if (isPath) uncovered.set(`${key} ${subrule.verbs.join()}`, subrule)
    else
      uncovered.set(
        key,
        existing === undefined ? subrule : { ...existing, verbs: [...existing.verbs, ...subrule.verbs] },
      )
  }
  return [...new Set([...uncovered.values()].map(formatRule))].toSorted(compareNames)
}

export function breakDownRule(rule: RoleRule): readonly RoleRule[] {
  const emptyRule = { apiGroups: [], resources: [], resourceNames: [], nonResourceURLs: [] }
  const names = rule.resourceNames.length === 0 ? [[]] : rule.resourceNames.map(name => [name])
  const resourceRules = rule.apiGroups.flatMap(group =>
    rule.resources.flatMap(resource =>
      rule.verbs.flatMap(verb =>
        names.map(resourceNames => ({
          ...emptyRule,
          verbs: [verb],
          apiGroups: [group],
          resources: [resource],
          resourceNames,
        })),
      ),
    ),
  )
  const pathRules = rule.nonResourceURLs.flatMap(url =>
    rule.verbs.map(verb => ({ ...emptyRule, verbs: [verb], nonResourceURLs: [url] })),
  )
  return [...resourceRules, ...pathRules]
}

const coversAll = (held: readonly string[], required: readonly string[]): boolean =>
  held.includes('*') || required.every(item => held.includes(item))

export function ruleCovers(held: RoleRule, subrule: RoleRule): boolean {
  const names = held.resourceNames
  return (
    coversAll(held.verbs, subrule.verbs) &&
    coversAll(held.apiGroups, subrule.apiGroups) &&
    (held.resources.includes('*') || subrule.resources.every(item => coversResource(held.resources, item))) &&
    (names.length === 0 ||
      (subrule.resourceNames.length > 0 && subrule.resourceNames.every(item => names.includes(item)))) &&
    subrule.nonResourceURLs.every(path => held.nonResourceURLs.some(url => pathMatches(url, path)))
  )
}

function coversResource(held: readonly string[], resource: string): boolean {
  if (held.includes(resource)) return true
  const slash = resource.indexOf('/')
  return slash >= 0 && held.includes(`*${resource.slice(slash)}`)
}

function formatRule(rule: RoleRule): string {
  const parts = (
    [
      ['APIGroups', rule.apiGroups],
      ['Resources', rule.resources],
      ['NonResourceURLs', rule.nonResourceURLs],
      ['ResourceNames', rule.resourceNames],
      ['Verbs', rule.verbs],
    ] as const
  ).filter(([, list]) => list.length > 0)
  return `{${parts.map(([name, list]) => `${name}:${formatQuotedList(list)}`).join(', ')}}`
}

export const formatQuotedList = (list: readonly string[]): string =>
  `[${list.map(item => JSON.stringify(item)).join(' ')}]`
