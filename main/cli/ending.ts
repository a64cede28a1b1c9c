import { constants } from 'node:os'

/** Invalid command-line usage or input. Printed to stderr, with exit code 2. */
export class WrongCommand extends Error {
  /** Details, one line each. */
  readonly causes: readonly string[]

  constructor(message: string, causes: readonly string[] = []) {
    super(message)
    this.causes = causes
  }
}

/** Exits with the given code without printing anything further. */
export class EndWith extends Error {
  readonly code: number

  constructor(code: number) {
    super(`exit code ${code}`)
    this.code = code
  }
}

export const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export type EndingSignal = (typeof endingSignals)[number]

export type Ending = EndingSignal | 'reader gone'

/** The shell convention: 130 for SIGINT, 143 for SIGTERM. */
export function codeOfSignal(signal: EndingSignal): number {
  return 128 + constants.signals[signal]
}

/** Signals within this window count as one, because both the terminal and the launcher send them. */
const sameSignalFor = 500
/** Time allowed for a graceful shutdown after a signal. */
const graceMillis = 800

/** Calls the listener on the first termination signal. A second signal exits immediately. */
export function onEnding(listener: (signal: EndingSignal) => void): void {
  let since: number | null = null
  for (const signal of endingSignals)
    process.on(signal, () => {
      if (since === null) {
        since = performance.now()
        listener(signal)
      } else if (performance.now() - since > sameSignalFor) process.exit(codeOfSignal(signal))
    })
}

/**
 * Returns a signal that aborts with an `ExitReason` on a termination signal or when stdout closes, for
 * example when piped to `head`. After a termination signal the process exits within a second, unless
 * refreshed OIDC tokens still have to be saved.
 */
export function endedFromOutside({ ignoreClosedOutput = false } = {}): AbortSignal {
  const ended = new AbortController()
  onEnding(signal => {
    ended.abort(signal satisfies Ending)
    setTimeout(async () => {
      const { tokenUpdatesSettled } = await import('#main/cluster/kubeconfig/index.ts')
      await tokenUpdatesSettled()
      process.exit(codeOfSignal(signal))
    }, graceMillis).unref()
  })
  if (!ignoreClosedOutput) process.stdout.on('error', () => ended.abort('reader gone' satisfies Ending))
  return ended.signal
}

export function rejectWhenEnded(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    if (signal.aborted) reject(signal.reason)
    else signal.addEventListener('abort', () => reject(signal.reason), { once: true })
  })
}
