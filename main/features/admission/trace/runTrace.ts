import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { workloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { CheckAnswer, Scratch, TraceQuestion } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import type { SnapshotChecks } from '../snapshotChecks.ts'
import type { AdmissionWorker } from './admissionWorker.ts'
import type { BatchState } from './batchState.ts'
import { dryRun, type Observation } from './dryRun.ts'
import type { Unreadable } from './manifest.ts'
import { type MaskSecret, maskTexts, maskTrace } from './mask.ts'
import { observe } from './observe.ts'
import { dryRunPod } from './podDryRun.ts'
import { withSize } from './size.ts'
import { type LoadedObjects, type SessionState, type Traced, TraceSession } from './traceSession.ts'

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
  readonly thread: AdmissionWorker
  readonly scratch?: Scratch
  /** The trace is only for the renderer, so large objects are returned as JSON text. */
  readonly isForPage?: boolean
  readonly isPodOnly?: boolean
  readonly batch?: BatchState
}

/** Opens a trace session. The caller closes it. */
export function openSession(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: RunOptions & { readonly onChange: () => void },
): TraceSession {
  const isDump = setup.isDump(api.context)
  const told = (sources: Sources): Sources => setup.sourcesFor(api.context, sources)
  const { watches, clock, opa } = setup
  return new TraceSession({ api, watches, clock, opa, told, isDump, ...options }, question)
}

/** Runs a session until its first result. @throws AppError on timeout */
export async function runOnce(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: RunOptions & { readonly signal: AbortSignal },
): Promise<{
  readonly state: Settled
  readonly held: readonly KubeObject[]
  readonly loaded: readonly LoadedObjects[]
}> {
  const { signal, ...asking } = options
  let look: () => void = () => undefined
  const open = openSession(setup, api, question, { ...asking, onChange: () => look() })
  const subscribe = (listener: () => void): void => {
    look = listener
  }
  try {
    const state = await settled(open, subscribe, setup.clock, signal)
    return { state, held: [...open.heldSecrets()], loaded: open.loaded() }
  } finally {
    open.close()
  }
}

/** @throws AppError if the request is invalid */
export async function traceOnce(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: { readonly thread: AdmissionWorker; readonly signal: AbortSignal },
): Promise<Traced> {
  const { state, held } = await runOnce(setup, api, question, { ...options, dryRun: false })
  const traced = requireTrace(state)
  const trace = withSize(traced.trace, traced.request)
  return { ...traced, trace: maskTrace(trace, held, setup.maskSecret) }
}

/** Traces a request, sends it as a dry run, and compares the results. @throws AppError */
export async function dryRunOnce(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: { readonly thread: AdmissionWorker; readonly signal: AbortSignal },
): Promise<CheckAnswer> {
  if (setup.isDump(api.context)) throw snapshotDryRunError(api.context)
  const { state, held } = await runOnce(setup, api, question, { ...options, dryRun: true })
  const traced = requireTrace(state)
  const seen = await dryRun(api, traced.request, question.user, options.signal)
  const webhook = dryRunRefusedBy(seen)
  if (webhook !== null) return predictionOnly(setup, api, question, { ...options, seen, webhook })
  const { trace, differences } = observe(withSize(traced.trace, traced.request), seen)
  const { allowed, code, reason, message, warnings, took } = seen
  const objects = trace.objects as unknown as readonly KubeObject[]
  const said = maskTexts({ message, warnings, differences }, [...held, ...objects])
  const masked = maskTrace(trace, held, setup.maskSecret)
  const pods = await checkPod(setup, api, question, { ...options, traced, seen, held })
  return { allowed, code, reason, ...said, trace: pods === null ? masked : { ...masked, pods }, took }
}

/** Traces and dry-runs the Pod of the workload that a dry run returned. Returns null for other objects. */
async function checkPod(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: {
    readonly thread: AdmissionWorker
    readonly signal: AbortSignal
    readonly traced: Traced
    readonly seen: Observation
    readonly held: readonly KubeObject[]
  },
): Promise<Trace | null> {
  const { thread, signal } = options
  const { object } = options.seen
  const { operation, subresource, namespace } = options.traced.request
  if (operation === 'DELETE' || subresource !== '' || workloadTemplate(object) === undefined) return null
  const { old: _old, ...rest } = question
  const text = JSON.stringify(object)
  const admitted: TraceQuestion = { ...rest, operation: 'CREATE', object: { type: 'text', text } }
  const { state, held } = await runOnce(setup, api, admitted, {
    thread,
    signal,
    dryRun: false,
    isPodOnly: true,
  })
  const pods = await dryRunPod(api, { object, namespace }, requireTrace(state).trace, signal)
  // The workload's own mutations may have copied Secret values into the template.
  return maskTexts(maskTrace(pods, held, setup.maskSecret), options.held)
}

/** The webhook whose side effects made the API server reject the dry run, or null. */
function dryRunRefusedBy({ code, message }: Observation): string | null {
  return code === 400
    ? (/admission webhook "([^"]+)" does not support dry run/.exec(message)?.[1] ?? null)
    : null
}

/** The prediction for a real request, for when the API server rejects the dry run itself. */
async function predictionOnly(
  setup: TraceSetup,
  api: ApiClient,
  question: TraceQuestion,
  options: {
    readonly thread: AdmissionWorker
    readonly signal: AbortSignal
    readonly seen: Observation
    readonly webhook: string
  },
): Promise<CheckAnswer> {
  const { thread, signal, seen, webhook } = options
  const { trace } = await traceOnce(setup, api, question, { thread, signal })
  const { allowed, code, reason, message, warnings, took } = seen
  const differences = [
    `The API server rejected the dry run (${code}) because webhook ${webhook} may have side effects. The trace shows the prediction for a real request.`,
  ]
  return { allowed, code, reason, message, warnings, trace, differences, took }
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
  readonly problem: Unreadable

  constructor(problem: Unreadable) {
    const { error, line, column } = problem
    const place =
      line === undefined ? '' : `line ${line}${column === undefined ? '' : `, column ${column}`}: `
    super({ ...error, message: `${place}${error.message}` })
    this.problem = problem
  }
}

/** @throws InvalidRequestError if the request is invalid */
export function requireTrace(state: Settled): Traced {
  if (state.state === 'traced') return state
  if (state.state === 'evaluated') throw new Error('A trace returned a Playground result.')
  const { state: _, ...problem } = state
  throw new InvalidRequestError(problem)
}

export type Settled = Extract<SessionState, { state: 'traced' | 'evaluated' | 'invalid' }>

/** Waits for a session's first result. @throws AppError on timeout */
export function settled(
  tracing: TraceSession,
  subscribe: (listener: () => void) => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<Settled> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(loadTimeoutMs, () => reject(loadTimeoutError(tracing.state)))
    const finish = (end: () => void): void => {
      timer.cancel()
      signal.removeEventListener('abort', onAbort)
      end()
    }
    const onAbort = (): void =>
      finish(() => reject(new AppError({ kind: 'cancelled', message: 'The trace was canceled.' })))
    const look = (): void => {
      const { state } = tracing
      if (state.state === 'broken') finish(() => reject(state.fault))
      else if (state.state !== 'reading') finish(() => resolve(state))
    }
    signal.addEventListener('abort', onAbort, { once: true })
    subscribe(look)
    look()
  })
}

function loadTimeoutError(state: SessionState): AppError {
  const left = state.state === 'reading' ? state.wanted - state.done : 0
  return new AppError({
    kind: 'unreachable',
    message: `Timed out after ${loadTimeoutMs / 1000} s while loading data for the trace (pending requests: ${left}).`,
  })
}
