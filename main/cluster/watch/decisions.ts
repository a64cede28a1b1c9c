import { type AppErrorBody, assertNever } from '#shared/errors/index.ts'

/**
 * A reflector's next action: a streaming list, a paginated list, a watch from the last version, or a periodic
 * list.
 */
export type Step = 'stream' | 'pages' | 'watch' | 'poll'

export type Outcome =
  /** A list is complete. */
  | { readonly type: 'listed' }
  /** The server closed the watch normally, e.g. after `timeoutSeconds`. */
  | { readonly type: 'ended' }
  /** The connection of a live watch broke. */
  | { readonly type: 'cut'; readonly error: AppErrorBody }
  /** The connection is open, but neither it nor the server responds. */
  | { readonly type: 'stalled'; readonly error: AppErrorBody }
  /** Restart the watch from the same version. */
  | { readonly type: 'renewed' }
  /** The machine resumed from sleep or the session reconnected, so retry now. */
  | { readonly type: 'woken' }
  /** A streaming list did not complete: the server ignored `sendInitialEvents`, or a proxy interferes. */
  | { readonly type: 'endless' }
  /** An event or page could not be parsed. */
  | { readonly type: 'malformed'; readonly error: AppErrorBody }
  | { readonly type: 'failed'; readonly error: AppErrorBody }

export interface Memory {
  readonly canList: boolean
  readonly canWatch: boolean
  /** False once the server has rejected `sendInitialEvents`. */
  readonly canStream: boolean
  /** True when there is a version to watch from. */
  readonly hasVersion: boolean
  /** Consecutive failures. */
  readonly failures: number
  /** Consecutive relists without a stable watch in between. */
  readonly relists: number
}

/** The status to display. `keep` leaves it unchanged. */
export type Show =
  | { readonly type: 'keep' }
  /** Becomes stale unless the next step gets a response soon. */
  | { readonly type: 'staleSoon'; readonly error: AppErrorBody }
  | { readonly type: 'stale'; readonly error: AppErrorBody }
  | { readonly type: 'relisting'; readonly reason: AppErrorBody }
  | { readonly type: 'denied'; readonly error: AppErrorBody }
  | { readonly type: 'loginNeeded'; readonly error: AppErrorBody }
  | { readonly type: 'kindGone'; readonly error: AppErrorBody }
  | { readonly type: 'failed'; readonly error: AppErrorBody }

export interface Decision {
  readonly memory: Memory
  readonly show: Show
  readonly step: Step
  /**
   * The delay before the step. `backoff` grows with consecutive failures, starting near zero. `hold` waits
   * for a session or discovery change, and rechecks periodically.
   */
  readonly wait:
    | { readonly type: 'none' }
    | { readonly type: 'poll' }
    | { readonly type: 'pause'; readonly milliseconds: number }
    | {
        readonly type: 'backoff'
        readonly failures: number
        /** Caps the backoff for a reachable server that returns errors. */
        readonly atMost?: number
      }
    | { readonly type: 'hold'; readonly recheck: number }
}

/** There is no notification when a permission or kind is restored, so poll for it. */
const recheckDenied = 10_000
const recheckGone = 30_000

/** A server that returns errors can recover at any time, so keep retrying often. */
const faultRetryMost = 5000

const keep: Show = { type: 'keep' }
const atOnce = { type: 'none' } as const

/** Returns null if the resource cannot be listed. */
export function firstStep(memory: Memory): Step | null {
  if (!memory.canList) return null
  return memory.canWatch && memory.canStream ? 'stream' : memory.canWatch ? 'pages' : 'poll'
}

/** A connection that stays open this long resets the failure count. */
const soundAfter = 1000
const calmAfter = 30_000

/**
 * Chooses the next step.
 * @param openMs how long the previous step's connection was open
 */
export function decide(before: Memory, step: Step, outcome: Outcome, lived: number): Decision {
  const memory = settled(before, lived)
  switch (outcome.type) {
    case 'listed':
      return afterList(memory, step)
    case 'ended':
      return again(memory, lived, keep)
    case 'cut':
      return again(memory, lived, { type: 'staleSoon', error: outcome.error })
    case 'renewed':
    case 'woken':
      return {
        memory: { ...memory, failures: 0 },
        show: keep,
        step: resume(memory),
        // All streams of a context wake at the same moment.
        wait: outcome.type === 'woken' ? { type: 'backoff', failures: 0 } : atOnce,
      }
    case 'stalled':
      return { memory, show: { type: 'stale', error: outcome.error }, step: resume(memory), wait: atOnce }
    case 'endless':
      return { memory: { ...memory, canStream: false }, show: keep, step: 'pages', wait: atOnce }
    case 'malformed':
      return relist(memory, step, outcome.error)
    case 'failed':
      return afterFailure(memory, step, outcome.error)
    default:
      return assertNever(outcome)
  }
}

function settled(memory: Memory, lived: number): Memory {
  return {
    ...memory,
    failures: lived >= soundAfter ? 0 : memory.failures,
    relists: lived >= calmAfter ? 0 : memory.relists,
  }
}

/** Detects "Too large resource version", which means that storage was restored from an older state. */
export function isVersionAhead({ status, message, causes = [] }: AppErrorBody): boolean {
  return status === 504 && /too large resource version/i.test([message, ...causes].join('\n'))
}

function wentBack(error: AppErrorBody): AppErrorBody {
  return {
    ...error,
    kind: 'gone',
    message:
      "The API server's resourceVersion went backward, for example after a restore from backup. Reloading the list.",
    causes: [error.message],
  }
}

/** Backs off only after short-lived connections, to avoid a tight loop. */
function again(memory: Memory, lived: number, show: Show): Decision {
  const failures = lived >= soundAfter ? 0 : memory.failures + 1
  return {
    memory: { ...memory, failures },
    show,
    step: resume(memory),
    wait: { type: 'backoff', failures: Math.max(0, failures - 1) },
  }
}

function afterList(memory: Memory, step: Step): Decision {
  const next = { ...memory, failures: 0, hasVersion: memory.canWatch }
  return { memory: next, show: keep, step: resume(next), wait: step === 'poll' ? { type: 'poll' } : atOnce }
}

function resume(memory: Memory): Step {
  if (!memory.canWatch) return 'poll'
  return memory.hasVersion ? 'watch' : memory.canStream ? 'stream' : 'pages'
}

/** Relists while keeping the current rows. Repeated relists back off. */
function relist(memory: Memory, step: Step, reason: AppErrorBody): Decision {
  const isUnreadable = reason.kind === 'serverFault'
  const next = { ...memory, hasVersion: false, relists: memory.relists + 1 }
  return {
    memory: next,
    // One malformed response may be a fluke. Show an error after two in a row.
    show:
      isUnreadable && memory.relists > 0 ? { type: 'stale', error: reason } : { type: 'relisting', reason },
    step: step === 'pages' && memory.canWatch ? 'pages' : resume(next),
    wait: { type: 'backoff', failures: memory.relists },
  }
}

function afterFailure(memory: Memory, step: Step, error: AppErrorBody): Decision {
  switch (error.kind) {
    case 'denied':
      return afterDenial(memory, step, error)
    case 'gone':
      return error.status === 410 ? relist(memory, step, error) : kindGone(memory, error)
    case 'invalid':
      return afterRefusal(memory, step, error)
    case 'loginNeeded':
      return {
        memory: { ...memory, failures: 0 },
        show: { type: 'loginNeeded', error },
        step: resume(memory),
        wait: { type: 'hold', recheck: recheckDenied },
      }
    case 'throttled':
    case 'unreachable':
    case 'serverFault':
    case 'conflict':
      if (step === 'watch' && isVersionAhead(error)) return relist(memory, step, wentBack(error))
      return error.status === 405 ? afterRefusal(memory, step, error) : retry(memory, step, error)
    case 'badConfig':
    case 'notOpen':
    case 'cancelled':
    case 'internal':
      return failedUntilNews(memory, error)
    default:
      return assertNever(error.kind)
  }
}

function retry(memory: Memory, step: Step, error: AppErrorBody): Decision {
  // A restarted server may have an older store whose versions soon pass the last seen version. That cannot be
  // detected, so relist.
  const hasVersion = memory.hasVersion && error.reason !== 'ECONNREFUSED'
  const next = { ...memory, failures: memory.failures + 1, hasVersion }
  const seconds = error.retryAfterSeconds
  // A server that fails streaming lists may still serve pages, so alternate between them.
  const tryPages = step === 'stream' && error.kind === 'serverFault' && memory.failures % 2 === 1
  // A watch cache initializes on first use. If that fails, the message also includes a reason.
  const isStarting = error.message === 'storage is (re)initializing' && !hasVersion && memory.failures < 2
  return {
    memory: next,
    show: isStarting ? keep : { type: 'stale', error },
    step: tryPages ? 'pages' : resume(next),
    wait:
      seconds === undefined
        ? {
            type: 'backoff',
            failures: next.failures,
            ...(error.kind === 'serverFault' ? { atMost: faultRetryMost } : {}),
          }
        : { type: 'pause', milliseconds: Math.max(seconds, 1) * 1000 },
  }
}

/** Watch and list are separate permissions, so fall back to polling if only watch is forbidden. */
function afterDenial(memory: Memory, step: Step, error: AppErrorBody): Decision {
  if (step === 'stream') {
    const next = { ...memory, canStream: false }
    return { memory: next, show: keep, step: 'pages', wait: atOnce }
  }
  if (step === 'watch') {
    const next = { ...memory, canWatch: false }
    return { memory: next, show: keep, step: 'poll', wait: atOnce }
  }
  return {
    memory: { ...memory, failures: 0, hasVersion: false },
    show: { type: 'denied', error },
    step,
    wait: { type: 'hold', recheck: recheckDenied },
  }
}

function kindGone(memory: Memory, error: AppErrorBody): Decision {
  const next = { ...memory, failures: 0, hasVersion: false }
  return {
    memory: next,
    show: { type: 'kindGone', error },
    step: resume(next),
    wait: { type: 'hold', recheck: recheckGone },
  }
}

/** Handles 400, 405 and 422 by falling back to a simpler step. */
function afterRefusal(memory: Memory, step: Step, error: AppErrorBody): Decision {
  if (step === 'stream') {
    const next = { ...memory, canStream: false }
    return { memory: next, show: keep, step: 'pages', wait: atOnce }
  }
  if (step === 'watch' && error.status === 405) {
    const next = { ...memory, canWatch: false }
    return { memory: next, show: keep, step: 'poll', wait: atOnce }
  }
  if (step === 'watch') return relist(memory, step, error)
  return failedUntilNews(memory, error)
}

function failedUntilNews(memory: Memory, error: AppErrorBody): Decision {
  return {
    memory: { ...memory, failures: 0 },
    show: { type: 'failed', error },
    step: resume(memory),
    wait: { type: 'hold', recheck: recheckDenied },
  }
}
