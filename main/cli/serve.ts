import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createBrowserHostHandlers } from '#main/hosts/serve/hostHandlers.ts'
import { type ServeHost, serve } from '#main/hosts/serve/serve.ts'
import { reportUncaught } from '#main/hosts/serve/uncaught.ts'
import { throttle, wakeThrottleMs } from '#main/hosts/throttle.ts'
import { systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { startEngine } from './engine.ts'
import { onTermination } from './exit.ts'
import type { GlobalOptions } from './flags.ts'
import { isClosedOutput } from './outputErrors.ts'
import { addSnapshot } from './snapshot.ts'

export interface ServeCommandOptions extends GlobalOptions {
  readonly port: number
  readonly open: boolean
  /** Paths of a snapshot to open at startup. */
  readonly snapshot?: readonly string[]
  readonly assumeComplete?: boolean
}

/** Serves the UI over HTTP until the process is interrupted. */
export async function serveCommand(options: ServeCommandOptions): Promise<void> {
  const engine = await startEngine({
    preloadSample: options.snapshot === undefined,
    isRecording: true,
    kubeconfig: options.kubeconfig,
    impersonate: options.impersonate,
  })
  reportUncaught(engine.log)
  const wake = throttle(() => engine.wake(), wakeThrottleMs, systemClock)
  let host: ServeHost
  // Open on the snapshot's overview if one was given.
  let initialRoute = ''
  try {
    if (options.snapshot !== undefined) {
      const { id } = await addSnapshot(engine, options.snapshot, options)
      await engine.contexts.open(id)
      initialRoute = `/c/${encodeURIComponent(id)}/overview`
    }
  } catch (error) {
    await engine.close()
    throw error
  }
  try {
    // Relative to dist/main/cli.js.
    const rendererDir = join(import.meta.dirname, '..', 'renderer')
    const handlers = { ...engine.handlers, ...createBrowserHostHandlers(wake) }
    host = await serve({ handlers, rendererDir, port: options.port, log: engine.log })
  } catch (error) {
    await engine.close()
    throw new AppError({
      kind: 'badConfig',
      message: `Cannot listen on port ${options.port}: ${error instanceof Error ? error.message : 'unknown'}. Use a different --port, or omit the flag.`,
    })
  }
  const shutdown = waitForShutdown()
  console.log('Gatehouse is running. Press Ctrl+C to stop. This URL can be used only once:')
  const url = `${host.address}${initialRoute}`
  console.log(url)
  if (options.open) openBrowser(url)
  await shutdown
  wake.cancel()
  await host.close()
  await engine.close()
}

function waitForShutdown(): Promise<void> {
  return new Promise(resolve => {
    onTermination(() => resolve())
    // Stop if the URL cannot be printed, because the server is unusable without it.
    process.stdout.on('error', error => isClosedOutput(process.stdout, error) || resolve())
  })
}

/** Opens a URL in the default browser, or prints a hint if that fails. */
export function openBrowser(url: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', url]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', url]
        : ['xdg-open', url]
  const child = spawn(command ?? '', args, { stdio: 'ignore', detached: true })
  child.once('error', () => console.error('Cannot open a browser. Copy the Gatehouse URL into your browser.'))
  child.unref()
}
