import type { ApiClient } from '#main/cluster/api/index.ts'
import { type ConsentedRequest, consentTo } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { type KubeObject, tryParseExact } from '#shared/kube/index.ts'
import { readLive } from '../plan/ask.ts'
import { isVersionConflict, maxVersionRetries } from '../plan/conflicts.ts'
import { replacesLastApplied } from '../plan/lastApplied.ts'
import { applyType } from '../plan/place.ts'
import type { PlannedStep } from '../plan/step.ts'
import { canBeFoundOut, marksOf, mayBeDone, type Outcome, outcomeOf } from './outcome.ts'
import { type Binding, boundTo, refuseOvertaken } from './overtaken.ts'
import { pause } from './usable.ts'

export interface Sent {
  readonly answer: unknown
  readonly warnings: readonly string[]
  /** Set only if the response was lost. */
  readonly outcome?: Outcome
  /** A summary of the response's status, duration and audit ID. */
  readonly receipt?: string
  /** The object just before the write. */
  readonly before: KubeObject | null
  /** Needed because `before` is also null if reading is forbidden. */
  readonly isCreated: boolean
}

/** Delays between reads after a lost response. The server may still be processing the write. */
const lookAgain = [0, 500, 1500, 3000, 6000, 10_000, 15_000, 25_000]
/** A write may be in flight, so require this many unchanged reads before reporting it as not applied. */
const untouchedLooks = 4

/** The response was lost, and the write could not be confirmed. */
export class Unanswered extends AppError {
  readonly outcome: Outcome

  constructor(body: AppErrorBody, outcome: Outcome) {
    super({ ...body, message: `${body.message} ${outcome.text}` })
    this.outcome = outcome
  }
}

/**
 * Sends a write at most once, with a consent that matches it byte for byte. If the response is lost, reads
 * the object to determine the outcome.
 * @throws NoResponseError if the write cannot be confirmed, or AppError if the server rejects it
 */
export async function sendOnce(
  api: ApiClient,
  step: PlannedStep,
  onLeaving: () => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<Sent> {
  const isRenewed = step.request.renewed !== undefined || isApply(step.request)
  for (let tries = 0; ; tries++) {
    try {
      return await send(api, step, tries < boundTries ? 'resourceVersion' : 'uid', onLeaving, clock, signal)
    } catch (error) {
      // The next attempt rebuilds the request from the latest object.
      if (!isRenewed || tries >= maxVersionRetries || !isVersionConflict(error) || signal.aborted) throw error
    }
  }
}

/** A busy object may change during every request, so later attempts use only a UID precondition. */
const boundTries = 3

const isApply = ({ contentType }: PlannedStep['request']): boolean => contentType === applyType

async function send(
  api: ApiClient,
  step: PlannedStep,
  binding: Binding,
  onLeaving: () => void,
  clock: Clock,
  signal: AbortSignal,
): Promise<Sent> {
  const { request, live } = step
  const { method, path, query, contentType, title } = request
  const before = await presentOf(api, request, live, signal)
  refuseOvertaken(step, before)
  const renewed = before === null ? undefined : request.renewed?.(before)
  const asked = renewed ?? request.body
  // A resourceVersion in the last-applied annotation makes the next `kubectl apply` fail.
  const canBind = isApply(request) && !replacesLastApplied(request, before)
  const bound =
    canBind && before !== null && typeof asked === 'string' ? boundTo(asked, before, binding) : null
  const body = bound ?? asked
  const write: ConsentedRequest = {
    ...{ method, path },
    ...(query === undefined ? {} : { query }),
    ...(contentType === undefined ? {} : { contentType }),
    ...(body === undefined ? {} : { body }),
  }
  onLeaving()
  try {
    const began = clock.elapsed()
    const answer = await api.session.request({
      ...write,
      accept: request.accept ?? 'application/json',
      purpose: title,
      consent: consentTo(write, title),
      retrySignal: signal,
    })
    const text = await answer.text()
    return {
      answer: tryParseExact(text) ?? text,
      warnings: answer.warnings,
      before,
      receipt: `Status ${answer.status} in ${Math.round(clock.elapsed() - began)} ms, audit ID ${answer.headers['audit-id'] ?? 'none'}`,
      isCreated: answer.status === 201,
    }
  } catch (error) {
    if (!isAppError(error) || !mayBeDone(error.body)) throw error
    const outcome = await findOut(api, step, before, clock, signal)
    if (outcome.state === 'done')
      return { answer: outcome.object ?? null, warnings: [], outcome, before, isCreated: before === null }
    throw new Unanswered(error.body, outcome)
  }
}

/** Rereads the object, because inferring an outcome needs a fresher baseline than the plan's. */
async function presentOf(
  api: ApiClient,
  request: PlannedStep['request'],
  live: KubeObject | null,
  signal: AbortSignal,
): Promise<KubeObject | null> {
  if (!canBeFoundOut(request)) return live
  return readLive(api, request, signal).catch((error: unknown) => {
    // Send without a read only if planning had no object either. Otherwise a change could be missed.
    if (live === null && !signal.aborted) return null
    throw error
  })
}

async function findOut(
  api: ApiClient,
  step: PlannedStep,
  before: KubeObject | null,
  clock: Clock,
  signal: AbortSignal,
): Promise<Outcome> {
  const { request } = step
  if (!canBeFoundOut(request))
    return { state: 'unknown', text: 'The result of this request cannot be verified.' }
  let untouched = 0
  let last: Outcome = {
    state: 'unknown',
    text: 'The result is unknown because the object could not be read from the API server.',
  }
  for (const wait of lookAgain) {
    await pause(clock, wait, signal).catch(() => undefined)
    // After cancellation, return as soon as any outcome is known.
    if (signal.aborted && last.state !== 'unknown') return last
    try {
      const now = await readLive(api, request)
      last = outcomeOf(request, before, now, marksOf(step))
      if (last.state === 'done') return { ...last, object: now }
    } catch {
      // The server is still unreachable. Try again after the next delay.
      continue
    }
    if (last.state !== 'notDone') return last
    if (++untouched >= untouchedLooks) return last
  }
  return last
}
