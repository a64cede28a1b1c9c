import type {
  Certainty,
  ClusterState,
  TraceRequest,
  TraceStatus,
  TraceStep,
} from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { decideByRbac, type RbacDecision } from '#shared/rbac/authorize.ts'
import type { AuthorizationQuery, AuthorizationResult } from '#shared/rbac/request.ts'
import type { PluginResult } from './admissionPlugin.ts'
import { forbidden } from './statuses.ts'

/**
 * The first minor version that also requires `create` for streams opened with GET. Upstream: the
 * AuthorizePodWebsocketUpgradeCreatePermission feature gate, enabled by default from this version.
 */
const streamsRequireCreateSince = 35
const streamSubresources = new Set(['attach', 'exec', 'portforward'])

function isStream({ operation, resource, subresource }: TraceRequest): boolean {
  return (
    operation === 'CONNECT' &&
    resource.group === '' &&
    resource.resource === 'pods' &&
    streamSubresources.has(subresource)
  )
}

/**
 * Clients open exec, attach and port-forward streams with GET (verb `get`) or POST (verb `create`). Describes
 * which one the trace assumes, and whether the user has the other permission.
 */
function describeStreamAssumption(request: TraceRequest, cluster: ClusterState): string {
  const otherVerb = request.verb === 'get' ? 'create' : 'get'
  const { result } = checkAccess(toQuery(request, otherVerb, request.name), cluster)
  const permissionNote =
    result === undefined
      ? `Cannot determine whether the user has the "${otherVerb}" permission.`
      : `The user ${result.decision === 'allow' ? 'has' : 'does not have'} the "${otherVerb}" permission.`
  if (otherVerb === 'get')
    return `The trace assumes that the client connects with HTTP POST, like kubectl before 1.31. Clients that connect with HTTP GET need the "get" permission. ${permissionNote}`
  const requiredPermissions =
    cluster.minor >= streamsRequireCreateSince
      ? 'both the "get" and "create" permissions (Kubernetes 1.35 and later)'
      : 'the "get" permission'
  return `The trace assumes that the client connects with HTTP GET, like kubectl 1.31 and later. HTTP GET requires ${requiredPermissions}. HTTP POST, which kubectl uses when GET fails, requires only the "create" permission. ${permissionNote}`
}

/** Returns the authorization checks that the API server runs for a request, in order. */
export function getAuthorizationChecks(
  request: TraceRequest,
  minor: number = streamsRequireCreateSince,
): readonly AuthorizationQuery[] {
  const checks = [toQuery(request, request.verb, nameInUrl(request))]
  const isCreateOnUpdate = request.operation === 'CREATE' && request.verb !== 'create'
  const isGetStream = isStream(request) && request.verb === 'get' && minor >= streamsRequireCreateSince
  return isCreateOnUpdate || isGetStream ? [...checks, toQuery(request, 'create', request.name)] : checks
}

// A POST has no name in its URL, except for subresources such as pods/x/eviction.
function nameInUrl(request: TraceRequest): string {
  const isPost = request.verb === 'create' && request.subresource === ''
  return isPost || request.verb === 'deletecollection' ? '' : request.name
}

function toQuery(request: TraceRequest, verb: string, name: string): AuthorizationQuery {
  const { group, resource } = request.resource
  // Creating a Namespace is cluster-scoped. Other Namespace requests use its name as the namespace.
  const isNewNamespace = group === '' && resource === 'namespaces' && name === ''
  return {
    kind: 'resource',
    subject: request.user,
    verb,
    resource: {
      group,
      resource,
      subresource: request.subresource,
      namespace: isNewNamespace ? '' : request.namespace,
      name,
      fieldSelector: '',
      labelSelector: '',
    },
  }
}

/**
 * Authorizes a request using an access review if available, or else local RBAC evaluation. An apply or PUT
 * that creates an object also requires `create`.
 */
export function authorize(request: TraceRequest, cluster: ClusterState): PluginResult {
  const steps: TraceStep[] = []
  const gaps: AppErrorBody[] = []
  const assumptions = new Set<string>()
  if (isStream(request)) assumptions.add(describeStreamAssumption(request, cluster))
  for (const query of getAuthorizationChecks(request, cluster.minor)) {
    const decision = checkAccess(query, cluster)
    const step = toStep(query, decision)
    steps.push(step)
    for (const gap of decision.gaps) if (step.outcome === 'unknown') gaps.push(gap)
    if (decision.isPredicted && step.outcome !== 'unknown')
      assumptions.add('Authorization is predicted from RBAC only. Other authorizers may decide differently.')
    if (step.status !== undefined)
      return { steps, object: request.object, denied: step.status, assumptions: [...assumptions], gaps }
  }
  return { steps, object: request.object, assumptions: [...assumptions], gaps }
}

/** Returns the deciding step from `authorize`. */
export function getAuthorizationStep(request: TraceRequest, cluster: ClusterState): TraceStep {
  const { steps } = authorize(request, cluster)
  const decidingStep = steps.find(step => step.outcome !== 'passed') ?? steps[0]
  if (decidingStep === undefined) throw new Error('A request needs at least one authorization check.')
  return decidingStep
}

interface AccessDecision {
  readonly result: AuthorizationResult | undefined
  readonly isPredicted: boolean
  readonly decidedBy?: RbacDecision['decidedBy']
  readonly gaps: readonly AppErrorBody[]
  readonly unknownReason: string
}

function checkAccess(query: AuthorizationQuery, cluster: ClusterState): AccessDecision {
  const review = cluster.authorize(query)
  if (review !== undefined) return { result: review, isPredicted: false, gaps: [], unknownReason: '' }
  const rbacDecision = decideByRbac(cluster, query)
  const { username, groups } = query.subject
  if (username === '') {
    const reason = 'The API server did not identify the user, and the access review returned no result.'
    return { result: undefined, isPredicted: true, gaps: [], unknownReason: reason }
  }
  const isNode = username.startsWith('system:node:') && groups.includes('system:nodes')
  if (isNode && rbacDecision.result?.decision === 'noOpinion') {
    const reason = 'No RBAC role allows this action, and the Node authorizer’s decision cannot be predicted.'
    return { result: undefined, isPredicted: true, gaps: [], unknownReason: reason }
  }
  return { ...rbacDecision, isPredicted: true }
}

function toStep(query: AuthorizationQuery, decision: AccessDecision): TraceStep {
  const { result, isPredicted } = decision
  const kind = isPredicted ? (decision.decidedBy?.kind ?? 'RBAC') : 'SubjectAccessReview'
  const base = {
    phase: 'authorization' as const,
    kind,
    name: decision.decidedBy?.name ?? '',
    round: 0,
    certainty: certaintyOf(result, isPredicted),
    access: { user: formatUser(query) },
    ...(decision.decidedBy?.field ? { field: decision.decidedBy.field } : {}),
  }
  const user = formatUser(query)
  const action = `${query.verb} ${formatTarget(query)}`
  if (result === undefined)
    return {
      ...base,
      outcome: 'unknown',
      reason: `Cannot determine whether ${user} can ${action}. ${decision.unknownReason}`,
    }
  if (result.decision === 'allow')
    return {
      ...base,
      outcome: 'passed',
      reason: `${user} can ${action}. ${describeAllowed(result, isPredicted)}`,
    }
  const reason = isPredicted ? 'No role bound to the user allows this action.' : 'Denied by an access review.'
  const status = createForbiddenStatus(query, result)
  return { ...base, outcome: 'denied', reason: `${user} cannot ${action}. ${reason}`, status }
}

function formatUser({ subject }: AuthorizationQuery): string {
  return subject.username === '' ? 'current user' : subject.username
}

const certaintyOf = (result: AuthorizationResult | undefined, isPredicted: boolean): Certainty =>
  result === undefined ? 'unknown' : isPredicted ? 'predicted' : 'observed'

function describeAllowed(result: AuthorizationResult, isPredicted: boolean): string {
  if (result.reason !== '') return result.reason
  return isPredicted ? 'Members of system:masters have full access.' : 'Allowed by an access review.'
}

function formatTarget(query: AuthorizationQuery): string {
  if (query.kind === 'path') return query.path
  const { group, resource, subresource, namespace, name } = query.resource
  const resourcePath = subresource === '' ? resource : `${resource}/${subresource}`
  const qualified = group === '' ? resourcePath : `${resourcePath}.${group}`
  const nameSuffix = name === '' ? '' : ` "${name}"`
  return `${qualified}${nameSuffix}${namespace === '' ? '' : ` in namespace ${namespace}`}`
}

/**
 * Builds the API server's 403 response. Upstream: apiserver,
 * pkg/endpoints/handlers/responsewriters/errors.go.
 */
function createForbiddenStatus(query: AuthorizationQuery, result: AuthorizationResult): TraceStatus {
  const user = JSON.stringify(query.subject.username)
  const reasonSuffix = result.reason === '' ? '' : `: ${result.reason}`
  if (query.kind === 'path') {
    const text = `User ${user} cannot ${query.verb} path ${JSON.stringify(query.path)}`
    return { code: 403, reason: 'Forbidden', message: `forbidden: ${escapeHtml(text)}${reasonSuffix}` }
  }
  const { group, resource, subresource, namespace, name } = query.resource
  const resourcePath = JSON.stringify(subresource === '' ? resource : `${resource}/${subresource}`)
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace ${JSON.stringify(namespace)}`
  const text = `User ${user} cannot ${query.verb} resource ${resourcePath} in API group ${JSON.stringify(group)} ${scope}`
  return forbidden({ group, resource }, name, `${escapeHtml(text)}${reasonSuffix}`)
}

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
