import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import { getAuthorizationStep } from '#shared/apiserver/plugins/authorization.ts'
import type {
  ClusterState,
  Trace,
  TraceRequest,
  WebhookCall,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { GroupVersionKind, JsonObject } from '#shared/kube/index.ts'
import type { CaseRequest } from './case.ts'
import { asJsonObject, createRecordedCluster } from './clusterState.ts'
import type { Observed, ObservedCall } from './expectation.ts'
import { fieldsOf, listOf, textOf } from './json.ts'
import type { BaseState, RecordedRequest } from './recording.ts'
import { fieldManager, getRequestObject } from './send.ts'
import { withTypeCheckStatus } from './typeChecking.ts'

const connectionError = 'dial tcp 127.0.0.1:1: connect: connection refused'

/** Simulates a recorded request against the cluster state recorded with it. */
export function simulateRequest(base: BaseState, recorded: RecordedRequest): Observed {
  const { operation } = recorded.request
  const calls: ObservedCall[] = []
  if (operation === 'get' || operation === 'list')
    return simulateRead(base, recorded, createCluster(base, recorded))
  const traces = traceRecorded(base, recorded, calls)
  const relevantTraces = traces.filter(trace => !isIgnoredNotFound(recorded, trace))
  const decidingTrace = relevantTraces.find(({ verdict }) => verdict !== 'allowed') ?? relevantTraces[0]
  const warnings = mergeWarnings(traces)
  if (decidingTrace === undefined) return { ...emptyResult, code: 200, warnings, calls }
  return { ...toObserved(decidingTrace), warnings, calls }
}

/** Merges the warnings of all traces, removing duplicates. */
export const mergeWarnings = (traces: readonly Trace[]): readonly string[] => [
  ...new Set(traces.flatMap(({ warnings }) => warnings)),
]

/**
 * deletecollection ignores NotFound errors for individual objects, whatever their source. See apiserver's
 * registry/generic/registry/store.go.
 */
export function isIgnoredNotFound({ request }: RecordedRequest, { status }: Trace): boolean {
  if (request.operation !== 'deletecollection' || status === null) return false
  return status.reason === 'NotFound' || (status.code === 404 && !knownReasons.has(status.reason))
}

/** Known reasons take precedence over a 404 code. Source: apimachinery, api/errors/errors.go. */
const knownReasons: ReadonlySet<string> = new Set([
  'Unauthorized',
  'Forbidden',
  'AlreadyExists',
  'Conflict',
  'Gone',
  'Invalid',
  'ServerTimeout',
  'Timeout',
  'TooManyRequests',
  'BadRequest',
  'MethodNotAllowed',
  'NotAcceptable',
  'RequestEntityTooLarge',
  'UnsupportedMediaType',
  'InternalError',
  'Expired',
  'ServiceUnavailable',
])

/**
 * Returns one trace, or one per object for deletecollection.
 * @param calls receives the simulated webhook calls
 */
export function traceRecorded(
  base: BaseState,
  recorded: RecordedRequest,
  calls: ObservedCall[] = [],
): readonly Trace[] {
  let currentRequest: TraceRequest | undefined
  const cluster = createCluster(base, recorded, (call, hook) => {
    if (currentRequest !== undefined) calls.push({ hook, request: toAdmissionRequest(call, currentRequest) })
  })
  const traces: Trace[] = []
  for (const request of buildTraceRequests(base, recorded, cluster)) {
    currentRequest = request
    const trace = traceRequest(request, cluster)
    traces.push(trace)
    // deletecollection stops at the first denied object.
    if (trace.verdict === 'denied' && !isIgnoredNotFound(recorded, trace)) break
  }
  return traces
}

function createCluster(
  base: BaseState,
  recorded: RecordedRequest,
  onCall: (call: WebhookCall, hook: string) => void = () => undefined,
): ClusterState {
  const { objects, documents, at: now } = recorded
  const cluster: ClusterState = createRecordedCluster({
    base,
    objects,
    documents,
    now,
    webhookResponse: call => {
      const url = webhookUrl(cluster, call)
      const hook = url.split('/').at(-1) ?? ''
      if (url.startsWith('https://127.0.0.1:1/'))
        return { type: 'failed', message: `Post "${url}?timeout=10s": ${connectionError}` }
      onCall(call, hook)
      return getWebhookResponse(recorded, hook)
    },
  })
  return cluster
}

const emptyResult: Observed = {
  code: 0,
  reason: '',
  message: '',
  warnings: [],
  audit: {},
  causes: [],
  object: null,
  calls: [],
}

/** An inconclusive verdict gets code 0, which matches no expectation. */
export function toObserved(trace: Trace): Observed {
  const { status, verdict, warnings, auditAnnotations } = trace
  const inconclusive = { code: 0, reason: verdict, message: describeInconclusive(trace) }
  const allowed = { code: 200, reason: '', message: '' }
  const outcome =
    verdict === 'allowed' ? allowed : verdict === 'denied' ? (status ?? inconclusive) : inconclusive
  const causes = verdict === 'denied' ? (status?.causes ?? []) : []
  return {
    ...emptyResult,
    ...outcome,
    causes,
    warnings,
    audit: auditAnnotations,
    object: verdict === 'allowed' ? trace.objects.at(-1) : null,
  }
}

function describeInconclusive({ verdict, steps, dependencies, gaps }: Trace): string {
  const unknownSteps = steps
    .filter(({ outcome }) => outcome === 'unknown' || outcome === 'called')
    .map(({ kind, name, reason }) => `${kind} ${name}: ${reason}`)
  return `${verdict}: ${[...unknownSteps, ...gaps.map(({ message }) => message)].join('; ')} ${JSON.stringify(dependencies)}`
}

function webhookUrl(cluster: ClusterState, { phase, configuration, index }: WebhookCall): string {
  const kind = phase === 'mutating' ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration'
  const query = {
    group: 'admissionregistration.k8s.io',
    version: '',
    kind,
    namespace: '',
    name: configuration,
  }
  const lookup = cluster.objects(query)
  const webhook = lookup.state === 'known' ? listOf(lookup.items[0]?.webhooks)[index] : undefined
  return textOf(fieldsOf(fieldsOf(webhook).clientConfig).url)
}

function toAdmissionRequest(call: WebhookCall, request: TraceRequest): ObservedCall['request'] {
  const { kind, resource, object, oldObject } = call
  const { kind: requestKind, resource: requestResource, operation, name, namespace } = request
  return { kind, resource, object, oldObject, requestKind, requestResource, operation, name, namespace }
}

function getWebhookResponse({ answers }: RecordedRequest, hook: string): WebhookResponse {
  const response = answers[hook] ?? {}
  const { allowed = true, status, patch, patchRaw, warnings, auditAnnotations } = response
  if (response.httpStatus !== undefined)
    return {
      type: 'failed',
      message: `an error on the server (${JSON.stringify(response.body)}) has prevented the request from succeeding`,
    }
  return {
    type: 'responded',
    allowed,
    ...(status === undefined ? {} : { status }),
    ...(patchRaw === undefined ? {} : { patch: { text: patchRaw } }),
    ...(patch === undefined ? {} : { patch }),
    ...(warnings === undefined ? {} : { warnings }),
    ...(auditAnnotations === undefined ? {} : { auditAnnotations }),
  }
}

const operations = {
  create: { operation: 'CREATE', verb: 'create', options: 'CreateOptions' },
  update: { operation: 'UPDATE', verb: 'update', options: 'UpdateOptions' },
  patch: { operation: 'UPDATE', verb: 'patch', options: 'PatchOptions' },
  apply: { operation: 'UPDATE', verb: 'patch', options: 'PatchOptions' },
  delete: { operation: 'DELETE', verb: 'delete', options: 'DeleteOptions' },
  deletecollection: { operation: 'DELETE', verb: 'deletecollection', options: 'DeleteOptions' },
  connect: { operation: 'CONNECT', verb: 'create', options: '' },
} as const

/** Returns one admission request, or one per object for deletecollection. */
function buildTraceRequests(
  base: BaseState,
  recorded: RecordedRequest,
  cluster: ClusterState,
): readonly TraceRequest[] {
  const { request, stored } = recorded
  if (request.operation === 'deletecollection')
    return listOf(stored).map(item => buildTraceRequest(base, recorded, cluster, asJsonObject(item)))
  return [buildTraceRequest(base, recorded, cluster, asJsonObject(stored))]
}

export function buildTraceRequest(
  base: BaseState,
  { request }: Pick<RecordedRequest, 'request'>,
  cluster: ClusterState,
  stored: JsonObject | null,
): TraceRequest {
  const { operation, group, version, resource, subresource = '', as, dryRun = false } = request
  const { verb, ...admission } = operations[operation as keyof typeof operations]
  const isCreated = operation === 'create' || (operation === 'apply' && stored === null)
  const isDeleted = admission.operation === 'DELETE'
  const object =
    operation === 'connect' ? connectOptions(request) : asJsonObject(getRequestObject(request, stored))
  const name =
    operation === 'deletecollection' ? '' : (request.name ?? textOf(fieldsOf(object?.metadata).name))
  const isNamespace = group === '' && resource === 'namespaces'
  return {
    operation: isCreated ? 'CREATE' : admission.operation,
    verb,
    resource: { group, version, resource },
    kind: resolveKind(request, object ?? stored, cluster),
    subresource,
    namespace: isNamespace ? name : (request.namespace ?? ''),
    name,
    object: isDeleted ? null : object,
    oldObject: stored !== null && !isCreated ? stored : null,
    options: buildOptions(isCreated ? 'CreateOptions' : admission.options, request),
    user:
      as === undefined
        ? base.user
        : { username: as.user, groups: [...(as.groups ?? []), 'system:authenticated'] },
    dryRun,
    isObjectKnown: true,
  }
}

function buildOptions(
  kind: string,
  { operation, query = {}, dryRun = false }: CaseRequest,
): JsonObject | null {
  if (kind === '') return null
  const { propagationPolicy } = query
  return {
    kind,
    apiVersion: 'meta.k8s.io/v1',
    ...(dryRun ? { dryRun: ['All'] } : {}),
    ...(propagationPolicy === undefined ? {} : { propagationPolicy }),
    ...(kind === 'DeleteOptions' ? {} : { fieldManager }),
    ...(kind === 'CreateOptions' || kind === 'DeleteOptions' || operation !== 'apply' ? {} : { force: true }),
  }
}

function connectOptions({ query = {} }: CaseRequest): JsonObject {
  const { command, container = '', stdout } = query
  return {
    apiVersion: 'v1',
    kind: 'PodExecOptions',
    container,
    ...(command === undefined ? {} : { command: [command] }),
    ...(stdout === undefined ? {} : { stdout: stdout === 'true' }),
  }
}

function resolveKind(
  { group, version, resource }: CaseRequest,
  object: JsonObject | null,
  cluster: ClusterState,
): GroupVersionKind {
  const [first = '', second] = textOf(object?.apiVersion).split('/')
  if (object !== null && first !== '')
    return {
      group: second === undefined ? '' : first,
      version: second ?? first,
      kind: textOf(object.kind),
    }
  const info = cluster.servedApis.resources.find(
    candidate =>
      candidate.group === group && candidate.version === version && candidate.resource === resource,
  )
  return { group, version, kind: info?.kind ?? '' }
}

/** Reads skip admission, so only authorization and policy type checking apply. */
function simulateRead(base: BaseState, recorded: RecordedRequest, cluster: ClusterState): Observed {
  const { request, stored } = recorded
  const { group, version, resource, subresource = '', namespace = '', as, query = {} } = request
  const selectedName = /^metadata\.name=(.*)$/.exec(query.fieldSelector ?? '')?.[1] ?? ''
  const step = getAuthorizationStep(
    {
      operation: 'CONNECT',
      verb: request.operation,
      resource: { group, version, resource },
      kind: { group, version, kind: '' },
      subresource,
      namespace,
      name: request.name ?? selectedName,
      object: null,
      oldObject: null,
      options: null,
      user: as === undefined ? base.user : { username: as.user, groups: ['system:authenticated'] },
      dryRun: false,
      isObjectKnown: true,
    },
    cluster,
  )
  if (step.status !== undefined) return { ...emptyResult, ...step.status }
  return { ...emptyResult, code: 200, object: withTypeCheckStatus(stored, cluster) }
}
