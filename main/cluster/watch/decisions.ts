import { type AppErrorBody, assertNever } from '#shared/errors/index.ts'

/**
 * A reflector's next action: a streaming list, a paginated list, a watch from the last version, a periodic
 * list, or a periodic get of one object.
 */
export type Step = 'stream' | 'pages' | 'watch' | 'poll' | 'get'

export type WatchOutcome =
  /** A list is complete. */
  | { readonly type: 'listed' }
  /** The server closed the watch normally, e.g. after `timeoutSeconds`. */
  | { readonly type: 'ended' }
  /** The connection of a live watch broke. */
  | { readonly type: 'disconnected'; readonly error: AppErrorBody }
  /** The connection is open but receives no data, and the server is not responding. */
  | { readonly type: 'stalled'; readonly error: AppErrorBody }
  /** The client closed the watch to restart it from the same resourceVersion. */
  | { readonly type: 'renewed' }
  /** The machine resumed from sleep or the session reconnected, so retry now. */
  | { readonly type: 'resumed' }
  /** A streaming list did not complete: the server ignored `sendInitialEvents`, or a proxy interferes. */
  | { readonly type: 'incompleteStream' }
  /** An event or page could not be parsed. */
  | { readonly type: 'malformed'; readonly error: AppErrorBody }
  | { readonly type: 'failed'; readonly error: AppErrorBody }

export interface ReflectorState {
  readonly canList: boolean
  readonly canWatch: boolean
  /** The target is one named object, so a get can replace a forbidden list. */
  readonly canGet?: boolean
  /** False after falling back from `sendInitialEvents` to paginated lists. */
  readonly canStream: boolean
  readonly hasResourceVersion: boolean
  /** Consecutive failures. */
  readonly failures: number
  /** Consecutive relists without a stable watch in between. */
  readonly relists: number
}

/** The status to display. `keep` leaves it unchanged. */
export type StatusUpdate =
  | { readonly type: 'keep' }
  /** Marks the data as stale unless the next request gets a response soon. */
  | { readonly type: 'pendingStale'; readonly error: AppErrorBody }
  | { readonly type: 'stale'; readonly error: AppErrorBody }
  | { readonly type: 'relisting'; readonly reason: AppErrorBody }
  | { readonly type: 'denied' | 'loginNeeded' | 'kindNotFound' | 'failed'; readonly error: AppErrorBody }

export interface Decision {
  readonly state: ReflectorState
  readonly status: StatusUpdate
  readonly step: Step
  /**
   * The delay before the step. `backoff` grows with consecutive failures, starting near zero. `recheck` waits
   * for a session or discovery change, or for `recheckMs`.
   */
  readonly wait:
    | { readonly type: 'none' }
    | { readonly type: 'poll' }
    | { readonly type: 'pause'; readonly delayMs: number }
    | {
        readonly type: 'backoff'
        readonly failures: number
        /** Caps the backoff for a reachable server that returns errors. */
        readonly maxDelayMs?: number
      }
    | { readonly type: 'recheck'; readonly recheckMs: number }
}

/** There is no notification when a permission or kind is restored, so poll for it. */
const defaultRecheckMs = 10_000
const notFoundRecheckMs = 30_000

/** A server that returns errors can recover at any time, so keep retrying often. */
const maxServerErrorRetryMs = 5000

const keepStatus: StatusUpdate = { type: 'keep' }
const noWait = { type: 'none' } as const

/** Returns null if the resource cannot be listed. */
export function getFirstStep(state: ReflectorState): Step | null {
  if (!state.canList) return null
  return state.canWatch && state.canStream ? 'stream' : state.canWatch ? 'pages' : 'poll'
}

/** A connection that stays open this long resets the failure count. */
const resetFailuresAfterMs = 1000
const resetRelistsAfterMs = 30_000

/**
 * Chooses the next step.
 * @param openMs how long the previous step's connection was open
 */
export function decideNextStep(
  previous: ReflectorState,
  step: Step,
  outcome: WatchOutcome,
  openMs: number,
): Decision {
  const state = resetCounters(previous, openMs)
  switch (outcome.type) {
    case 'listed':
      return handleListed(state, step)
    case 'ended':
      return reconnect(state, openMs, keepStatus)
    case 'disconnected':
      return reconnect(state, openMs, { type: 'pendingStale', error: outcome.error })
    case 'renewed':
    case 'resumed':
      return {
        state: { ...state, failures: 0 },
        status: keepStatus,
        step: getResumeStep(state),
        // Add jitter, because all watches of a context wake at the same time.
        wait: outcome.type === 'resumed' ? { type: 'backoff', failures: 0 } : noWait,
      }
    case 'stalled':
      return {
        state,
        status: { type: 'stale', error: outcome.error },
        step: getResumeStep(state),
        wait: noWait,
      }
    case 'incompleteStream':
      return fallBackTo('pages', state)
    case 'malformed':
      return relist(state, step, outcome.error)
    case 'failed':
      return handleFailure(state, step, outcome.error)
    default:
      return assertNever(outcome)
  }
}

function resetCounters(state: ReflectorState, openMs: number): ReflectorState {
  return {
    ...state,
    failures: openMs >= resetFailuresAfterMs ? 0 : state.failures,
    relists: openMs >= resetRelistsAfterMs ? 0 : state.relists,
  }
}

/** Detects "Too large resource version", which means that storage was restored from an older state. */
export function isVersionAhead({ status, message, causes = [] }: AppErrorBody): boolean {
  return status === 504 && /too large resource version/i.test([message, ...causes].join('\n'))
}

function versionRollbackError(error: AppErrorBody): AppErrorBody {
  return {
    ...error,
    kind: 'gone',
    message:
      "The API server's resourceVersion went backward, for example after a restore from backup. Reloading the list.",
    causes: [error.message],
  }
}

/** Backs off only after short-lived connections, to avoid a tight loop. */
function reconnect(state: ReflectorState, openMs: number, status: StatusUpdate): Decision {
  const failures = openMs >= resetFailuresAfterMs ? 0 : state.failures + 1
  return {
    state: { ...state, failures },
    status,
    step: getResumeStep(state),
    wait: { type: 'backoff', failures: Math.max(0, failures - 1) },
  }
}

function handleListed(state: ReflectorState, step: Step): Decision {
  if (step === 'get')
    return { state: { ...state, failures: 0 }, status: keepStatus, step, wait: { type: 'poll' } }
  const next = { ...state, failures: 0, hasResourceVersion: state.canWatch }
  const wait: Decision['wait'] = step === 'poll' ? { type: 'poll' } : noWait
  return { state: next, status: keepStatus, step: getResumeStep(next), wait }
}

function getResumeStep(state: ReflectorState): Step {
  if (!state.canWatch) return 'poll'
  return state.hasResourceVersion ? 'watch' : state.canStream ? 'stream' : 'pages'
}

/** Relists while keeping the current rows. Repeated relists back off. */
function relist(state: ReflectorState, step: Step, reason: AppErrorBody): Decision {
  const isMalformed = reason.kind === 'serverFault'
  const next = { ...state, hasResourceVersion: false, relists: state.relists + 1 }
  return {
    state: next,
    // One malformed response may be transient. Show an error if it follows another relist.
    status:
      isMalformed && state.relists > 0 ? { type: 'stale', error: reason } : { type: 'relisting', reason },
    step: step === 'pages' && state.canWatch ? 'pages' : getResumeStep(next),
    wait: { type: 'backoff', failures: state.relists },
  }
}

function handleFailure(state: ReflectorState, step: Step, error: AppErrorBody): Decision {
  switch (error.kind) {
    case 'denied':
      return handleForbidden(state, step, error)
    case 'gone':
      if (error.status === 410) return relist(state, step, error)
      return waitForChange(
        { ...state, hasResourceVersion: false },
        { type: 'kindNotFound', error },
        notFoundRecheckMs,
      )
    case 'invalid':
      return handleUnsupported(state, step, error)
    case 'loginNeeded':
      return waitForChange(state, { type: 'loginNeeded', error })
    case 'throttled':
    case 'unreachable':
    case 'serverFault':
    case 'conflict':
      if (step === 'watch' && isVersionAhead(error)) return relist(state, step, versionRollbackError(error))
      return error.status === 405 ? handleUnsupported(state, step, error) : retry(state, step, error)
    case 'badConfig':
    case 'notOpen':
    case 'cancelled':
    case 'internal':
      return waitForChange(state, { type: 'failed', error })
    default:
      return assertNever(error.kind)
  }
}

function retry(state: ReflectorState, step: Step, error: AppErrorBody): Decision {
  // A refused connection suggests a restart, possibly from a backup. The server could then reuse resource
  // versions undetectably, so relist.
  const canResume = state.hasResourceVersion && error.reason !== 'ECONNREFUSED'
  const next = { ...state, failures: state.failures + 1, hasResourceVersion: canResume }
  const { retryAfterSeconds } = error
  // A server that fails streaming lists may still serve pages, so alternate between them.
  const tryPages = step === 'stream' && error.kind === 'serverFault' && state.failures % 2 === 1
  // The server returns exactly this message while its watch cache starts up, so do not report it at first. A
  // real failure appends a reason.
  const isStarting = error.message === 'storage is (re)initializing' && !canResume && state.failures < 2
  const backoffLimit = error.kind === 'serverFault' ? { maxDelayMs: maxServerErrorRetryMs } : {}
  return {
    state: next,
    status: isStarting ? keepStatus : { type: 'stale', error },
    step: tryPages ? 'pages' : getResumeStep(next),
    wait:
      retryAfterSeconds === undefined
        ? { type: 'backoff', failures: next.failures, ...backoffLimit }
        : { type: 'pause', delayMs: Math.max(retryAfterSeconds, 1) * 1000 },
  }
}

/** Watch, list and get are separate permissions, so fall back from each to the next. */
function handleForbidden(state: ReflectorState, step: Step, error: AppErrorBody): Decision {
  if (step === 'stream') return fallBackTo('pages', state)
  if (step === 'watch') return fallBackTo('poll', state)
  if (step !== 'get' && state.canGet) return { state, status: keepStatus, step: 'get', wait: noWait }
  return { ...waitForChange({ ...state, hasResourceVersion: false }, { type: 'denied', error }), step }
}

/** Handles 400, 405 and 422 by falling back to a simpler step. */
function handleUnsupported(state: ReflectorState, step: Step, error: AppErrorBody): Decision {
  if (step === 'stream') return fallBackTo('pages', state)
  if (step === 'watch' && error.status === 405) return fallBackTo('poll', state)
  if (step === 'watch') return relist(state, step, error)
  return waitForChange(state, { type: 'failed', error })
}

function waitForChange(state: ReflectorState, status: StatusUpdate, recheckMs = defaultRecheckMs): Decision {
  const next = { ...state, failures: 0 }
  return { state: next, status, step: getResumeStep(next), wait: { type: 'recheck', recheckMs } }
}

function fallBackTo(step: 'pages' | 'poll', state: ReflectorState): Decision {
  const next = step === 'pages' ? { ...state, canStream: false } : { ...state, canWatch: false }
  return { state: next, status: keepStatus, step, wait: noWait }
}
