import type { ErrorLogger } from '#main/platform/ipc/router.ts'

/**
 * Logs uncaught errors and prints a notice to stderr. The process keeps running so that open sessions
 * survive.
 */
export function reportUncaught(log: ErrorLogger): void {
  const report = (error: unknown): void => {
    const stack = error instanceof Error ? (error.stack ?? error.message) : String(error)
    log.error('uncaught exception', { error: stack })
    console.error(
      'Internal error. Details are in the log. Data may be incomplete until you restart Gatehouse.',
    )
  }
  process.on('uncaughtException', report)
  process.on('unhandledRejection', report)
}
