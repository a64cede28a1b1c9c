import type { StreamSource } from '#shared/ipc/index.ts'

/** After this timeout, callers report partial results. */
const defaultTimeoutMs = 60_000

/** Returns the first value of a stream that satisfies `isSettled`, or its latest value after the timeout. */
export async function waitForSettled<Value>(
  open: (notify: () => void) => Pick<StreamSource<never, Value>, 'nextValue' | 'close'>,
  isSettled: (value: Value) => boolean,
  signal: AbortSignal,
  timeoutMs: number = defaultTimeoutMs,
): Promise<Value> {
  let wake: () => void = () => undefined
  const stream = open(() => wake())
  try {
    const deadline = Date.now() + timeoutMs
    let value: Value | undefined
    while (!signal.aborted) {
      value = stream.nextValue() ?? value
      if (value !== undefined && (isSettled(value) || Date.now() > deadline)) return value
      await new Promise<void>(resolve => {
        const timer = setTimeout(resolve, 1000)
        wake = () => {
          clearTimeout(timer)
          resolve()
        }
      })
    }
    throw signal.reason
  } finally {
    stream.close()
  }
}
