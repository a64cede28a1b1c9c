import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { workloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { DryRunCheckResult, PlaygroundInput, TraceQuery } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import type { SnapshotChecks } from '../snapshotChecks.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import type { BatchState } from './batchState.ts'
import { type DryRunResponse, dryRun } from './dryRun.ts'
import type { ManifestError } from './manifest.ts'
import { type MaskSecret, maskTexts, maskTrace } from './mask.ts'
import { mergeDryRun } from './observe.ts'
import { dryRunPod } from './podDryRun.ts'
import { applySizeLimits } from './size.ts'
import { type LoadedObjects, type SessionState, type TraceResult, TraceSession } from './traceSession.ts'

export interface TraceSetup extends SnapshotChecks {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly maskSecret: MaskSecret
  /** Without it, Rego is not evaluated. */
  readonly opa?: Pick<Opa, 'evaluate'>
}

/** How long a call waits for the data that its trace needs. */
const loadTimeoutMs = 30_000

export interface RunOptions {
  readonly dryRun: boolean
  readonly worker: AdmissionWorker
  readonly playgroundInput?: PlaygroundInput
  /** The trace is only for the renderer, so large objects are returned as JSON text. */
  readonly isForRenderer?: boolean
  readonly isPodOnly?: boolean
  readonly batch?: BatchState
}

/** Opens a trace session. The caller closes it. */
export function openSession(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: RunOptions & { readonly onChange: () => void },
): TraceSession {
  const isSnapshot = setup.fromSnapshot(api.context)
  const wrapSources = (sources: Sources): Sources => setup.sourcesFor(api.context, sources)
  const { watches, clock, opa } = setup
  return new TraceSession({ api, watches, clock, opa, wrapSources, isSnapshot, ...options }, query)
}

/** Runs a session until its first result. @throws AppError on timeout */
export async function runOnce(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: RunOptions & { readonly signal: AbortSignal },
): Promise<{
  readonly state: SettledState
  readonly secrets: readonly KubeObject[]
  readonly loaded: readonly LoadedObjects[]
}> {
  const { signal, ...runOptions } = options
  let onChange: () => void = () => undefined
  const session = openSession(setup, api, query, { ...runOptions, onChange: () => onChange() })
  const subscribe = (listener: () => void): void => {
    onChange = listener
  }
  try {
    const state = await waitForResult(session, subscribe, setup.clock, signal)
    return { state, secrets: [...session.loadedSecrets()], loaded: session.loaded() }
  } finally {
    session.close()
  }
}

/** @throws AppError if the request is invalid */
export async function traceOnce(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: { readonly worker: AdmissionWorker; readonly signal: AbortSignal },
): Promise<TraceResult> {
  const { state, secrets } = await runOnce(setup, api, query, { ...options, dryRun: false })
  const prediction = requireTrace(state)
  const trace = applySizeLimits(prediction.trace, prediction.request)
  return { ...prediction, trace: maskTrace(trace, secrets, setup.maskSecret) }
}

/** Traces a request, sends it as a dry run, and compares the results. @throws AppError */
export async function dryRunOnce(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: { readonly worker: AdmissionWorker; readonly signal: AbortSignal },
): Promise<DryRunCheckResult> {
  if (setup.fromSnapshot(api.context)) throw snapshotDryRunError(api.context)
  const { state, secrets } = await runOnce(setup, api, query, { ...options, dryRun: true })
  const prediction = requireTrace(state)
  const response = await dryRun(api, prediction.request, query.user, options.signal)
  const webhook = findSideEffectWebhook(response)
  if (webhook !== null) return predictionOnly(setup, api, query, { ...options, response, webhook })
  const { trace, differences } = mergeDryRun(applySizeLimits(prediction.trace, prediction.request), response)
  const { allowed, code, reason, message, warnings, durationMs } = response
  const objects = trace.objects as unknown as readonly KubeObject[]
  const messages = maskTexts({ message, warnings, differences }, [...secrets, ...objects])
  const masked = maskTrace(trace, secrets, setup.maskSecret)
  const pods = await checkPod(setup, api, query, { ...options, prediction, response, secrets })
  return {
    allowed,
    code,
    reason,
    ...messages,
    trace: pods === null ? masked : { ...masked, pods },
    durationMs,
  }
}

/** Traces and dry-runs the Pod of the workload that a dry run returned. Returns null for other objects. */
async function checkPod(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: {
    readonly worker: AdmissionWorker
    readonly signal: AbortSignal
    readonly prediction: TraceResult
    readonly response: DryRunResponse
    readonly secrets: readonly KubeObject[]
  },
): Promise<Trace | null> {
  const { worker, signal } = options
  const { object } = options.response
  const { operation, subresource, namespace } = options.prediction.request
  if (operation === 'DELETE' || subresource !== '' || workloadTemplate(object) === undefined) return null
  const { old: _old, ...rest } = query
  const text = JSON.stringify(object)
  const podQuery: TraceQuery = { ...rest, operation: 'CREATE', object: { type: 'text', text } }
  const { state, secrets } = await runOnce(setup, api, podQuery, {
    worker,
    signal,
    dryRun: false,
    isPodOnly: true,
  })
  const pods = await dryRunPod(api, { object, namespace }, requireTrace(state).trace, signal)
  // The workload's own mutations may have copied Secret values into the template.
  return maskTexts(maskTrace(pods, secrets, setup.maskSecret), options.secrets)
}

/** The webhook whose side effects made the API server reject the dry run, or null. */
function findSideEffectWebhook({ code, message }: DryRunResponse): string | null {
  return code === 400
    ? (/admission webhook "([^"]+)" does not support dry run/.exec(message)?.[1] ?? null)
    : null
}

/** The prediction for a real request, for when the API server rejects the dry run itself. */
async function predictionOnly(
  setup: TraceSetup,
  api: ApiClient,
  query: TraceQuery,
  options: {
    readonly worker: AdmissionWorker
    readonly signal: AbortSignal
    readonly response: DryRunResponse
    readonly webhook: string
  },
): Promise<DryRunCheckResult> {
  const { worker, signal, response, webhook } = options
  const { trace } = await traceOnce(setup, api, query, { worker, signal })
  const { allowed, code, reason, message, warnings, durationMs } = response
  const differences = [
    `The API server rejected the dry run (${code}) because webhook ${webhook} may have side effects. The trace shows the prediction for a real request.`,
  ]
  return { allowed, code, reason, message, warnings, trace, differences, durationMs }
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

export type SettledState = Extract<SessionState, { state: 'traced' | 'evaluated' | 'invalid' }>

/** Waits for a session's first result. @throws AppError on timeout */
export function waitForResult(
  session: TraceSession,
  subscribe: (listener: () => void) => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<SettledState> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(loadTimeoutMs, () => reject(loadTimeoutError(session.state)))
    const finish = (end: () => void): void => {
      timer.cancel()
      signal.removeEventListener('abort', onAbort)
      end()
    }
    const onAbort = (): void =>
      finish(() => reject(new AppError({ kind: 'cancelled', message: 'The trace was canceled.' })))
    const onChange = (): void => {
      const { state } = session
      if (state.state === 'broken') finish(() => reject(state.error))
      else if (state.state !== 'reading') finish(() => resolve(state))
    }
    signal.addEventListener('abort', onAbort, { once: true })
    subscribe(onChange)
    onChange()
  })
}

function loadTimeoutError(state: SessionState): AppError {
  const pending = state.state === 'reading' ? state.total - state.done : 0
  return new AppError({
    kind: 'unreachable',
    message: `Timed out after ${loadTimeoutMs / 1000} s while loading data for the trace (pending requests: ${pending}).`,
  })
}
