import type { AppErrorBody } from '#shared/errors/index.ts'
import {
  checkIncomplete,
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  identityOf,
  isMapping,
  type KubeObject,
  type ListLookup,
  listObjects,
  listOf,
  type ObjectSource,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import type { AuthorizationLookup, AuthorizationQuery, AuthorizationResult, Subject } from './request.ts'
import type { RoleRule } from './roleRule.ts'

const rbacKind = (kind: string): GroupVersionKind => ({
  group: 'rbac.authorization.k8s.io',
  version: 'v1',
  kind,
})
export const clusterRoleBindingKind = rbacKind('ClusterRoleBinding')
export const roleBindingKind = rbacKind('RoleBinding')
export const clusterRoleKind = rbacKind('ClusterRole')
export const roleKind = rbacKind('Role')

export interface RbacDecision {
  /** Undefined if a role or binding that might allow the request is unavailable. */
  readonly result: AuthorizationResult | undefined
  /** The binding that allows the request. */
  readonly decidedBy?: { readonly kind: string; readonly name: string; readonly field: string }
  /** Errors from reading roles or bindings. */
  readonly gaps: readonly AppErrorBody[]
  /** Explains an undefined `result`; otherwise empty. */
  readonly unknownReason: string
}

/** Creates an authorizer that evaluates the cluster's roles and bindings locally. */
export function authorizerFromRbac(source: ObjectSource): AuthorizationLookup {
  return request => decideByRbac(source, request).result
}

/**
 * Checks ClusterRoleBindings, then the namespace's RoleBindings, stopping at the first rule that allows. RBAC
 * never denies, so no match means no opinion. Bindings are checked in name order because the API server's
 * order is unknown. Source: kubernetes, plugin/pkg/auth/authorizer/rbac.
 */
export function decideByRbac(source: ObjectSource, request: AuthorizationQuery): RbacDecision {
  if (request.subject.groups.includes('system:masters')) {
    return {
      result: { decision: 'allow', reason: '' },
      decidedBy: { kind: 'Group', name: 'system:masters', field: '' },
      gaps: [],
      unknownReason: '',
    }
  }
  const search = new RuleSearch(source, request)
  search.tryBindings(clusterRoleBindingKind, '')
  const namespace = request.kind === 'resource' ? request.resource.namespace : ''
  if (namespace !== '') search.tryBindings(roleBindingKind, namespace)
  return search.decision()
}

/** Searches for a rule that allows a request, collecting any errors. */
class RuleSearch {
  readonly #source: ObjectSource
  readonly #request: AuthorizationQuery
  readonly #gaps: AppErrorBody[] = []
  readonly #roleRefErrors = new Set<string>()
  #unknownReason = ''
  #allowDecision: RbacDecision | null = null

  constructor(source: ObjectSource, request: AuthorizationQuery) {
    this.#source = source
    this.#request = request
  }

  tryBindings(kind: GroupVersionKind, namespace: string): void {
    if (this.#allowDecision !== null) return
    const bindings = this.#getItems(listObjects(this.#source, kind, namespace))
    for (const binding of bindings) {
      const subject = findMatchingSubject(binding, this.#request.subject, namespace)
      if (subject !== null && this.#allows(binding, namespace)) {
        this.#allowDecision = createAllowDecision(binding, subject, namespace, this.#gaps)
        return
      }
    }
  }

  decision(): RbacDecision {
    if (this.#allowDecision !== null) return this.#allowDecision
    const errors = [...this.#roleRefErrors]
    const reason =
      errors.length === 0 ? '' : `RBAC: ${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}`
    return {
      result: this.#unknownReason === '' ? { decision: 'noOpinion', reason } : undefined,
      gaps: this.#gaps,
      unknownReason: this.#unknownReason,
    }
  }

  #getItems(lookup: ListLookup): readonly KubeObject[] {
    const incomplete = checkIncomplete(lookup)
    if (incomplete !== null) {
      const { reason, error } = incomplete
      this.#unknownReason ||= reason
      if (error !== undefined && !this.#gaps.includes(error)) this.#gaps.push(error)
    }
    return lookup.state === 'known' ? lookup.items : []
  }

  #allows(binding: KubeObject, namespace: string): boolean {
    const roleRef = fieldsOf(binding.roleRef)
    const name = stringOf(roleRef.name)
    const kind = stringOf(roleRef.kind)
    if (kind !== 'ClusterRole' && (kind !== 'Role' || namespace === '')) {
      this.#roleRefErrors.add(
        kind === 'Role'
          ? 'must provide namespace when getting role'
          : `unsupported role reference kind: ${JSON.stringify(kind)}`,
      )
      return false
    }
    const lookup = listRoles(this.#source, kind, namespace)
    const role = this.#getItems(lookup).find(candidate => identityOf(candidate).name === name)
    if (role === undefined && lookup.state === 'known' && lookup.error === undefined)
      this.#roleRefErrors.add(
        `${kind.toLowerCase()}.rbac.authorization.k8s.io ${JSON.stringify(name)} not found`,
      )
    return role !== undefined && rulesAllow(role, this.#request)
  }
}

function createAllowDecision(
  binding: KubeObject,
  subject: { readonly index: number; readonly text: string },
  namespace: string,
  gaps: readonly AppErrorBody[],
): RbacDecision {
  const { name } = identityOf(binding)
  const roleRef = fieldsOf(binding.roleRef)
  const kind = namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding'
  const displayName = namespace === '' ? name : `${name}/${namespace}`
  const role = `${stringOf(roleRef.kind)} ${JSON.stringify(stringOf(roleRef.name))}`
  return {
    result: {
      decision: 'allow',
      reason: `RBAC: allowed by ${kind} ${JSON.stringify(displayName)} of ${role} to ${subject.text}`,
    },
    decidedBy: {
      kind,
      name: namespace === '' ? name : `${namespace}/${name}`,
      field: `subjects[${subject.index}]`,
    },
    gaps,
    unknownReason: '',
  }
}

/** Returns the binding's first subject that matches the user, or null. */
export function findMatchingSubject(
  binding: KubeObject,
  user: Subject,
  namespace: string,
): { readonly index: number; readonly text: string } | null {
  const subjects = listOf(binding.subjects).map(fieldsOf)
  const index = subjects.findIndex(subject => matchesUser(subject, user, namespace))
  const match = subjects[index]
  return match === undefined ? null : { index, text: describeSubject(match, namespace) }
}

// The API server formats a ServiceAccount as `name/namespace`.
function describeSubject(subject: Fields, namespace: string): string {
  const kind = stringOf(subject.kind)
  const name = stringOf(subject.name)
  const displayName = kind === 'ServiceAccount' ? `${name}/${stringOf(subject.namespace) || namespace}` : name
  return `${kind} ${JSON.stringify(displayName)}`
}

function matchesUser(subject: Fields, user: Subject, namespace: string): boolean {
  const name = stringOf(subject.name)
  switch (stringOf(subject.kind)) {
    case 'User':
      return user.username === name
    case 'Group':
      return user.groups.includes(name)
    case 'ServiceAccount': {
      const accountNamespace = stringOf(subject.namespace) || namespace
      return accountNamespace !== '' && user.username === `system:serviceaccount:${accountNamespace}:${name}`
    }
    default:
      return false
  }
}

/** The authorizer ignores `aggregationRule`; a controller expands it into `rules`. */
function rulesAllow(role: KubeObject, request: AuthorizationQuery): boolean {
  return listOf(role.rules).some(rule => isMapping(rule) && ruleAllows(rule, request))
}

/** Lists the roles that a `roleRef` of this kind can refer to. */
export const listRoles = (source: ObjectSource, kind: unknown, namespace: string): ListLookup =>
  kind === 'ClusterRole' ? listObjects(source, clusterRoleKind, '') : listObjects(source, roleKind, namespace)

/** Source: pkg/apis/rbac/v1/evaluation_helpers.go. */
export function ruleAllows(rule: Fields | RoleRule, request: AuthorizationQuery): boolean {
  const verbs = stringsOf(rule.verbs)
  if (!verbs.includes('*') && !verbs.includes(request.verb)) return false
  if (request.kind === 'path')
    return stringsOf(rule.nonResourceURLs).some(url => pathMatches(url, request.path))
  const { group, resource, subresource, name } = request.resource
  const groups = stringsOf(rule.apiGroups)
  if (!groups.includes('*') && !groups.includes(group)) return false
  const resourcePath = subresource === '' ? resource : `${resource}/${subresource}`
  const matchesResource = stringsOf(rule.resources).some(
    candidate =>
      candidate === '*' ||
      candidate === resourcePath ||
      (subresource !== '' && candidate === `*/${subresource}`),
  )
  if (!matchesResource) return false
  const names = stringsOf(rule.resourceNames)
  return names.length === 0 || names.includes(name)
}

export function pathMatches(pattern: string, path: string): boolean {
  return pattern === path || (pattern.endsWith('*') && path.startsWith(pattern.replace(/\*+$/, '')))
}
