import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { SnapshotChecks, Sources } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { DryRunCheckResult, TraceQuery } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import { type DryRunResponse, dryRun } from './dryRun.ts'
import { dryRunPod } from './dryRunPod.ts'
import type { ManifestError } from './manifest.ts'
import { maskTrace } from './mask.ts'
import { type DryRunComparison, mergeDryRun } from './mergeDryRun.ts'
import { applySizeLimits } from './size.ts'
import {
  type TraceResult,
  TraceSession,
  type TraceSessionOptions,
  type TraceSessionState,
} from './traceSession.ts'
import type { WebhookCaller } from './webhookCaller.ts'

export interface TraceDependencies extends SnapshotChecks {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  /** If omitted, Rego policies are not evaluated. */
  readonly opa?: Pick<Opa, 'evaluate'>
}

/** How long a call waits for the data that its trace needs. */
const loadTimeoutMs = 30_000

/** One request from the renderer or the CLI. */
export interface TraceCall {
  readonly deps: TraceDependencies
  readonly api: ApiClient
  readonly worker: AdmissionWorker
  readonly signal: AbortSignal
}

type RunOptions = Pick<
  TraceSessionOptions,
  'dryRun' | 'playgroundInput' | 'isForRenderer' | 'isPodOnly' | 'batch' | 'now' | 'webhookResponses'
>

/** Opens a trace session. The caller closes it. */
export function openSession(
  deps: TraceDependencies,
  api: ApiClient,
  query: TraceQuery,
  options: RunOptions & Pick<TraceCall, 'worker'>,
): TraceSession {
  const isSnapshot = deps.isSnapshot(api.context)
  const wrapSources = (sources: Sources): Sources => deps.sourcesFor(api.context, sources)
  const { watches, clock, opa } = deps
  return new TraceSession({ api, watches, clock, opa, wrapSources, isSnapshot, ...options }, query)
}

/**
 * Runs a session until its first result.
 * @param caller calls each mutating webhook that the trace reaches, after which the request is traced again
 * @throws AppError on timeout
 */
export async function runOnce(
  { deps, api, worker, signal }: TraceCall,
  query: TraceQuery,
  options: RunOptions,
  caller?: WebhookCaller,
) {
  // With a fixed time, each repetition of the trace produces the same objects.
  const replayOptions = caller && { webhookResponses: caller.responses, now: deps.clock.now() }
  const session = openSession(deps, api, query, { ...options, ...replayOptions, worker })
  try {
    let state = await waitForResult(session, deps.clock, signal)
    while (caller && state.state === 'traced' && state.nextCall) {
      await caller.call(state.nextCall, signal)
      session.setQuery({ ...query })
      state = await waitForResult(session, deps.clock, signal)
    }
    return { state, secrets: [...session.loadedSecrets()], loaded: session.getLoadedObjects() }
  } finally {
    session.close()
  }
}

/** @throws AppError if the request is invalid */
export async function traceOnce(call: TraceCall, query: TraceQuery): Promise<TraceResult> {
  const { state, secrets } = await runOnce(call, query, { dryRun: false })
  const prediction = requireTrace(state)
  const trace = applySizeLimits(prediction.trace, prediction.request)
  return { ...prediction, trace: maskTrace(trace, secrets) }
}

/**
 * Traces a request, sends it as a dry run, and compares the results.
 * @param caller adds the real responses of mutating webhooks to the trace before the comparison
 * @throws AppError
 */
export async function dryRunOnce(
  call: TraceCall,
  query: TraceQuery,
  caller?: WebhookCaller,
): Promise<DryRunCheckResult> {
  const { deps, api, signal } = call
  if (deps.isSnapshot(api.context)) throw snapshotDryRunError(api.context)
  const firstRun = await runOnce(call, query, { dryRun: true })
  // The dry run comes first. It fails for a user who cannot be impersonated, before any webhook is called.
  const response = await dryRun(api, requireTrace(firstRun.state).request, query.user, signal)
  const webhook = findSideEffectWebhook(response)
  const { object: _object, ...outcome } = response
  const { code, message, warnings } = outcome
  if (webhook !== null) {
    const { trace } = await traceOnce(call, query)
    const differences = [
      `The API server rejected the dry run (${code}) because webhook ${webhook} may have side effects. The trace shows the prediction for a real request.`,
    ]
    return { ...outcome, trace, differences }
  }
  const { state, secrets } = caller ? await runOnce(call, query, { dryRun: true }, caller) : firstRun
  const prediction = requireTrace(state)
  const { trace, differences, check } = mergeDryRun(
    applySizeLimits(prediction.trace, prediction.request),
    response,
  )
  // The workload's own mutations may have copied Secret values into the template.
  const pod = maskSecretsIn(
    await traceWorkloadPod(call, query, prediction.request, response, caller),
    secrets,
  )
  const checks = [check, pod?.check]
  const worstCheck = (['different', 'unchecked'] as const).find(item => checks.includes(item)) ?? check
  const podDifferences = caller && pod ? pod.differences.map(text => `Pod: ${text}`) : []
  const objects = trace.objects as unknown as readonly KubeObject[]
  const messages = maskSecretsIn({ message, warnings, differences: [...differences, ...podDifferences] }, [
    ...secrets,
    ...objects,
  ])
  const report = caller && { webhookCalls: { ...caller.report, check: worstCheck } }
  const masked = maskTrace(trace, secrets)
  return { ...outcome, ...messages, ...report, trace: pod === null ? masked : { ...masked, pods: pod.trace } }
}

/** Traces and dry-runs the Pod of the workload that a dry run returned. Returns null for other objects. */
async function traceWorkloadPod(
  call: TraceCall,
  query: TraceQuery,
  request: TraceRequest,
  { object }: DryRunResponse,
  caller?: WebhookCaller,
): Promise<DryRunComparison | null> {
  const { operation, subresource, namespace } = request
  if (operation === 'DELETE' || subresource !== '' || getWorkloadTemplate(object) === undefined) return null
  const { old: _old, ...rest } = query
  const text = JSON.stringify(object)
  const podQuery: TraceQuery = { ...rest, operation: 'CREATE', object: { type: 'text', text } }
  const { state, secrets } = await runOnce(call, podQuery, { dryRun: false, isPodOnly: true }, caller)
  const { trace, differences, check } = await dryRunPod(
    call.api,
    { object, namespace, user: query.user, sender: request.user.username },
    requireTrace(state).trace,
    call.signal,
  )
  return {
    trace: maskTrace(trace, secrets),
    differences: maskSecretsIn(differences, secrets),
    check,
  }
}

/** The webhook whose side effects made the API server reject the dry run, or null. */
function findSideEffectWebhook({ code, message }: DryRunResponse): string | null {
  if (code !== 400) return null
  return /admission webhook "([^"]+)" does not support dry run/.exec(message)?.[1] ?? null
}

export function snapshotDryRunError(context: ContextId): AppError {
  return new AppError({
    kind: 'invalid',
    context,
    reason: 'NoDryRun',
    message: 'Dry run is unavailable for an offline snapshot.',
  })
}

/** The input is not a valid request. `problem` has the error and its position as separate fields. */
export class InvalidRequestError extends AppError {
  readonly problem: ManifestError

  constructor(problem: ManifestError) {
    const { error, line, column } = problem
    const position =
      line === undefined ? '' : `line ${line}${column === undefined ? '' : `, column ${column}`}: `
    super({ ...error, message: `${position}${error.message}` })
    this.problem = problem
  }
}

/** @throws InvalidRequestError if the request is invalid */
export function requireTrace(state: SettledState): TraceResult {
  if (state.state === 'traced') return state
  if (state.state === 'evaluated') throw new Error('A trace returned a Playground result.')
  const { state: _, ...problem } = state
  throw new InvalidRequestError(problem)
}

export type SettledState = Extract<TraceSessionState, { state: 'traced' | 'evaluated' | 'invalid' }>

/** Waits for a session's first result. @throws AppError on timeout */
export async function waitForResult(
  session: TraceSession,
  clock: Clock,
  signal: AbortSignal,
): Promise<SettledState> {
  if (session.state.get().state === 'loading')
    await pause(clock, loadTimeoutMs, signal, wake =>
      session.state.subscribe(({ state }) => state !== 'loading' && wake()),
    )
  const state = session.state.get()
  if (state.state === 'crashed') throw state.error
  if (state.state !== 'loading') return state
  if (signal.aborted) throw appError('cancelled', 'The trace was canceled.')
  const message = `Timed out after ${loadTimeoutMs / 1000} s while loading data for the trace (pending requests: ${state.total - state.done}).`
  throw appError('unreachable', message)
}
