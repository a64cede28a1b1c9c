import {
  compareNames,
  type Fields,
  type FoundObjects,
  fieldsOf,
  identityOf,
  listObjects,
  missingOf,
  type NotKnown,
  type ObjectSource,
  stringOf,
} from '#shared/kube/index.ts'
import {
  clusterRoleBindings,
  clusterRoles,
  decideByRbac,
  roleBindings,
  roles,
  subjectOf,
} from './authorize.ts'
import type { AuthorizationAnswer, AuthorizationLookup, AuthorizationQuestion, Subject } from './request.ts'
import { type RoleRule, readRoleRules } from './roleRule.ts'

/** A user's rules in a namespace, or cluster-wide if the namespace is empty. */
export interface HeldRules {
  readonly rules: readonly RoleRule[]
  /** API server error messages for bound roles that do not exist. */
  readonly errors: readonly string[]
  /** Set if `rules` may be incomplete. */
  readonly missing: NotKnown | null
}

/**
 * @param resource the request's resource, e.g. `roles.rbac.authorization.k8s.io`. The API server reports it
 * in not-found errors instead of the missing role's kind.
 */
export function heldRules(
  source: ObjectSource,
  user: Subject,
  namespace: string,
  resource: string,
): HeldRules {
  const rules: RoleRule[] = []
  const errors = new Set<string>()
  let missing: NotKnown | null = null
  const collect = (found: FoundObjects, scope: string): void => {
    missing ??= missingOf(found)
    if (found.state === 'unknown') return
    for (const binding of found.items) {
      if (subjectOf(binding, user, scope) === null) continue
      const role = referencedRules(source, fieldsOf(binding.roleRef), scope, resource)
      if (role.state === 'found') rules.push(...role.rules)
      else if (role.state === 'absent') errors.add(role.message)
      else missing ??= role
    }
  }
  collect(listObjects(source, clusterRoleBindings, ''), '')
  if (namespace !== '') collect(listObjects(source, roleBindings, namespace), namespace)
  return { rules, errors: [...errors], missing }
}

export type ReferencedRules =
  | { readonly state: 'found'; readonly rules: readonly RoleRule[] }
  | { readonly state: 'absent'; readonly message: string }
  | NotKnown

/** Resolves a `roleRef` to its rules. */
export function referencedRules(
  source: ObjectSource,
  reference: Fields,
  namespace: string,
  resource: string,
): ReferencedRules {
  const name = stringOf(reference.name)
  const isCluster = stringOf(reference.kind) === 'ClusterRole'
  const found = listObjects(source, isCluster ? clusterRoles : roles, isCluster ? '' : namespace)
  const role = found.state === 'known' ? found.items.find(each => identityOf(each).name === name) : undefined
  if (role !== undefined) return { state: 'found', rules: readRoleRules(role.rules) }
  const message = `${resource} ${JSON.stringify(name)} not found`
  return missingOf(found) ?? { state: 'absent', message }
}

/** Uses an access review if available, falling back to local RBAC. Returns undefined if unknown. */
export const answerOf = (
  source: ObjectSource & { readonly authorize: AuthorizationLookup },
  question: AuthorizationQuestion,
): AuthorizationAnswer | undefined => source.authorize(question) ?? decideByRbac(source, question).answer

/**
 * Lists the granted permissions that `owned` does not cover, in the API server's format. Source:
 * k8s.io/component-helpers/auth/rbac/validation.
 */
export function notHeld(held: readonly RoleRule[], given: readonly RoleRule[]): readonly string[] {
  const verbs = new Map<string, RoleRule>()
  for (const part of given.flatMap(brokenDown)) {
    if (held.some(rule => ruleCovers(rule, part))) continue
    const isPath = part.nonResourceURLs.length > 0
    const key = JSON.stringify([part.apiGroups, part.resources, part.resourceNames, part.nonResourceURLs])
    const before = verbs.get(key)
    if (isPath) verbs.set(`${key} ${part.verbs.join()}`, part)
    else verbs.set(key, before === undefined ? part : { ...before, verbs: [...before.verbs, ...part.verbs] })
  }
  return [...new Set([...verbs.values()].map(ruleInWords))].toSorted(compareNames)
}

export function brokenDown(rule: RoleRule): readonly RoleRule[] {
  const nothing = { apiGroups: [], resources: [], resourceNames: [], nonResourceURLs: [] }
  const names = rule.resourceNames.length === 0 ? [[]] : rule.resourceNames.map(name => [name])
  const ofResources = rule.apiGroups.flatMap(group =>
    rule.resources.flatMap(resource =>
      rule.verbs.flatMap(verb =>
        names.map(resourceNames => ({
          ...nothing,
          verbs: [verb],
          apiGroups: [group],
          resources: [resource],
          resourceNames,
        })),
      ),
    ),
  )
  const ofPaths = rule.nonResourceURLs.flatMap(url =>
    rule.verbs.map(verb => ({ ...nothing, verbs: [verb], nonResourceURLs: [url] })),
  )
  return [...ofResources, ...ofPaths]
}

const coversEach = (own: readonly string[], wanted: readonly string[]): boolean =>
  own.includes('*') || wanted.every(each => own.includes(each))

export function ruleCovers(own: RoleRule, part: RoleRule): boolean {
  const names = own.resourceNames
  return (
    coversEach(own.verbs, part.verbs) &&
    coversEach(own.apiGroups, part.apiGroups) &&
    (own.resources.includes('*') || part.resources.every(each => coversResource(own.resources, each))) &&
    (names.length === 0 ||
      (part.resourceNames.length > 0 && part.resourceNames.every(each => names.includes(each)))) &&
    part.nonResourceURLs.every(path => own.nonResourceURLs.some(url => coversPath(url, path)))
  )
}

function coversResource(own: readonly string[], resource: string): boolean {
  if (own.includes(resource)) return true
  const slash = resource.indexOf('/')
  return slash >= 0 && own.includes(`*${resource.slice(slash)}`)
}

const coversPath = (own: string, path: string): boolean =>
  own === path || (own.endsWith('*') && path.startsWith(own.replace(/\*+$/, '')))

function ruleInWords(rule: RoleRule): string {
  const parts = (
    [
      ['APIGroups', rule.apiGroups],
      ['Resources', rule.resources],
      ['NonResourceURLs', rule.nonResourceURLs],
      ['ResourceNames', rule.resourceNames],
      ['Verbs', rule.verbs],
    ] as const
  ).filter(([, list]) => list.length > 0)
  return `{${parts.map(([name, list]) => `${name}:${quotedList(list)}`).join(', ')}}`
}

export const quotedList = (list: readonly string[]): string =>
  `[${list.map(each => JSON.stringify(each)).join(' ')}]`
