import type {
  Certainty,
  ClusterState,
  TraceRequest,
  TraceStatus,
  TraceStep,
} from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { decideByRbac, type RbacDecision } from '#shared/rbac/authorize.ts'
import type { AuthorizationAnswer, AuthorizationQuestion } from '#shared/rbac/request.ts'
import type { PluginResult } from './admissionPlugin.ts'
import { forbidden } from './statuses.ts'

/**
 * The first minor version that also requires `create` for streams opened with GET. Upstream: the
 * AuthorizePodWebsocketUpgradeCreatePermission feature gate, enabled by default from this version.
 */
const firstOfBothVerbs = 35
const streams = new Set(['attach', 'exec', 'portforward'])

function isStream({ operation, resource, subresource }: TraceRequest): boolean {
  return (
    operation === 'CONNECT' &&
    resource.group === '' &&
    resource.resource === 'pods' &&
    streams.has(subresource)
  )
}

/** A stream's verb depends on the client. Describes the assumed verb and access to the other one. */
function streamText(request: TraceRequest, world: ClusterState): string {
  const other = request.verb === 'get' ? 'create' : 'get'
  const { result } = decide(questionOf(request, other, request.name), world)
  const right =
    result === undefined
      ? `Cannot determine whether the user has the "${other}" permission.`
      : `The user ${result.decision === 'allow' ? 'has' : 'does not have'} the "${other}" permission.`
  if (other === 'get')
    return `The trace assumes that the client connects with HTTP POST, like kubectl before 1.31. Clients that connect with HTTP GET need the "get" permission. ${right}`
  const verbs =
    world.minor >= firstOfBothVerbs
      ? 'both the "get" and "create" permissions (Kubernetes 1.35 and later)'
      : 'the "get" permission'
  return `The trace assumes that the client connects with HTTP GET, like kubectl 1.31 and later. HTTP GET requires ${verbs}. HTTP POST, which kubectl uses when GET fails, requires only the "create" permission. ${right}`
}

/** Returns the authorization checks that the API server runs for a request, in order. */
export function authorizationQuestions(
  request: TraceRequest,
  minor: number = firstOfBothVerbs,
): readonly AuthorizationQuestion[] {
  const asked = [questionOf(request, request.verb, nameInUrl(request))]
  const isCreatedByWrite = request.operation === 'CREATE' && request.verb !== 'create'
  const isStreamByGet = isStream(request) && request.verb === 'get' && minor >= firstOfBothVerbs
  return isCreatedByWrite || isStreamByGet ? [...asked, questionOf(request, 'create', request.name)] : asked
}

// A POST has no name in its URL, except for subresources such as pods/x/eviction.
function nameInUrl(request: TraceRequest): string {
  const isPost = request.verb === 'create' && request.subresource === ''
  return isPost || request.verb === 'deletecollection' ? '' : request.name
}

function questionOf(request: TraceRequest, verb: string, name: string): AuthorizationQuestion {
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
export function authorize(request: TraceRequest, world: ClusterState): PluginResult {
  const steps: TraceStep[] = []
  const gaps: AppErrorBody[] = []
  const assumptions = new Set<string>()
  if (isStream(request)) assumptions.add(streamText(request, world))
  for (const question of authorizationQuestions(request, world.minor)) {
    const decided = decide(question, world)
    const step = stepOf(question, decided)
    steps.push(step)
    for (const gap of decided.gaps) if (step.outcome === 'unknown') gaps.push(gap)
    if (decided.isLocal && step.outcome !== 'unknown')
      assumptions.add('Authorization is predicted from RBAC only. Other authorizers may decide differently.')
    if (step.status !== undefined)
      return { steps, object: request.object, denied: step.status, assumptions: [...assumptions], gaps }
  }
  return { steps, object: request.object, assumptions: [...assumptions], gaps }
}

/** Returns the deciding step from `authorize`. */
export function authorizationStep(request: TraceRequest, world: ClusterState): TraceStep {
  const { steps } = authorize(request, world)
  const decisive = steps.find(step => step.outcome !== 'passed') ?? steps[0]
  if (decisive === undefined) throw new Error('A request needs at least one authorization check.')
  return decisive
}

interface Decided {
  readonly result: AuthorizationAnswer | undefined
  readonly isLocal: boolean
  readonly decidedBy?: RbacDecision['decidedBy']
  readonly gaps: readonly AppErrorBody[]
  readonly unknownReason: string
}

function decide(question: AuthorizationQuestion, world: ClusterState): Decided {
  const review = world.authorize(question)
  if (review !== undefined) return { result: review, isLocal: false, gaps: [], unknownReason: '' }
  const local = decideByRbac(world, question)
  const { username, groups } = question.subject
  if (username === '') {
    const why = 'The API server did not identify the user, and the access review returned no result.'
    return { result: undefined, isLocal: true, gaps: [], unknownReason: why }
  }
  const isNode = username.startsWith('system:node:') && groups.includes('system:nodes')
  if (isNode && local.result?.decision === 'noOpinion') {
    const why = 'No RBAC role allows this action, and the Node authorizer’s decision cannot be predicted.'
    return { result: undefined, isLocal: true, gaps: [], unknownReason: why }
  }
  return { ...local, isLocal: true }
}

function stepOf(question: AuthorizationQuestion, decided: Decided): TraceStep {
  const { result, isLocal } = decided
  const kind = isLocal ? (decided.decidedBy?.kind ?? 'RBAC') : 'SubjectAccessReview'
  const base = {
    phase: 'authorization' as const,
    kind,
    name: decided.decidedBy?.name ?? '',
    round: 0,
    certainty: certaintyOf(result, isLocal),
    access: { user: nameOf(question) },
    ...(decided.decidedBy?.field ? { field: decided.decidedBy.field } : {}),
  }
  const user = nameOf(question)
  const action = `${question.verb} ${targetOf(question)}`
  if (result === undefined)
    return {
      ...base,
      outcome: 'unknown',
      reason: `Cannot determine whether ${user} can ${action}. ${decided.unknownReason}`,
    }
  if (result.decision === 'allow')
    return { ...base, outcome: 'passed', reason: `${user} can ${action}. ${allowedReason(result, isLocal)}` }
  const why = isLocal ? 'No role bound to the user allows this action.' : 'Denied by an access review.'
  const status = forbiddenAccess(question, result)
  return { ...base, outcome: 'denied', reason: `${user} cannot ${action}. ${why}`, status }
}

function nameOf({ subject }: AuthorizationQuestion): string {
  return subject.username === '' ? 'current user' : subject.username
}

const certaintyOf = (answer: AuthorizationAnswer | undefined, isLocal: boolean): Certainty =>
  answer === undefined ? 'unknown' : isLocal ? 'predicted' : 'observed'

function allowedReason(answer: AuthorizationAnswer, isLocal: boolean): string {
  if (answer.reason !== '') return answer.reason
  return isLocal ? 'Members of system:masters have full access.' : 'Allowed by an access review.'
}

function targetOf(question: AuthorizationQuestion): string {
  if (question.kind === 'path') return question.path
  const { group, resource, subresource, namespace, name } = question.resource
  const combined = subresource === '' ? resource : `${resource}/${subresource}`
  const qualified = group === '' ? combined : `${combined}.${group}`
  const named = name === '' ? '' : ` "${name}"`
  return `${qualified}${named}${namespace === '' ? '' : ` in namespace ${namespace}`}`
}

/**
 * Builds the API server's 403 response. Upstream: apiserver,
 * pkg/endpoints/handlers/responsewriters/errors.go.
 */
function forbiddenAccess(question: AuthorizationQuestion, answer: AuthorizationAnswer): TraceStatus {
  const user = JSON.stringify(question.subject.username)
  const said = answer.reason === '' ? '' : `: ${answer.reason}`
  if (question.kind === 'path') {
    const text = `User ${user} cannot ${question.verb} path ${JSON.stringify(question.path)}`
    return { code: 403, reason: 'Forbidden', message: `forbidden: ${sanitized(text)}${said}` }
  }
  const { group, resource, subresource, namespace, name } = question.resource
  const combined = JSON.stringify(subresource === '' ? resource : `${resource}/${subresource}`)
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace ${JSON.stringify(namespace)}`
  const text = `User ${user} cannot ${question.verb} resource ${combined} in API group ${JSON.stringify(group)} ${scope}`
  return forbidden({ group, resource }, name, `${sanitized(text)}${said}`)
}

const sanitized = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
