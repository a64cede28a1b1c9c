/** A function to run in the main process, like Playwright's `electronApp.evaluate`. */
interface EvaluateRequest {
  readonly type: 'evaluate'
  readonly id: number
  readonly code: string
  readonly argument: unknown
}

/** Runs functions sent by the test, passing the `electron` module as the first argument. */
export function handleTestRequests(electron: object): void {
  process.on('message', (message: EvaluateRequest) => {
    if (message.type !== 'evaluate') return
    void evaluate(message, electron)
  })
  // The IPC channel must not keep the process alive.
  process.channel?.unref()
}

async function evaluate({ id, code, argument }: EvaluateRequest, electron: object): Promise<void> {
  try {
    // biome-ignore lint/security/noGlobalEval: the code comes from the parent test process
    const run = globalThis.eval(`(${code})`) as (electron: object, argument: unknown) => unknown
    if (process.connected) process.send?.({ type: 'response', id, value: await run(electron, argument) })
  } catch (error) {
    if (process.connected)
      process.send?.({ type: 'response', id, error: error instanceof Error ? error.stack : String(error) })
  }
}
