/** Expands a subject's RBAC rules into individual permissions that can be listed and compared. */

import type { KubeObject } from '#shared/kube/index.ts'
import { type AccessModel, allows, type Binding, type Grant, mastersGroup, toGrant } from './model.ts'
import type { Subject } from './request.ts'
import type { RoleRule } from './roleRule.ts'
import type { AccessRequest, RbacSubject } from './subjects.ts'
import { breakDownRule } from './userRules.ts'

/**
 * A rule and the namespace where it applies (empty for cluster-wide). `grant` identifies the binding and role
 * that the rule comes from, or is null if they are unknown.
 */
export interface ScopedRule {
  readonly namespace: string
  readonly rule: RoleRule
  readonly grant: Grant | null
}

/** One verb on one resource or URL. `*` is a wildcard. `resource` includes the subresource. */
export interface Permission extends Omit<AccessRequest, 'subresource'> {
  readonly grants: readonly Grant[]
}

const wildcardRule: RoleRule = {
  verbs: ['*'],
  apiGroups: ['*'],
  resources: ['*'],
  resourceNames: [],
  nonResourceURLs: ['*'],
}

export function toScopedRules(bindings: readonly Binding[]): readonly ScopedRule[] {
  return bindings.flatMap(binding =>
    (binding.rules ?? []).map(boundRule => ({
      namespace: binding.ref.namespace,
      rule: boundRule.rule,
      grant: toGrant(binding, boundRule),
    })),
  )
}

export function getSubjectRules(model: AccessModel, identity: Subject): readonly ScopedRule[] {
  const superuserRules = identity.groups.includes(mastersGroup.name)
    ? [{ namespace: '', rule: wildcardRule, grant: null }]
    : []
  return [...superuserRules, ...toScopedRules(model.bindingsOf(identity))]
}

export function expandPermissions(rules: readonly ScopedRule[]): readonly Permission[] {
  const byKey = new Map<string, Permission & { readonly grants: Grant[] }>()
  for (const { namespace, rule, grant } of rules) {
    for (const singleRule of breakDownRule(rule)) {
      const [path = ''] = singleRule.nonResourceURLs
      // Non-resource URLs can be granted only by a ClusterRoleBinding.
      if (path !== '' && namespace !== '') continue
      const permission = {
        namespace,
        path,
        group: singleRule.apiGroups[0] ?? '',
        resource: singleRule.resources[0] ?? '',
        name: singleRule.resourceNames[0] ?? '',
        verb: singleRule.verbs[0] ?? '',
      }
      const key = Object.values(permission).join('\n')
      const entry = byKey.get(key) ?? { ...permission, grants: [] }
      byKey.set(key, entry)
      if (grant !== null) entry.grants.push(grant)
    }
  }
  return [...byKey.keys()].sort().flatMap(key => byKey.get(key) ?? [])
}

/** The maximum number of permissions to list or compare per subject. */
export const maxPermissions = 250_000

export function permissionCount({
  verbs,
  apiGroups,
  resources,
  resourceNames,
  nonResourceURLs,
}: RoleRule): number {
  return (
    verbs.length *
    (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)
  )
}

export interface NearMissGrant extends Grant {
  /** The one part of the request that the grant does not allow. */
  readonly differs: 'verb' | 'namespace' | 'name' | 'subresource' | 'group'
}

/** The grants of a user that would allow a forbidden request if one part of it were different. */
export function findNearestGrants(
  model: AccessModel,
  identity: Subject,
  request: AccessRequest,
): readonly NearMissGrant[] {
  return model.bindingsOf(identity).flatMap(binding => {
    const inScope = binding.ref.namespace === '' || binding.ref.namespace === request.namespace
    return (binding.rules ?? []).flatMap((boundRule): NearMissGrant | [] => {
      const { verbs, resourceNames, apiGroups } = boundRule.rule
      const variants: readonly (readonly [NearMissGrant['differs'], Partial<AccessRequest>])[] = inScope
        ? [
            ['verb', { verb: verbs[0] ?? '' }],
            ['name', { name: resourceNames[0] ?? '' }],
            ['subresource', { subresource: '' }],
            ['group', { group: apiGroups[0] ?? '' }],
          ]
        : [['namespace', {}]]
      const match = variants.find(([, change]) => allows(boundRule, { ...request, ...change }))
      return match === undefined || (inScope && allows(boundRule, request))
        ? []
        : { ...toGrant(binding, boundRule), differs: match[0] }
    })
  })
}

/** Returns the least-privilege role and binding that allow one request. */
export function createMinimalRbac(subject: RbacSubject, request: AccessRequest): readonly KubeObject[] {
  const { verb, group, resource, subresource, namespace, name, path } = request
  const kind = namespace === '' || path !== '' ? 'ClusterRole' : 'Role'
  const rawName = [subject.name, verb, path || resource, subresource].join('-').toLowerCase()
  const metadata = {
    name: rawName
      .split(/[^a-z0-9]+/)
      .filter(Boolean)
      .join('-')
      .slice(0, 253),
    ...(kind === 'Role' ? { namespace } : {}),
  }
  // RBAC cannot limit the creation of an object by name.
  const resourceNames =
    name === '' || (verb === 'create' && subresource === '') ? {} : { resourceNames: [name] }
  const rule =
    path === ''
      ? {
          apiGroups: [group],
          resources: [subresource === '' ? resource : `${resource}/${subresource}`],
          ...resourceNames,
        }
      : { nonResourceURLs: [path] }
  const apiGroup = 'rbac.authorization.k8s.io'
  const apiVersion = `${apiGroup}/v1`
  return [
    { apiVersion, kind, metadata, rules: [{ ...rule, verbs: [verb] }] },
    {
      apiVersion,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup, kind, name: metadata.name },
      subjects: [
        subject.kind === 'ServiceAccount'
          ? { ...subject }
          : { apiGroup, kind: subject.kind, name: subject.name },
      ],
    },
  ]
}
