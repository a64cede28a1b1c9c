import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Executor, PlannedRequest, RunHandle } from '../types.ts'

const sentAtOnce = 4

export type Ready = (
  request: PlannedRequest,
  signal: AbortSignal,
  held: (note: string) => void,
) => Promise<void>

/**
 * Sends steps in order, one stage at a time, with up to four independent steps in parallel.
 * @param waitUntilReady waits until a prerequisite is usable, e.g. until a CRD is served
 */
export function inOrder(untilReady: Ready): Executor {
  return async (run, steps, signal, indices) => {
    const left = new Set(indices)
    const isOver = new Map<number, boolean>()
    const running = new Map<number, Promise<void>>()
    // Steps that failed during planning or before a resume still block their dependents.
    for (const index of steps.keys())
      if (!left.has(index)) isOver.set(index, !['failed', 'unknown'].includes(run.phase(index)))
    for (;;) {
      for (const index of left) {
        if (running.size >= sentAtOnce || signal.aborted) break
        const { after = [], stage } = steps[index] ?? {}
        if ([...running.keys()].some(other => steps[other]?.stage !== stage)) break
        if (!after.every(before => isOver.has(before))) continue
        left.delete(index)
        const work = sendStep(run, index, steps, isOver, signal, untilReady).then(isDone => {
          isOver.set(index, isDone)
          running.delete(index)
        })
        running.set(index, work)
      }
      if (running.size === 0) return
      await Promise.race(running.values())
    }
  }
}

/** Returns true on success, which lets dependent steps run. */
async function sendStep(
  run: RunHandle,
  index: number,
  steps: readonly PlannedRequest[],
  isOver: ReadonlyMap<number, boolean>,
  signal: AbortSignal,
  untilReady: Ready,
): Promise<boolean> {
  const before = steps[index]?.after ?? []
  const missing = before.find(each => isOver.get(each) === false)
  if (missing !== undefined) {
    run.set(index, { phase: 'failed', error: notDone(steps[missing]) })
    return false
  }
  try {
    for (const each of before) {
      const needed = steps[each]
      if (needed !== undefined)
        await untilReady(needed, signal, note => run.set(index, { phase: 'held', note }))
    }
    await run.send(index)
    return true
  } catch (error) {
    if (!isAppError(error)) throw error
    // Leave the step waiting, so that resuming the run sends it.
    if (signal.aborted && error.body.kind === 'cancelled') run.set(index, { phase: 'waiting' })
    else if (run.phase(index) !== 'unknown') run.set(index, { phase: 'failed', error: error.body })
    return false
  }
}

function notDone(needed: PlannedRequest | undefined): AppErrorBody {
  return {
    kind: 'invalid',
    reason: 'NeedsAnother',
    message: `Skipped because a required request did not succeed: ${needed?.title ?? 'an earlier request'}.`,
  }
}
