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
  /** What was read where the answer was lost; absent where it came. */
  readonly outcome?: Outcome
  /** Status, time and audit id of the answer, in words. */
  readonly receipt?: string
  /** As it was right before. */
  readonly before: KubeObject | null
  /** There was none: `before` is also null where it may not be read. */
  readonly isCreated: boolean
}

/** Milliseconds after which an object is read once more to find out; a server may still be at it. */
const lookAgain = [0, 500, 1500, 3000, 6000, 10_000, 15_000, 25_000]
/** So often an object must look untouched, that a write counts as not carried out: it may be on its way. */
const untouchedLooks = 4

/** A write whose answer was lost, and that reading does not explain. */
export class Unanswered extends AppError {
  readonly outcome: Outcome

  constructor(body: AppErrorBody, outcome: Outcome) {
    super({ ...body, message: `${body.message} ${outcome.text}` })
    this.outcome = outcome
  }
}

/**
 * Sends one request, once, by a consent equal to the byte. Where its answer is lost, the object is read until it tells
 * what became of it.
 * @param onLeaving told right before a request leaves
 * @throws Unanswered where that was not to be found out, or the write was not carried out; AppError what the server says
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

/** An object may change faster than a request travels. After so many tries an apply is checked beforehand only. */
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

/** As it is right before sending: by that alone a lost answer is found out. What was planned is older. */
async function presentOf(
  api: ApiClient,
  request: PlannedStep['request'],
  live: KubeObject | null,
  signal: AbortSignal,
): Promise<KubeObject | null> {
  if (!canBeFoundOut(request)) return live
  return readLive(api, request, signal).catch((error: unknown) => {
    // What could not be read when it was planned is sent unseen; all else is not, since others may have changed it.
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
    // A run that is cancelled still has to tell what it did, as soon as it can.
    if (signal.aborted && last.state !== 'unknown') return last
    try {
      const now = await readLive(api, request)
      last = outcomeOf(request, before, now, marksOf(step))
      if (last.state === 'done') return { ...last, object: now }
    } catch {
      // Not reachable yet: the next look may be.
      continue
    }
    if (last.state !== 'notDone') return last
    if (++untouched >= untouchedLooks) return last
  }
  return last
}
