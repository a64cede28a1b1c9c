import type { RouterLog } from '#main/platform/ipc/router.ts'

/**
 * From here on a mistake of ours that nothing caught is logged and said on standard error, and the
 * program goes on: whoever looks at a cluster keeps the rest of it.
 */
export function reportUncaught(log: RouterLog): void {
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
