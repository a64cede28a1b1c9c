import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Executor, PlannedRequest, RunHandle } from '../types.ts'

const concurrency = 4

export type WaitUntilReady = (
  request: PlannedRequest,
  signal: AbortSignal,
  onWaiting: (note: string) => void,
) => Promise<void>

/**
 * Sends steps in order, one stage at a time, with up to four independent steps in parallel.
 * @param waitUntilReady waits until a prerequisite is usable, e.g. until a CRD is served
 */
export function createOrderedExecutor(waitUntilReady: WaitUntilReady): Executor {
  return async (run, steps, signal, indices) => {
    const pending = new Set(indices)
    const succeededByIndex = new Map<number, boolean>()
    const running = new Map<number, Promise<void>>()
    // Steps that failed during planning or before a resume still block their dependents.
    for (const index of steps.keys())
      if (!pending.has(index))
        succeededByIndex.set(index, !['failed', 'unknown'].includes(run.getPhase(index)))
    for (;;) {
      for (const index of pending) {
        if (running.size >= concurrency || signal.aborted) break
        const { dependsOn = [], stage } = steps[index] ?? {}
        if ([...running.keys()].some(other => steps[other]?.stage !== stage)) break
        if (!dependsOn.every(dependency => succeededByIndex.has(dependency))) continue
        pending.delete(index)
        const task = sendStep(run, index, steps, succeededByIndex, signal, waitUntilReady).then(
          hasSucceeded => {
            succeededByIndex.set(index, hasSucceeded)
            running.delete(index)
          },
        )
        running.set(index, task)
      }
      if (running.size === 0) return
      await Promise.race(running.values())
    }
  }
}

/** Returns true on success. The step is `blocked` while it waits for a prerequisite to be ready. */
async function sendStep(
  run: RunHandle,
  index: number,
  steps: readonly PlannedRequest[],
  succeededByIndex: ReadonlyMap<number, boolean>,
  signal: AbortSignal,
  waitUntilReady: WaitUntilReady,
): Promise<boolean> {
  const dependencies = steps[index]?.dependsOn ?? []
  const failedIndex = dependencies.find(dependency => succeededByIndex.get(dependency) === false)
  if (failedIndex !== undefined) {
    run.setState(index, { phase: 'failed', error: prerequisiteError(steps[failedIndex]) })
    return false
  }
  try {
    for (const dependency of dependencies) {
      const prerequisite = steps[dependency]
      if (prerequisite !== undefined)
        await waitUntilReady(prerequisite, signal, note => run.setState(index, { phase: 'blocked', note }))
    }
    await run.send(index)
    return true
  } catch (error) {
    if (!isAppError(error)) throw error
    // Leave the step waiting, so that resuming the run sends it.
    if (signal.aborted && error.body.kind === 'cancelled') run.setState(index, { phase: 'waiting' })
    else if (run.getPhase(index) !== 'unknown') run.setState(index, { phase: 'failed', error: error.body })
    return false
  }
}

/**
 * Runs `execute` for a plan's own steps, then `executeFollowUps` for the follow-ups whose changes were applied.
 * An operation's executor knows nothing about follow-ups.
 */
export function withFollowUps(execute: Executor, executeFollowUps: Executor): Executor {
  return async (run, steps, signal, indices) => {
    const { own = [], followUps = [] } = Object.groupBy(indices, index =>
      steps[index]?.isFollowUp ? 'followUps' : 'own',
    )
    const ownSteps = steps.filter(({ isFollowUp }) => !isFollowUp)
    await execute(run, ownSteps, signal, own)
    if (signal.aborted || followUps.length === 0) return
    for (const index of followUps) {
      // `executeFollowUps` handles the dependencies between follow-ups.
      const ownDependencies = steps[index]?.dependsOn?.filter(other => !steps[other]?.isFollowUp) ?? []
      const unapplied = findUnapplied(ownDependencies, run.getPhase)
      if (unapplied !== undefined)
        run.setState(index, { phase: 'failed', error: prerequisiteError(steps[unapplied]) })
    }
    const ready = followUps.filter(index => run.getPhase(index) === 'waiting')
    await executeFollowUps(run, steps, signal, ready)
  }
}

/** The step that keeps a follow-up from being sent. One of its steps must be applied, and none may have failed. */
export function findUnapplied(
  dependsOn: readonly number[],
  getPhase: RunHandle['getPhase'],
): number | undefined {
  const sent = dependsOn.filter(index => !['skipped', 'unchanged'].includes(getPhase(index)))
  return sent.length === 0 ? dependsOn[0] : sent.find(index => getPhase(index) !== 'done')
}

function prerequisiteError(prerequisite: PlannedRequest | undefined): AppErrorBody {
  return {
    kind: 'invalid',
    reason: 'PrerequisiteFailed',
    message: `Skipped because a required request did not succeed: ${prerequisite?.title ?? 'an earlier request'}.`,
  }
}
