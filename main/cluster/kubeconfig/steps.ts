import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { Steps } from '#shared/async/index.ts'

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
