import { setImmediate as nextTurn } from 'node:timers/promises'

/** A computation that yields wherever it can be paused. */
export type Steps<Result> = Generator<undefined, Result>

/** Target length of a time slice. The last step can overrun it. */
const turnMillis = 3

/** Runs the steps in time slices, yielding to the event loop between slices. */
export async function inTurns<Result>(steps: Steps<Result>): Promise<Result> {
  for (;;) {
    const end = performance.now() + turnMillis
    do {
      const { done, value } = steps.next()
      if (done) return value
    } while (performance.now() < end)
    await nextTurn()
  }
}

/** Runs all steps synchronously. */
export function atOnce<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}
