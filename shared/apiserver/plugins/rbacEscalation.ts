import {
  fieldsOf,
  formatGroupResource,
  isEqual,
  isSet,
  type JsonObject,
  objectOf,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { type RoleRule, readRoleRules } from '#shared/rbac/roleRule.ts'
import {
  authorizeRequest,
  findUncoveredRules,
  formatQuotedList,
  resolveRoleRef,
  resolveUserRules,
  type UserRules,
} from '#shared/rbac/userRules.ts'
import { defineWritePlugin, type PluginResult, type PluginRun } from './admissionPlugin.ts'

const rbacGroup = 'rbac.authorization.k8s.io'
const fullAccessRules: readonly RoleRule[] = readRoleRules([
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
])

/**
 * Prevents users from granting permissions they do not have, unless they can `escalate` or `bind` the role.
 * The RBAC storage layer runs this check before validation. Source: kubernetes, pkg/registry/rbac.
 */
export const rbacEscalation = defineWritePlugin('RBAC', run => {
  const { operation, resource, subresource, user, oldObject, isObjectKnown } = run.request
  const isRole = resource.resource === 'roles' || resource.resource === 'clusterroles'
  const isBinding = resource.resource === 'rolebindings' || resource.resource === 'clusterrolebindings'
  if (resource.group !== rbacGroup || subresource !== '' || !(isRole || isBinding)) return run.result
  if (user.groups.includes('system:masters')) return run.result
  if (operation === 'UPDATE' && isOnlyMutatingGcFields(run.object, objectOf(oldObject))) return run.result
  if (!isObjectKnown) return run.markNeedsObject('the permissions that the role or binding grants')
  return isRole ? checkRole(run) : checkBinding(run)
})

/** Updates that change only garbage collection metadata are exempt. */
function isOnlyMutatingGcFields(object: JsonObject, oldObject: JsonObject): boolean {
  const gcFields = { ownerReferences: null, finalizers: null, managedFields: null }
  const clearGcFields = (value: JsonObject) => ({
    ...value,
    metadata: { ...objectOf(value.metadata), ...gcFields },
  })
  return isEqual(clearGcFields(object), clearGcFields(oldObject))
}

const userRulesOf = ({ cluster, request }: PluginRun): UserRules =>
  resolveUserRules(cluster, request.user, request.namespace, formatGroupResource(request.resource))

/** Returns the authorization decision for a verb on a role, or undefined if it is unknown. */
function checkAccess(
  { cluster, request }: PluginRun,
  verb: string,
  target: { readonly group: string; readonly resource: string; readonly name: string },
) {
  const scope = { subresource: '', namespace: request.namespace, fieldSelector: '', labelSelector: '' }
  const resource = { ...target, ...scope }
  return authorizeRequest(cluster, { kind: 'resource', subject: request.user, verb, resource })?.decision
}

function checkRole(run: PluginRun): PluginResult {
  const { request, object } = run
  const { resource } = request.resource
  const name = request.operation === 'CREATE' && request.verb === 'create' ? '' : request.name
  const decision = checkAccess(run, 'escalate', { group: rbacGroup, resource, name })
  if (decision === 'allow')
    return run.addStep('passed', `${request.user.username} has the "escalate" permission for this role.`)
  const userRules = userRulesOf(run)
  const denial = confirmNoEscalation(run, userRules, readRoleRules(object.rules), decision === undefined)
  if (denial !== null) return denial
  const isAggregated =
    resource === 'clusterroles' && [object, request.oldObject].some(role => isSet(role, 'aggregationRule'))
  if (isAggregated && findUncoveredRules(userRules.rules, fullAccessRules).length > 0) {
    if (userRules.failedLookup !== null) return run.markUnknown(userRules.failedLookup)
    const message = 'must have cluster-admin privileges to use the aggregationRule'
    return run.forbid(message, { field: 'aggregationRule' })
  }
  return run.addStep('passed', `${request.user.username} already has all permissions that the role grants.`)
}

function checkBinding(run: PluginRun): PluginResult {
  const { user, namespace } = run.request
  const roleRef = fieldsOf(run.object.roleRef)
  const name = stringOf(roleRef.name)
  const resource = roleRef.kind === 'ClusterRole' ? 'clusterroles' : 'roles'
  const decision = checkAccess(run, 'bind', { group: stringOf(roleRef.apiGroup), resource, name })
  if (decision === 'allow')
    return run.addStep('passed', `${user.username} has the "bind" permission for role ${name}.`, { name })
  const role = resolveRoleRef(run.cluster, roleRef, namespace, formatGroupResource(run.request.resource))
  if (role.state === 'unknown') return run.markUnknown(role, { name })
  if (role.state === 'absent') {
    const status = { code: 404, reason: 'NotFound', message: role.message }
    return run.deny(status, `Role ${name} does not exist.`, { name, field: 'roleRef' })
  }
  return (
    confirmNoEscalation(run, userRulesOf(run), role.rules, decision === undefined) ??
    run.addStep('passed', `${user.username} already has all permissions that ${name} grants.`, { name })
  )
}

/** Denies rules that exceed the user's permissions. Returns null if the user has them all. */
function confirmNoEscalation(
  run: PluginRun,
  userRules: UserRules,
  grantedRules: readonly RoleRule[],
  isAccessUnknown: boolean,
): PluginResult | null {
  const uncoveredRules = findUncoveredRules(userRules.rules, grantedRules)
  if (uncoveredRules.length === 0) return null
  if (userRules.failedLookup !== null) return run.markUnknown(userRules.failedLookup)
  if (isAccessUnknown)
    return run.addStep('unknown', 'Cannot determine whether the user may grant these permissions.')
  const { username, groups } = run.request.user
  const errorText = userRules.errors.length > 1 ? `[${userRules.errors.join(', ')}]` : userRules.errors[0]
  const errorSuffix = errorText === undefined ? '' : `; resolution errors: [${errorText}]`
  const userLabel = `user ${JSON.stringify(username)} (groups=${formatQuotedList(groups)})`
  const message = `${userLabel} is attempting to grant RBAC permissions not currently held:\n${uncoveredRules.join('\n')}${errorSuffix}`
  // For this error, the API server reads the name from the object instead of the request.
  return run.forbid(
    message,
    { field: 'rules' },
    { ...run.request, name: textAt(run.object.metadata, 'name') },
  )
}
