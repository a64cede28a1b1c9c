import { constants } from 'node:os'

/** Invalid command-line usage or input. Printed to stderr, with exit code 2. */
export class UsageError extends Error {
  /** Details, one line each. */
  readonly causes: readonly string[]

  constructor(message: string, causes: readonly string[] = []) {
    super(message)
    this.causes = causes
  }
}

/** Exits with the given code without printing anything further. */
export class ExitError extends Error {
  readonly code: number

  constructor(code: number) {
    super(`exit code ${code}`)
    this.code = code
  }
}

export const terminationSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

export type TerminationSignal = (typeof terminationSignals)[number]

export type ExitReason = TerminationSignal | 'stdoutClosed'

/** The shell convention: 130 for SIGINT, 143 for SIGTERM. */
export function signalExitCode(signal: TerminationSignal): number {
  return 128 + constants.signals[signal]
}

/** Signals within this window count as one, because both the terminal and the launcher send them. */
const duplicateSignalWindowMs = 500
/** Time allowed for a graceful shutdown after a signal. */
const shutdownGraceMs = 800

/** Calls the listener on the first termination signal. A second signal exits immediately. */
export function onTermination(listener: (signal: TerminationSignal) => void): void {
  let firstSignalAt: number | null = null
  for (const signal of terminationSignals)
    process.on(signal, () => {
      if (firstSignalAt === null) {
        firstSignalAt = performance.now()
        listener(signal)
      } else if (performance.now() - firstSignalAt > duplicateSignalWindowMs)
        process.exit(signalExitCode(signal))
    })
}

/**
 * Returns a signal that aborts with an `ExitReason` on a termination signal or when stdout closes, for
 * example when piped to `head`. After a termination signal the process exits within a second, unless
 * refreshed OIDC tokens still have to be saved.
 */
export function createExitSignal({ ignoreClosedOutput = false } = {}): AbortSignal {
  const controller = new AbortController()
  onTermination(signal => {
    controller.abort(signal satisfies ExitReason)
    setTimeout(async () => {
      const { tokenUpdatesSettled } = await import('#main/cluster/kubeconfig/index.ts')
      await tokenUpdatesSettled()
      process.exit(signalExitCode(signal))
    }, shutdownGraceMs).unref()
  })
  if (!ignoreClosedOutput)
    process.stdout.on('error', () => controller.abort('stdoutClosed' satisfies ExitReason))
  return controller.signal
}
