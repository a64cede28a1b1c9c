import { type ApiClient, isDryRunRejection } from '#main/cluster/api/index.ts'
import { Observable } from '#shared/async/index.ts'
import { AppError, appError, isAppError } from '#shared/errors/index.ts'
import type { RunSummary } from '#shared/ipc/index.ts'
import { createHistoryEntry } from '../history/entry.ts'
import type { WriteHistory } from '../history/writeHistory.ts'
import { parseConflicts } from '../plan/conflicts.ts'
import { sendDryRun } from '../plan/dryRun.ts'
import type { StoredPlan } from '../plan/plans.ts'
import { parseRequestBody } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { WritesDependencies } from '../types.ts'
import { createOrderedExecutor } from './execute.ts'
import { LiveRun } from './liveRun.ts'
import { NoResponseError, type SendResult, sendWrite } from './send.ts'
import { waitUntilReady } from './waitUntilReady.ts'

const maxFinishedRuns = 50

const noResponseResult = {
  outcome: 'unknown',
  error: { kind: 'unreachable', message: 'The request was sent, but no response was received.' },
} as const

export interface RunRegistryDependencies extends WritesDependencies {
  readonly history: WriteHistory
  readonly onEnd: (run: LiveRun) => void
}

/** Tracks active and recently finished runs. A run is one execution of a write plan. */
export class RunRegistry {
  readonly summaries = new Observable<readonly RunSummary[]>([])
  readonly #deps: RunRegistryDependencies
  readonly #runs = new Map<string, LiveRun>()

  constructor(deps: RunRegistryDependencies) {
    this.#deps = deps
  }

  start(plan: StoredPlan, selectedSteps: readonly number[] | null): LiveRun {
    const deps = this.#deps
    const { context } = plan.plan
    const run = new LiveRun(plan, selectedSteps, {
      clock: deps.clock,
      onInternalError: deps.onInternalError,
      onEnd: deps.onEnd,
      send: (step, signal) => this.#send(step, plan.steps, signal),
      execute: createOrderedExecutor((request, signal, onWaiting) =>
        waitUntilReady(deps.contexts.get(context), request, signal, onWaiting, deps.clock),
      ),
    })
    this.#runs.set(run.id, run)
    run.state.subscribe(() => this.#publish())
    this.#pruneFinished()
    this.#publish()
    return run
  }

  /** @throws AppError `gone` */
  find(id: string): LiveRun {
    const run = this.#runs.get(id)
    if (run !== undefined) return run
    throw appError('gone', 'These results are no longer available. See the change history.')
  }

  /** Does nothing if the run is still active. */
  remove(id: string): void {
    if (this.#runs.get(id)?.state.get().phase === 'running') return
    this.#runs.delete(id)
    this.#publish()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#runs.values()].map(run => run.cancel()))
  }

  #pruneFinished(): void {
    const finished = [...this.#runs.values()].filter(run => run.state.get().phase !== 'running')
    for (const run of finished.slice(0, -maxFinishedRuns)) this.#runs.delete(run.id)
  }

  #publish(): void {
    this.summaries.set(
      [...this.#runs.values()].map(run => {
        const { steps: _steps, ...summary } = run.state.get()
        return summary
      }),
    )
  }

  /**
   * Sends a step and records it in the history. `entryId` is its history ID, if the write can be undone.
   * @throws AppError
   */
  async #send(
    step: PlannedStep,
    planSteps: readonly PlannedStep[],
    signal: AbortSignal,
  ): Promise<SendResult & { readonly entryId?: string }> {
    const { contexts, clock, history } = this.#deps
    if (step.request.knownError !== undefined)
      throw new AppError(step.step.problem ?? step.request.knownError)
    const api = contexts.get(step.step.context)
    await this.#assertNoNewConflicts(api, step, signal)
    let id: string | undefined
    // Record before sending, so that the history has the write even if the app exits before the response.
    const onBeforeSend = (): void => {
      if (!api.session.isReadOnly)
        id ??= history.add(createHistoryEntry(step, noResponseResult, planSteps, this.#deps))
    }
    try {
      const result = await sendWrite(api, step, onBeforeSend, clock, signal)
      const entry = createHistoryEntry(step, { outcome: 'done', sent: result }, planSteps, this.#deps)
      id = history.add(entry, id)
      return entry.canUndo ? { ...result, entryId: id } : result
    } catch (error) {
      if (isAppError(error) && id !== undefined) {
        const outcome =
          error instanceof NoResponseError && error.outcome.state === 'unknown' ? 'unknown' : 'failed'
        history.add(createHistoryEntry(step, { outcome, error: error.body }, planSteps, this.#deps), id)
      }
      throw error
    }
  }

  /** A forced apply may override only the reviewed conflicts. Any new conflict fails it. */
  async #assertNoNewConflicts(
    api: ApiClient,
    { request, live }: PlannedStep,
    signal: AbortSignal,
  ): Promise<void> {
    const { forcedFields } = request
    if (forcedFields === undefined) return
    const { force: _force, ...query } = request.query ?? {}
    try {
      await sendDryRun(api, { ...request, query }, this.#deps, signal)
    } catch (error) {
      if (!isAppError(error)) throw error
      // The API server checks for conflicts before it calls webhooks.
      if (isDryRunRejection(error.body)) return
      const conflicts = parseConflicts(error.body, parseRequestBody(request), live)
      const newConflicts = conflicts.filter(({ field }) => !forcedFields.includes(field))
      if (conflicts.length > 0 && newConflicts.length === 0) return
      throw error
    }
  }
}
