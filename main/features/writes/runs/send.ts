import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ConsentedRequest, createConsent } from '#main/cluster/session/index.ts'
import { type Clock, pause } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { type KubeObject, omitUndefined, tryParseJsonExact } from '#shared/kube/index.ts'
import { isVersionConflict, maxVersionRetries } from '../plan/conflicts.ts'
import { readLive } from '../plan/dryRun.ts'
import { replacesLastApplied } from '../plan/lastApplied.ts'
import { applyPatchType } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
import { assertNoConcurrentChanges, type PreconditionField, withPrecondition } from './concurrentChanges.ts'
import {
  canVerifyOutcome,
  getFieldDigests,
  inferOutcome,
  isOutcomeUnknown,
  type WriteOutcome,
} from './outcome.ts'

export interface SendResult {
  readonly response: unknown
  readonly warnings: readonly string[]
  /** Set only if the response was lost. */
  readonly outcome?: WriteOutcome
  /** A summary of the response's status, duration and audit ID. */
  readonly responseSummary?: string
  /** The object just before the write. */
  readonly before: KubeObject | null
  /** Needed because `before` is also null if reading is forbidden. */
  readonly isCreated: boolean
}

/** Delays between reads after a lost response. The server may still be processing the write. */
const verifyDelaysMs = [0, 500, 1500, 3000, 6000, 10_000, 15_000, 25_000]
/** A write may be in flight, so require this many unchanged reads before reporting it as not applied. */
const requiredUnchangedReads = 4

/** The response was lost, and the write could not be confirmed. */
export class NoResponseError extends AppError {
  readonly outcome: WriteOutcome

  constructor(body: AppErrorBody, outcome: WriteOutcome) {
    super({ ...body, message: `${body.message} ${outcome.text}` })
    this.outcome = outcome
  }
}

/**
 * Sends a write, retrying version conflicts. If the response is lost, reads the object instead of resending.
 * @throws NoResponseError if the write cannot be confirmed, or AppError if the server rejects it
 */
export async function sendWrite(
  api: ApiClient,
  step: PlannedStep,
  onBeforeSend: () => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<SendResult> {
  const canRetry = step.request.refreshBody !== undefined || isApply(step.request)
  for (let attempt = 0; ; attempt++) {
    try {
      const precondition = attempt < attemptsBeforeUidFallback ? 'resourceVersion' : 'uid'
      return await sendAttempt(api, step, precondition, onBeforeSend, clock, signal)
    } catch (error) {
      // The next attempt rebuilds the request from the latest object.
      if (!canRetry || attempt >= maxVersionRetries || !isVersionConflict(error) || signal.aborted)
        throw error
    }
  }
}

/** A busy object may change during every request, so later attempts use only a UID precondition. */
const attemptsBeforeUidFallback = 3

const isApply = ({ contentType }: PlannedStep['request']): boolean => contentType === applyPatchType

async function sendAttempt(
  api: ApiClient,
  step: PlannedStep,
  precondition: PreconditionField,
  onBeforeSend: () => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<SendResult> {
  const { request, live } = step
  const { method, path, query, contentType, title } = request
  const before = await readCurrent(api, request, live, signal)
  assertNoConcurrentChanges(step, before)
  const refreshedBody = before === null ? undefined : request.refreshBody?.(before)
  const baseBody = refreshedBody ?? request.body
  // A resourceVersion in the last-applied annotation makes the next `kubectl apply` fail.
  const canAddPrecondition = isApply(request) && !replacesLastApplied(request, before)
  const conditionalBody =
    canAddPrecondition && before !== null && typeof baseBody === 'string'
      ? withPrecondition(baseBody, before, precondition)
      : null
  const body = conditionalBody ?? baseBody
  const write: ConsentedRequest = { method, path, ...omitUndefined({ query, contentType, body }) }
  onBeforeSend()
  try {
    const startedAt = clock.elapsed()
    const response = await api.session.request({
      ...write,
      accept: request.accept ?? 'application/json',
      purpose: title,
      // The session rejects any write that differs from its consent.
      consent: createConsent(write, title),
      retrySignal: signal,
    })
    const text = await response.text()
    return {
      response: tryParseJsonExact(text) ?? text,
      warnings: response.warnings,
      before,
      responseSummary: `Status ${response.status} in ${Math.round(clock.elapsed() - startedAt)} ms, audit ID ${response.headers['audit-id'] ?? 'none'}`,
      isCreated: response.status === 201,
    }
  } catch (error) {
    if (!isAppError(error) || !isOutcomeUnknown(error.body)) throw error
    const outcome = await verifyOutcome(api, step, before, clock, signal)
    if (outcome.state === 'applied')
      return { response: outcome.object ?? null, warnings: [], outcome, before, isCreated: before === null }
    throw new NoResponseError(error.body, outcome)
  }
}

/** Rereads the object, because inferring an outcome needs a fresher baseline than the plan's. */
async function readCurrent(
  api: ApiClient,
  request: PlannedStep['request'],
  live: KubeObject | null,
  signal: AbortSignal,
): Promise<KubeObject | null> {
  if (!canVerifyOutcome(request)) return live
  return readLive(api, request, signal).catch((error: unknown) => {
    // Ignore the error only if planning found no object. Otherwise a concurrent change could be missed.
    if (live === null && !request.isRewrite && !signal.aborted) return null
    throw error
  })
}

async function verifyOutcome(
  api: ApiClient,
  step: PlannedStep,
  before: KubeObject | null,
  clock: Clock,
  signal: AbortSignal,
): Promise<WriteOutcome> {
  const { request } = step
  if (!canVerifyOutcome(request))
    return { state: 'unknown', text: 'The result of this request cannot be verified.' }
  let unchangedReads = 0
  let lastOutcome: WriteOutcome = {
    state: 'unknown',
    text: 'The result is unknown because the object could not be read from the API server.',
  }
  for (const delayMs of verifyDelaysMs) {
    await pause(clock, delayMs, signal)
    // After cancellation, return as soon as any outcome is known.
    if (signal.aborted && lastOutcome.state !== 'unknown') return lastOutcome
    try {
      const current = await readLive(api, request)
      lastOutcome = inferOutcome(request, before, current, getFieldDigests(step))
      if (lastOutcome.state === 'applied') return { ...lastOutcome, object: current }
    } catch {
      // The server is still unreachable. Try again after the next delay.
      continue
    }
    if (lastOutcome.state !== 'notApplied') return lastOutcome
    if (++unchangedReads >= requiredUnchangedReads) return lastOutcome
  }
  return lastOutcome
}
