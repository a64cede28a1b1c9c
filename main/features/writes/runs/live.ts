import { randomUUID } from 'node:crypto'
import { type Clock, Observable, type Timer } from '#shared/async/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Run, RunStep, StepPhase } from '#shared/ipc/index.ts'
import type { KeptPlan } from '../plan/plans.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { Executor, RunHandle } from '../types.ts'
import { type Sent, Unanswered } from './send.ts'

export interface RunSources {
  readonly clock: Clock
  /** Sends a step and records it in the history. */
  readonly send: (step: PlannedStep, signal: AbortSignal) => Promise<Sent & { readonly entry?: string }>
  readonly execute: Executor
  readonly onBug: (error: unknown) => void
  /** Called each time the run ends, including after a resume. */
  readonly ended: (run: LiveRun) => void
}

const phases: readonly StepPhase[] = [
  ...(['waiting', 'sending', 'done', 'unchanged', 'failed', 'held', 'unknown', 'skipped'] as const),
]
const tellMillis = 40
/** Larger responses are not kept. Measured in JSON characters. */
const mostAnswer = 4_000_000

/** Executes a plan and tracks the result of each step. */
export class LiveRun {
  readonly state: Observable<Run>
  readonly plan: KeptPlan
  readonly #sources: RunSources
  readonly #answers = new Map<number, unknown>()
  readonly #steps: RunStep[]
  #stop = new AbortController()
  #work: Promise<void> = Promise.resolve()
  #telling: Timer | null = null

  /** @param only indices of the steps to send, or null for all */
  constructor(plan: KeptPlan, only: readonly number[] | null, sources: RunSources) {
    this.plan = plan
    this.#sources = sources
    const chosen = only === null ? null : new Set(only)
    this.#steps = initialSteps(plan.steps, chosen)
    const { title, context } = plan.plan
    const head = { id: randomUUID(), title, context, startedAt: sources.clock.now() }
    this.state = new Observable<Run>({ ...head, phase: 'running', ...this.#tail(), canResume: false })
    this.#start(this.#waiting())
  }

  get id(): string {
    return this.state.get().id
  }

  /** Stops sending and waits for in-flight requests. */
  async cancel(): Promise<void> {
    this.#stop.abort()
    await this.#work
  }

  /**
   * Marks the remaining steps as retried by another run.
   * @throws AppError if this run has progressed since `expected`
   */
  handOver(seen: Run): void {
    const { phase, endedAt, canResume } = this.state.get()
    if (phase === 'running' || endedAt !== seen.endedAt || !canResume)
      throw new AppError({
        kind: 'conflict',
        reason: 'RunWentOn',
        message:
          'Cannot retry: the status of the original requests changed after you opened this review. Check their results, then try again.',
      })
    for (const step of leftOf(seen))
      this.#set(step.index, { ...step, phase: 'skipped', note: 'Retried in a later change.' })
    this.#tell({ canResume: false })
  }

  /** Sends the remaining steps. */
  resume(): void {
    if (this.state.get().phase === 'running') return
    this.#stop = new AbortController()
    for (const step of this.#steps) if (step.phase === 'held') this.#set(step.index, { phase: 'waiting' })
    const { endedAt: _ended, ...run } = this.state.get()
    this.state.set({ ...run, phase: 'running', ...this.#tail(), canResume: false })
    this.#start(this.#waiting())
  }

  /**
   * Returns a response only once, because it may contain a token.
   * @throws AppError `gone`
   */
  answer(index: number): unknown {
    const step = this.#steps[index]
    if (step === undefined || !this.#answers.has(index))
      throw new AppError({ kind: 'gone', message: 'The response is no longer available.' })
    const answer = this.#answers.get(index)
    this.#answers.delete(index)
    this.#steps[index] = { ...step, hasAnswer: false }
    this.#tell()
    return answer
  }

  #waiting(): readonly number[] {
    return this.#steps.filter(({ phase }) => phase === 'waiting').map(({ index }) => index)
  }

  #start(indices: readonly number[]): void {
    const { signal } = this.#stop
    this.#work = this.#run(indices, signal)
  }

  async #run(indices: readonly number[], signal: AbortSignal): Promise<void> {
    const handle: RunHandle = {
      send: index => this.#send(index, signal),
      set: (index, state) => this.#set(index, state),
      phase: index => this.#steps[index]?.phase ?? 'skipped',
    }
    try {
      const requests = this.plan.steps.map(({ request }) => request)
      await (this.plan.wanted.execute ?? this.#sources.execute)(handle, requests, signal, indices)
    } catch (error) {
      // Cancellation is expected, and an AppError is already recorded on its step.
      if (!signal.aborted && !isAppError(error)) this.#sources.onBug(error)
    }
    this.#end(signal.aborted)
  }

  #end(isCancelled: boolean): void {
    const counts = countsOf(this.#steps)
    const isLeft = counts.waiting + counts.held + counts.sending > 0
    const hasFailed = counts.failed + counts.unknown > 0
    const phase = isCancelled && isLeft ? 'cancelled' : hasFailed || isLeft ? 'failed' : 'done'
    const canResume = isLeft || counts.failed > 0
    this.#tell({ phase, endedAt: this.#sources.clock.now(), canResume })
    this.#sources.ended(this)
  }

  async #send(
    index: number,
    signal: AbortSignal,
  ): Promise<{ readonly answer: unknown; readonly warnings: readonly string[] }> {
    const planned = this.plan.steps[index]
    if (planned === undefined) throw new Error(`step ${index} does not exist`)
    if (signal.aborted) throw new AppError({ kind: 'cancelled', message: 'The operation was canceled.' })
    this.#set(index, { phase: 'sending' })
    try {
      const { answer, warnings, outcome, entry, receipt = '' } = await this.#sources.send(planned, signal)
      const isKept = planned.request.keepsAnswer === true && JSON.stringify(answer).length <= mostAnswer
      if (isKept) this.#answers.set(index, answer)
      const note =
        outcome === undefined
          ? isKept
            ? receipt
            : ''
          : `The connection was lost before the response arrived. ${outcome.text}`
      this.#set(
        index,
        { phase: 'done', ...(note === '' ? {} : { note }) },
        { warnings, hasAnswer: isKept, ...(entry === undefined ? {} : { entry }) },
      )
      return { answer, warnings }
    } catch (error) {
      if (!isAppError(error)) throw error
      const isUnknown = error instanceof Unanswered && error.outcome.state === 'unknown'
      if (error.body.kind === 'cancelled' && !(error instanceof Unanswered))
        this.#set(index, { phase: 'waiting' })
      else this.#set(index, { phase: isUnknown ? 'unknown' : 'failed', error: error.body })
      throw error
    }
  }

  #set(
    index: number,
    {
      phase,
      note,
      error,
    }: { readonly phase: StepPhase; readonly note?: string; readonly error?: AppErrorBody },
    more: Partial<RunStep> = {},
  ): void {
    const step = this.#steps[index]
    if (step === undefined) return
    const { note: _note, error: _error, ...kept } = step
    const next = {
      ...kept,
      ...more,
      phase,
      ...(note === undefined ? {} : { note }),
      ...(error === undefined ? {} : { error }),
    }
    this.#steps[index] = next
    this.#tellSoon()
  }

  /** Throttles updates, with a longer interval for larger runs. */
  #tellSoon(): void {
    const millis = Math.max(tellMillis, this.#steps.length / 10)
    this.#telling ??= this.#sources.clock.after(millis, () => this.#tell())
  }

  #tell(more: Partial<Run> = {}): void {
    this.#telling?.cancel()
    this.#telling = null
    this.state.set({ ...this.state.get(), ...this.#tail(), ...more })
  }

  #tail(): Pick<Run, 'steps' | 'counts'> {
    return { steps: [...this.#steps], counts: countsOf(this.#steps) }
  }
}

/** A change of field ownership is sent if and only if the write that it belongs to is sent. */
function initialSteps(steps: readonly PlannedStep[], chosen: ReadonlySet<number> | null): RunStep[] {
  const sentOrigins = new Set(
    steps
      .filter(planned => !planned.step.isOwnershipOnly && firstStep(planned, chosen).phase === 'waiting')
      .map(({ request }) => request.origin),
  )
  return steps.map(planned => {
    if (!planned.step.isOwnershipOnly) return firstStep(planned, chosen)
    const step = firstStep(planned, null)
    return sentOrigins.has(planned.request.origin) ? step : { ...step, phase: 'unchanged' }
  })
}

/** A step that failed its dry run is not sent. */
function firstStep({ step }: PlannedStep, chosen: ReadonlySet<number> | null): RunStep {
  const { index, title, ref, problem, isUnchanged } = step
  const kept = { index, title, ref, warnings: [], hasAnswer: false }
  if (chosen?.has(index) === false) return { ...kept, phase: 'skipped' }
  if (problem !== undefined) return { ...kept, phase: 'failed', error: problem }
  return { ...kept, phase: isUnchanged ? 'unchanged' : 'waiting' }
}

/** Excludes steps with an unknown outcome, which could otherwise be applied twice. */
export function leftOf({ steps }: Run): readonly RunStep[] {
  return steps.filter(({ phase }) => ['waiting', 'held', 'failed'].includes(phase))
}

function countsOf(steps: readonly RunStep[]): Run['counts'] {
  const counts = Object.fromEntries(phases.map(phase => [phase, 0])) as Record<StepPhase, number>
  for (const { phase } of steps) counts[phase]++
  return counts
}
