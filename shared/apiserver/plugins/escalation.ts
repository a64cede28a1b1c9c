import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  fieldsOf,
  isEqual,
  isSet,
  type JsonObject,
  objectOf,
  ownValue,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import type { AuthorizationQuery } from '#shared/rbac/request.ts'
import { type RoleRule, readRoleRules } from '#shared/rbac/roleRule.ts'
import {
  authorizeRequest,
  findUncoveredRules,
  quotedList,
  referencedRules,
  resolveUserRules,
  type UserRules,
} from '#shared/rbac/userRules.ts'
import type { AdmissionPlugin, PluginResult } from './admissionPlugin.ts'
import { updateField } from './json.ts'
import {
  denyForbidden,
  denyWithStatus,
  dependsOnContent,
  notApplicable,
  passed,
  unknownResult,
} from './pluginResults.ts'
import { formatGroupResource } from './statuses.ts'

const plugin = 'RBAC'
const group = 'rbac.authorization.k8s.io'
const fullAccessRules: readonly RoleRule[] = readRoleRules([
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
])

/**
 * Prevents users from granting permissions they do not have, unless they can `escalate` or `bind` the role.
 * The RBAC storage layer runs this check before validation. Source: kubernetes, pkg/registry/rbac.
 */
export const escalation: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const { operation, resource, subresource } = request
    const isWrite = operation === 'CREATE' || operation === 'UPDATE'
    const isRole = resource.resource === 'roles' || resource.resource === 'clusterroles'
    const isBinding = resource.resource === 'rolebindings' || resource.resource === 'clusterrolebindings'
    if (!isWrite || resource.group !== group || subresource !== '' || !(isRole || isBinding))
      return notApplicable(object)
    if (object === null || request.user.groups.includes('system:masters')) return notApplicable(object)
    if (operation === 'UPDATE' && isOnlyMutatingGcFields(object, objectOf(request.oldObject)))
      return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(
        plugin,
        object,
        'The result depends on the permissions that the role or binding grants',
      )
    return isRole ? checkRole(request, object, cluster) : checkBinding(request, object, cluster)
  },
}

/** Updates that change only garbage collection metadata are exempt. */
function isOnlyMutatingGcFields(object: JsonObject, old: JsonObject): boolean {
  const omitGcFields = (value: JsonObject): JsonObject =>
    updateField(value, 'metadata', metadata => {
      const entries = Object.entries(metadata).filter(
        ([name]) => !['ownerReferences', 'finalizers', 'managedFields'].includes(name),
      )
      return Object.fromEntries(entries)
    })
  return isEqual(omitGcFields(object), omitGcFields(old))
}

function checkRole(request: TraceRequest, object: JsonObject, cluster: ClusterState): PluginResult {
  const query = createAuthorizationQuery(request, 'escalate', {
    group,
    resource: request.resource.resource,
    name: request.operation === 'CREATE' && request.verb === 'create' ? '' : request.name,
  })
  const authorization = authorizeRequest(cluster, query)
  if (authorization?.decision === 'allow')
    return passed(plugin, object, `${query.subject.username} has the "escalate" permission for this role.`)
  const userRules = resolveUserRules(
    cluster,
    request.user,
    request.namespace,
    formatGroupResource(request.resource),
  )
  const denial = confirmNoEscalation(
    request,
    object,
    userRules,
    readRoleRules(ownValue(object, 'rules')),
    authorization === undefined,
  )
  if (denial !== null) return denial
  const isAggregated = [object, objectOf(request.oldObject)].some(value => isSet(value, 'aggregationRule'))
  if (
    request.resource.resource === 'clusterroles' &&
    isAggregated &&
    findUncoveredRules(userRules.rules, fullAccessRules).length > 0
  ) {
    if (userRules.missing !== null) return unknownResult(plugin, object, userRules.missing)
    const message = 'must have cluster-admin privileges to use the aggregationRule'
    return denyForbidden(plugin, request, object, message, { field: 'aggregationRule' })
  }
  return passed(plugin, object, `${request.user.username} already has all permissions that the role grants.`)
}

function checkBinding(request: TraceRequest, object: JsonObject, cluster: ClusterState): PluginResult {
  const reference = fieldsOf(ownValue(object, 'roleRef'))
  const isClusterRole = stringOf(reference.kind) === 'ClusterRole'
  const query = createAuthorizationQuery(request, 'bind', {
    group: stringOf(reference.apiGroup),
    resource: isClusterRole ? 'clusterroles' : 'roles',
    name: stringOf(reference.name),
  })
  const authorization = authorizeRequest(cluster, query)
  const name = stringOf(reference.name)
  if (authorization?.decision === 'allow')
    return passed(plugin, object, `${request.user.username} has the "bind" permission for role ${name}.`, {
      name,
    })
  const role = referencedRules(cluster, reference, request.namespace, formatGroupResource(request.resource))
  if (role.state === 'unknown') return unknownResult(plugin, object, role, { name })
  if (role.state === 'absent') {
    const denied = { code: 404, reason: 'NotFound', message: role.message }
    return denyWithStatus(plugin, object, denied, `Role ${name} does not exist.`, { name, field: 'roleRef' })
  }
  const userRules = resolveUserRules(
    cluster,
    request.user,
    request.namespace,
    formatGroupResource(request.resource),
  )
  return (
    confirmNoEscalation(request, object, userRules, role.rules, authorization === undefined) ??
    passed(plugin, object, `${request.user.username} already has all permissions that ${name} grants.`, {
      name,
    })
  )
}

function createAuthorizationQuery(
  request: TraceRequest,
  verb: string,
  target: { readonly group: string; readonly resource: string; readonly name: string },
): AuthorizationQuery {
  const rest = { subresource: '', namespace: request.namespace, fieldSelector: '', labelSelector: '' }
  return { kind: 'resource', subject: request.user, verb, resource: { ...target, ...rest } }
}

/** Denies rules that exceed the user's permissions. Returns null if the user has them all. */
function confirmNoEscalation(
  request: TraceRequest,
  object: JsonObject,
  userRules: UserRules,
  grantedRules: readonly RoleRule[],
  isUncertain: boolean,
): PluginResult | null {
  const missingRules = findUncoveredRules(userRules.rules, grantedRules)
  if (missingRules.length === 0) return null
  if (userRules.missing !== null) return unknownResult(plugin, object, userRules.missing)
  if (isUncertain)
    return unknownResult(plugin, object, {
      state: 'unknown',
      reason: 'Cannot determine whether the user may grant these permissions.',
    })
  const { username, groups } = request.user
  const errors = userRules.errors.length > 1 ? `[${userRules.errors.join(', ')}]` : userRules.errors[0]
  const errorSuffix = errors === undefined ? '' : `; resolution errors: [${errors}]`
  const userLabel = `user ${JSON.stringify(username)} (groups=${quotedList(groups)})`
  const message = `${userLabel} is attempting to grant RBAC permissions not currently held:\n${missingRules.join('\n')}${errorSuffix}`
  // For this error, the API server reads the name from the object instead of the request.
  const namedRequest = { ...request, name: textAt(objectOf(ownValue(object, 'metadata')), 'name') }
  return denyForbidden(plugin, namedRequest, object, message, { field: 'rules' })
}
