import { getOrCreate } from '#shared/async/index.ts'
import {
  at,
  isEqual,
  isMapping,
  type KubeObject,
  type LabelSelector,
  listAt,
  type ManifestRef,
  matchesLabels,
  textAt,
  toLabelSelector,
} from '#shared/kube/index.ts'
import { ruleAllows } from './authorize.ts'
import type { Subject } from './request.ts'
import { type RoleRule, readRoleRules } from './roleRule.ts'
import {
  type AccessRequest,
  groupSubject,
  type RbacSubject,
  subjectKey,
  subjectKeysOf,
  toAuthorizationQuery,
  userSubject,
} from './subjects.ts'

export interface BoundRule {
  readonly rule: RoleRule
  /** The ClusterRole that contributes the rule to an aggregated role. Empty otherwise. */
  readonly aggregatedFrom: string
}

export interface Binding {
  readonly ref: ManifestRef
  readonly role: ManifestRef
  /** Null if the role was not found. */
  readonly rules: readonly BoundRule[] | null
  readonly subjects: readonly RbacSubject[]
  /** True for a binding that Kubernetes creates. */
  readonly isDefault: boolean
}

/** A rule, with the binding and role that grant it. */
export interface Grant extends BoundRule {
  readonly binding: ManifestRef
  readonly role: ManifestRef
  readonly isDefault: boolean
}

export interface SubjectGrants extends RbacSubject {
  /** Empty for the group `system:masters`, which needs no binding. */
  readonly grants: readonly Grant[]
}

export const mastersGroup = groupSubject('system:masters')
const apiVersion = 'rbac.authorization.k8s.io/v1'
const defaultRolePattern = /^(cluster-admin|admin|edit|view|system:.*)$/
const placeholderUser: Subject = { username: '', groups: [] }

const refOf = ({ kind, metadata }: KubeObject): ManifestRef => ({
  apiVersion,
  kind,
  namespace: kind.startsWith('Cluster') ? '' : (metadata.namespace ?? ''),
  name: metadata.name,
})
const refKey = ({ kind, namespace, name }: ManifestRef): string => `${kind}/${namespace}/${name}`

export function allows({ rule }: BoundRule, request: AccessRequest): boolean {
  // Checking the verb first is much faster.
  const hasVerb = rule.verbs.includes(request.verb) || rule.verbs.includes('*')
  return hasVerb && ruleAllows(rule, toAuthorizationQuery(placeholderUser, request))
}

const bindingApplies = ({ ref }: Binding, { namespace, path }: AccessRequest): boolean =>
  ref.kind === 'ClusterRoleBinding' || (path === '' && ref.namespace === namespace)

/** A cluster's roles and bindings, indexed for access queries. */
export class AccessModel {
  readonly bindings: readonly Binding[]
  /** Objects with a malformed field. Results may omit the access they grant. */
  readonly malformed: { readonly ref: ManifestRef; readonly field: string }[] = []
  /**
   * Default ClusterRoles, such as `view`, that bindings reference but the input does not contain. A real
   * cluster always has them.
   */
  readonly absentDefaultRoles = new Set<string>()
  readonly #roles: ReadonlyMap<string, KubeObject>
  readonly #rulesCache = new Map<KubeObject, readonly BoundRule[]>()
  /** Bindings keyed by both `subject` and `subject\nnamespace`. */
  readonly #bySubject = new Map<string, Binding[]>()
  readonly #reaggregate: boolean

  /**
   * @param objects Roles, ClusterRoles and their bindings
   * @param reaggregate ignore the stored rules of aggregated roles, to predict the effect of a change
   */
  constructor(objects: readonly KubeObject[], reaggregate = false) {
    this.#reaggregate = reaggregate
    const roles = objects.filter(({ kind }) => kind.endsWith('Role'))
    this.#roles = new Map(roles.map(role => [refKey(refOf(role)), role]))
    for (const role of roles) this.#recordMalformedRules(role)
    this.bindings = objects
      .filter(({ kind }) => kind.endsWith('RoleBinding'))
      .map(item => this.#readBinding(item))
    for (const binding of this.bindings)
      for (const key of binding.subjects
        .map(subjectKey)
        .flatMap(item => [item, `${item}\n${binding.ref.namespace}`]))
        getOrCreate(this.#bySubject, key, () => []).push(binding)
  }

  /** The subjects that may make a request. With `inAnyNamespace`, the RoleBindings of every namespace count. */
  whoCan(request: AccessRequest, inAnyNamespace = false): readonly SubjectGrants[] {
    const bySubject = new Map([[subjectKey(mastersGroup), { ...mastersGroup, grants: [] as Grant[] }]])
    const matchCache = new Map<readonly BoundRule[], BoundRule | undefined>()
    for (const binding of this.bindings) {
      const { rules } = binding
      if (rules === null || !(bindingApplies(binding, request) || (inAnyNamespace && request.path === '')))
        continue
      if (!matchCache.has(rules))
        matchCache.set(
          rules,
          rules.find(rule => allows(rule, request)),
        )
      const rule = matchCache.get(rules)
      if (rule === undefined) continue
      for (const subject of binding.subjects) {
        const entry = getOrCreate(bySubject, subjectKey(subject), () => ({ ...subject, grants: [] }))
        entry.grants.push(toGrant(binding, rule))
      }
    }
    return [...bySubject.keys()].sort().flatMap(key => bySubject.get(key) ?? [])
  }

  /**
   * The bindings that name the user or one of the groups.
   * @param namespace limits the RoleBindings to one namespace, or to none if it is empty
   */
  bindingsOf(identity: Subject, namespace?: string): readonly Binding[] {
    const suffixes = namespace === undefined ? [''] : namespace === '' ? ['\n'] : ['\n', `\n${namespace}`]
    const result = new Set<Binding>()
    for (const key of subjectKeysOf(identity))
      for (const suffix of suffixes)
        for (const binding of this.#bySubject.get(key + suffix) ?? []) result.add(binding)
    return [...result]
  }

  can(identity: Subject, request: AccessRequest): boolean {
    return (
      identity.groups.includes(mastersGroup.name) ||
      findGrant(this.bindingsOf(identity, request.namespace), request) !== null
    )
  }

  /** The names of the ClusterRoles that allow a request, whether or not they are bound. */
  clusterRolesAllowing(request: AccessRequest): readonly string[] {
    return [...this.#roles.values()]
      .filter(
        role => role.kind === 'ClusterRole' && this.#resolveRules(role).some(rule => allows(rule, request)),
      )
      .map(({ metadata }) => metadata.name)
  }

  /** Every subject that a binding names. */
  subjects(): readonly RbacSubject[] {
    return [
      ...new Map(
        this.bindings.flatMap(({ subjects }) => subjects.map(item => [subjectKey(item), item] as const)),
      ).values(),
    ]
  }

  #readBinding(binding: KubeObject): Binding {
    const ref = refOf(binding)
    const kind = textAt(binding, 'roleRef', 'kind')
    const role = {
      apiVersion,
      kind,
      namespace: kind === 'Role' ? ref.namespace : '',
      name: textAt(binding, 'roleRef', 'name'),
    }
    if (role.name === '' || (kind !== 'ClusterRole' && role.namespace === ''))
      this.malformed.push({ ref, field: 'roleRef' })
    if (!Array.isArray(binding.subjects ?? [])) this.malformed.push({ ref, field: 'subjects' })
    const subjects = listAt(binding, 'subjects').flatMap((entry, index) => {
      const subject = readSubject(entry, ref.namespace)
      if (subject === null) this.malformed.push({ ref, field: `subjects[${index}]` })
      return subject === null ? [] : [[subjectKey(subject), subject] as const]
    })
    const roleObject = this.#roles.get(refKey(role))
    const isDefaultRole = kind === 'ClusterRole' && defaultRolePattern.test(role.name)
    if (roleObject === undefined && isDefaultRole && !this.#roles.has('ClusterRole//cluster-admin'))
      this.absentDefaultRoles.add(role.name)
    // Without a namespace, a RoleBinding would count as cluster-wide.
    const isNamespaceMissing = ref.kind === 'RoleBinding' && ref.namespace === ''
    if (isNamespaceMissing) this.malformed.push({ ref, field: 'metadata.namespace' })
    return {
      ref,
      role,
      rules: roleObject === undefined ? null : this.#resolveRules(roleObject),
      subjects: isNamespaceMissing ? [] : [...new Map(subjects).values()],
      isDefault: binding.metadata.labels?.['kubernetes.io/bootstrapping'] === 'rbac-defaults',
    }
  }

  #recordMalformedRules(role: KubeObject): void {
    const markMalformed = (field: string): number => this.malformed.push({ ref: refOf(role), field })
    if (!Array.isArray(role.rules ?? [])) markMalformed('rules')
    for (const [index, rule] of listAt(role, 'rules').entries())
      if (!isValidRule(rule)) markMalformed(`rules[${index}]`)
    const selectors = listAt(role, 'aggregationRule', 'clusterRoleSelectors')
    if (role.aggregationRule && (selectors.length === 0 || selectors.map(readSelector).includes(null)))
      markMalformed('aggregationRule')
  }

  /**
   * Returns a role's rules. An aggregated ClusterRole from a manifest has no rules yet, so they are collected
   * as the aggregation controller would.
   */
  #resolveRules(role: KubeObject): readonly BoundRule[] {
    return getOrCreate(this.#rulesCache, role, () => {
      const stored = getValidRules(role)
      const collected = this.#findAggregatedRoles(role, new Set([role])).flatMap(source =>
        getValidRules(source).map(rule => ({ rule, aggregatedFrom: source.metadata.name })),
      )
      const useCollected = collected.length > 0 && (this.#reaggregate || stored.length === 0)
      return useCollected
        ? collected
        : stored.map(rule => collected.find(item => isEqual(item.rule, rule)) ?? { rule, aggregatedFrom: '' })
    })
  }

  /** Returns the ClusterRoles that contribute rules to an aggregated role, following nested aggregation. */
  #findAggregatedRoles(role: KubeObject, seen: Set<KubeObject>): readonly KubeObject[] {
    const selectors = listAt(role, 'aggregationRule', 'clusterRoleSelectors').map(readSelector)
    if (selectors.length === 0) return []
    return [...this.#roles.values()].flatMap(other => {
      const isSelected = selectors.some(
        selector => selector !== null && matchesLabels(selector, other.metadata.labels),
      )
      if (other.kind !== 'ClusterRole' || seen.has(other) || !isSelected) return []
      seen.add(other)
      return isMapping(at(other, 'aggregationRule')) ? this.#findAggregatedRoles(other, seen) : other
    })
  }
}

const isStringArray = (value: unknown): boolean =>
  Array.isArray(value) && value.every(item => typeof item === 'string')

function isValidRule(rule: unknown): boolean {
  const fields = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs']
  const hasItems = (field: string): boolean => listAt(rule, field).length > 0
  return (
    fields.every(field => isStringArray(at(rule, field) ?? [])) &&
    hasItems('verbs') &&
    (hasItems('nonResourceURLs') || (hasItems('apiGroups') && hasItems('resources')))
  )
}

/** A malformed rule grants nothing. For example, unreadable `resourceNames` must not mean all names. */
const getValidRules = (role: KubeObject): readonly RoleRule[] =>
  readRoleRules(listAt(role, 'rules').filter(isValidRule))

/** Null if the selector is malformed. */
function readSelector(value: unknown): LabelSelector | null {
  if (!isMapping(value)) return null
  const [labels, expressions] = [value.matchLabels ?? {}, value.matchExpressions ?? []]
  const isWellFormed =
    isMapping(labels) &&
    isStringArray(Object.values(labels)) &&
    Array.isArray(expressions) &&
    expressions.every(item => isMapping(item) && isStringArray(item.values ?? []))
  const parsed = isWellFormed ? toLabelSelector(value) : null
  return parsed?.ok ? parsed.selector : null
}

function readSubject(entry: unknown, bindingNamespace: string): RbacSubject | null {
  const [kind, name] = [textAt(entry, 'kind'), textAt(entry, 'name')]
  const namespace = textAt(entry, 'namespace') || bindingNamespace
  if (name === '') return null
  if (kind === 'ServiceAccount') return namespace === '' ? null : { kind, name, namespace }
  return kind === 'User' ? userSubject(name) : kind === 'Group' ? groupSubject(name) : null
}

export function toGrant({ ref, role, isDefault }: Binding, rule: BoundRule): Grant {
  return { binding: ref, role, isDefault, ...rule }
}

export function findGrant(bindings: readonly Binding[], request: AccessRequest): Grant | null {
  for (const binding of bindings) {
    const rule = bindingApplies(binding, request)
      ? binding.rules?.find(item => allows(item, request))
      : undefined
    if (rule !== undefined) return toGrant(binding, rule)
  }
  return null
}
