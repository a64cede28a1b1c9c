import { setImmediate as yieldToEventLoop } from 'node:timers/promises'

/** A computation that yields wherever it can be paused. */
export type Steps<Result> = Generator<undefined, Result>

/** Target length of a time slice. The last step can overrun it. */
const sliceMs = 3

/** Runs the steps in time slices, yielding to the event loop between slices. */
export async function runSliced<Result>(steps: Steps<Result>): Promise<Result> {
  for (;;) {
    const deadline = performance.now() + sliceMs
    do {
      const { done, value } = steps.next()
      if (done) return value
    } while (performance.now() < deadline)
    await yieldToEventLoop()
  }
}

/** Runs all steps synchronously. */
export function runSync<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}
