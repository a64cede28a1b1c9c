import { randomUUID } from 'node:crypto'
import { type Clock, Observable, type Timer } from '#shared/async/index.ts'
import { appError, isAppError } from '#shared/errors/index.ts'
import type { Run, RunStep, StepPhase } from '#shared/ipc/index.ts'
import { redactError, redactMessages } from '../plan/display.ts'
import type { StoredPlan } from '../plan/plans.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { Executor, RunHandle } from '../types.ts'
import { withFollowUps } from './execute.ts'
import { NoResponseError, type SendResult } from './send.ts'

export interface RunDependencies {
  readonly clock: Clock
  /** Sends a step and records it in the history. Returns the history entry's ID if it can be undone. */
  readonly send: (
    step: PlannedStep,
    signal: AbortSignal,
  ) => Promise<SendResult & { readonly entryId?: string }>
  readonly execute: Executor
  readonly onInternalError: (error: unknown) => void
  /** Called each time the run ends, including after a resume. */
  readonly onEnd: (run: LiveRun) => void
}

const phases = ['waiting', 'sending', 'done', 'unchanged', 'failed', 'blocked', 'unknown', 'skipped'] as const
const minPublishIntervalMs = 40
/** Larger responses are not kept. Measured in JSON characters. */
const maxResponseLength = 4_000_000

/** Executes a plan and tracks the result of each step. */
export class LiveRun {
  readonly state: Observable<Run>
  readonly storedPlan: StoredPlan
  readonly #deps: RunDependencies
  readonly #responses = new Map<number, unknown>()
  readonly #steps: RunStep[]
  #abortController = new AbortController()
  #execution: Promise<void> = Promise.resolve()
  #publishTimer: Timer | null = null

  /** @param selectedSteps indices of the steps to send, or null for all */
  constructor(plan: StoredPlan, selectedSteps: readonly number[] | null, deps: RunDependencies) {
    this.storedPlan = plan
    this.#deps = deps
    const selected = selectedSteps === null ? null : new Set(selectedSteps)
    this.#steps = createInitialSteps(plan.steps, selected)
    const { title, context } = plan.plan
    const base = { id: randomUUID(), title, context, startedAt: deps.clock.now() }
    this.state = new Observable<Run>({ ...base, phase: 'running', ...this.#getProgress(), canResume: false })
    this.#start()
  }

  get id(): string {
    return this.state.get().id
  }

  /** Stops sending and waits for in-flight requests. */
  async cancel(): Promise<void> {
    this.#abortController.abort()
    await this.#execution
  }

  /**
   * Marks the remaining steps as retried by another run.
   * @throws AppError if this run has progressed since `expected`
   */
  markRetried(expected: Run): void {
    const { phase, endedAt, canResume } = this.state.get()
    if (phase === 'running' || endedAt !== expected.endedAt || !canResume)
      throw appError(
        'conflict',
        'Cannot retry: the status of the original requests changed after you opened this review. Check their results, then try again.',
        'StaleRetry',
      )
    for (const step of getRetryableSteps(expected))
      this.#updateStep(step.index, { ...step, phase: 'skipped', note: 'Retried in a later change.' })
    this.#publish({ canResume: false })
  }

  /** Sends the remaining steps. */
  resume(): void {
    if (this.state.get().phase === 'running') return
    this.#abortController = new AbortController()
    for (const step of this.#steps)
      if (step.phase === 'blocked') this.#updateStep(step.index, { phase: 'waiting' })
    const { endedAt: _endedAt, ...run } = this.state.get()
    this.state.set({ ...run, phase: 'running', ...this.#getProgress(), canResume: false })
    this.#start()
  }

  /**
   * Returns a response only once, because it may contain a token.
   * @throws AppError `gone`
   */
  takeResponse(index: number): unknown {
    const step = this.#steps[index]
    if (step === undefined || !this.#responses.has(index))
      throw appError('gone', 'The response is no longer available.')
    const response = this.#responses.get(index)
    this.#responses.delete(index)
    this.#steps[index] = { ...step, hasResponse: false }
    this.#publish()
    return response
  }

  #start(): void {
    const indices = this.#steps.filter(({ phase }) => phase === 'waiting').map(({ index }) => index)
    this.#execution = this.#run(indices, this.#abortController.signal)
  }

  async #run(indices: readonly number[], signal: AbortSignal): Promise<void> {
    const handle: RunHandle = {
      send: index => this.#send(index, signal),
      setState: (index, state) => this.#updateStep(index, state),
      getPhase: index => this.#steps[index]?.phase ?? 'skipped',
    }
    try {
      const requests = this.storedPlan.steps.map(({ request }) => request)
      const execute = withFollowUps(this.storedPlan.input.execute ?? this.#deps.execute, this.#deps.execute)
      await execute(handle, requests, signal, indices)
    } catch (error) {
      // Cancellation is expected, and an AppError is already recorded on its step.
      if (!signal.aborted && !isAppError(error)) this.#deps.onInternalError(error)
    }
    this.#end(signal.aborted)
  }

  #end(isCanceled: boolean): void {
    const counts = countByPhase(this.#steps)
    const hasRemaining = counts.waiting + counts.blocked + counts.sending > 0
    const hasFailed = counts.failed + counts.unknown > 0
    const phase = isCanceled && hasRemaining ? 'cancelled' : hasFailed || hasRemaining ? 'failed' : 'done'
    const canResume = hasRemaining || counts.failed > 0
    this.#publish({ phase, endedAt: this.#deps.clock.now(), canResume })
    this.#deps.onEnd(this)
  }

  async #send(index: number, signal: AbortSignal): Promise<Pick<SendResult, 'response' | 'warnings'>> {
    const planned = this.storedPlan.steps[index]
    if (planned === undefined) throw new Error(`step ${index} does not exist`)
    if (signal.aborted) throw appError('cancelled', 'The operation was canceled.')
    this.#updateStep(index, { phase: 'sending' })
    try {
      const result = await this.#deps.send(planned, signal)
      const { response, warnings, outcome, entryId, responseSummary = '' } = result
      const shouldKeepResponse =
        planned.request.keepResponse === true && JSON.stringify(response).length <= maxResponseLength
      if (shouldKeepResponse) this.#responses.set(index, response)
      const summary = shouldKeepResponse ? responseSummary : ''
      const note = outcome ? `The connection was lost before the response arrived. ${outcome.text}` : summary
      this.#updateStep(index, {
        phase: 'done',
        ...(note === '' ? {} : { note }),
        warnings,
        hasResponse: shouldKeepResponse,
        ...(entryId === undefined ? {} : { entryId }),
      })
      return { response, warnings }
    } catch (error) {
      if (!isAppError(error)) throw error
      const isUnknown = error instanceof NoResponseError && error.outcome.state === 'unknown'
      if (error.body.kind === 'cancelled' && !(error instanceof NoResponseError))
        this.#updateStep(index, { phase: 'waiting' })
      else this.#updateStep(index, { phase: isUnknown ? 'unknown' : 'failed', error: error.body })
      throw error
    }
  }

  #updateStep(index: number, state: Pick<RunStep, 'phase'> & Partial<RunStep>): void {
    const step = this.#steps[index]
    const planned = this.storedPlan.steps[index]
    if (step === undefined || planned === undefined) return
    const { request, live } = planned
    const { note: _note, error: _error, ...rest } = step
    this.#steps[index] = {
      ...rest,
      ...state,
      ...(state.error && { error: redactError(state.error, request, live) }),
      ...(state.warnings && { warnings: redactMessages(state.warnings, request, live) }),
    }
    this.#schedulePublish()
  }

  /** Throttles updates, with a longer interval for larger runs. */
  #schedulePublish(): void {
    const delayMs = Math.max(minPublishIntervalMs, this.#steps.length / 10)
    this.#publishTimer ??= this.#deps.clock.after(delayMs, () => this.#publish())
  }

  #publish(changes: Partial<Run> = {}): void {
    this.#publishTimer?.cancel()
    this.#publishTimer = null
    this.state.set({ ...this.state.get(), ...this.#getProgress(), ...changes })
  }

  #getProgress(): Pick<Run, 'steps' | 'counts'> {
    return { steps: [...this.#steps], counts: countByPhase(this.#steps) }
  }
}

/** Creates the run's steps. A step that only changes field ownership is sent only with its related write. */
function createInitialSteps(steps: readonly PlannedStep[], selected: ReadonlySet<number> | null): RunStep[] {
  const sentSourceIds = new Set(
    steps
      .filter(planned => !planned.step.isOwnershipOnly && toRunStep(planned, selected).phase === 'waiting')
      .map(({ request }) => request.sourceId),
  )
  return steps.map(planned => {
    if (!planned.step.isOwnershipOnly) return toRunStep(planned, selected)
    const step = toRunStep(planned, null)
    return sentSourceIds.has(planned.request.sourceId) ? step : { ...step, phase: 'unchanged' }
  })
}

/** A step that failed its dry run is not sent. */
function toRunStep({ step }: PlannedStep, selected: ReadonlySet<number> | null): RunStep {
  const { index, title, ref, problem, isUnchanged } = step
  const base = { index, title, ref, warnings: [], hasResponse: false }
  if (selected?.has(index) === false) return { ...base, phase: 'skipped' }
  if (problem !== undefined) return { ...base, phase: 'failed', error: problem }
  return { ...base, phase: isUnchanged ? 'unchanged' : 'waiting' }
}

/** Excludes steps with an unknown outcome, which could otherwise be applied twice. */
export function getRetryableSteps({ steps }: Run): readonly RunStep[] {
  return steps.filter(({ phase }) => ['waiting', 'blocked', 'failed'].includes(phase))
}

function countByPhase(steps: readonly RunStep[]): Run['counts'] {
  const counts = Object.fromEntries(phases.map(phase => [phase, 0])) as Record<StepPhase, number>
  for (const { phase } of steps) counts[phase]++
  return counts
}
