import type { ApiClient } from '#main/cluster/api/index.ts'
import { Observable } from '#shared/async/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import type { RunSummary } from '#shared/ipc/index.ts'
import { entryOf } from '../history/entry.ts'
import type { Journal } from '../history/journal.ts'
import { askDryRun, isDryRunRejection } from '../plan/ask.ts'
import { conflictsOf } from '../plan/conflicts.ts'
import { bodyOf } from '../plan/place.ts'
import type { KeptPlan } from '../plan/plans.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { WritesSources } from '../types.ts'
import { inOrder } from './execute.ts'
import { LiveRun } from './live.ts'
import { type Sent, sendOnce, Unanswered } from './send.ts'
import { untilUsable } from './usable.ts'

const mostEnded = 50

const unanswered = {
  outcome: 'unknown',
  error: { kind: 'unreachable', message: 'The request was sent, but no response was received.' },
} as const

export interface RunsSources extends WritesSources {
  readonly journal: Journal
  readonly ended: (run: LiveRun) => void
}

/** Tracks active and recently finished runs. */
export class Runs {
  readonly summaries = new Observable<readonly RunSummary[]>([])
  readonly #sources: RunsSources
  readonly #runs = new Map<string, LiveRun>()

  constructor(sources: RunsSources) {
    this.#sources = sources
  }

  start(plan: KeptPlan, only: readonly number[] | null): LiveRun {
    const sources = this.#sources
    const { context } = plan.plan
    const run = new LiveRun(plan, only, {
      clock: sources.clock,
      onBug: sources.onBug,
      ended: sources.ended,
      send: (step, signal) => this.#send(step, signal),
      execute: inOrder((request, signal, held) =>
        untilUsable(sources.contexts.get(context), request, signal, held, sources.clock),
      ),
    })
    this.#runs.set(run.id, run)
    run.state.subscribe(() => this.#tell())
    this.#forgetOldest()
    this.#tell()
    return run
  }

  /** @throws AppError `gone` */
  find(id: string): LiveRun {
    const run = this.#runs.get(id)
    if (run !== undefined) return run
    throw new AppError({
      kind: 'gone',
      message: 'These results are no longer available. See the change history.',
    })
  }

  /** Does nothing if the run is still active. */
  forget(id: string): void {
    if (this.#runs.get(id)?.state.get().phase === 'running') return
    this.#runs.delete(id)
    this.#tell()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#runs.values()].map(run => run.cancel()))
  }

  #forgetOldest(): void {
    const ended = [...this.#runs.values()].filter(run => run.state.get().phase !== 'running')
    for (const run of ended.slice(0, -mostEnded)) this.#runs.delete(run.id)
  }

  #tell(): void {
    this.summaries.set(
      [...this.#runs.values()].map(run => {
        const { steps: _steps, ...summary } = run.state.get()
        return summary
      }),
    )
  }

  /**
   * Sends a step and records it in the history.
   * @throws AppError
   */
  async #send(step: PlannedStep, signal: AbortSignal): Promise<Sent & { readonly entry?: string }> {
    const { contexts, clock, journal } = this.#sources
    if (step.request.problem !== undefined) throw new AppError(step.step.problem ?? step.request.problem)
    const api = contexts.get(step.step.context)
    await this.#refuseOtherConflicts(api, step, signal)
    let id: string | undefined
    // Record before sending, so that the history has the write even if the app exits before the response.
    const onLeaving = (): void => {
      if (!api.session.isProtected) id ??= journal.add(entryOf(step, unanswered, this.#sources))
    }
    try {
      const sent = await sendOnce(api, step, onLeaving, clock, signal)
      const entry = entryOf(step, { outcome: 'done', sent }, this.#sources)
      id = journal.add(entry, id)
      return entry.canUndo ? { ...sent, entry: id } : sent
    } catch (error) {
      if (isAppError(error) && id !== undefined) {
        const outcome =
          error instanceof Unanswered && error.outcome.state === 'unknown' ? 'unknown' : 'failed'
        journal.add(entryOf(step, { outcome, error: error.body }, this.#sources), id)
      }
      throw error
    }
  }

  /** A forced apply may override only the reviewed conflicts. Any new conflict fails it. */
  async #refuseOtherConflicts(
    api: ApiClient,
    { request, live }: PlannedStep,
    signal: AbortSignal,
  ): Promise<void> {
    const { takes } = request
    if (takes === undefined) return
    const { force: _force, ...query } = request.query ?? {}
    try {
      await askDryRun(api, { ...request, query }, this.#sources, signal)
    } catch (error) {
      if (!isAppError(error)) throw error
      // The API server checks for conflicts before it calls webhooks.
      if (isDryRunRejection(error.body)) return
      const conflicts = conflictsOf(error.body, bodyOf(request), live)
      const others = conflicts.filter(({ field }) => !takes.includes(field))
      if (conflicts.length > 0 && others.length === 0) return
      throw error
    }
  }
}
