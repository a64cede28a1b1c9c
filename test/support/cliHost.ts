// The child process of reusedProcess.ts: runs the built CLI once per message, keeping its modules loaded and compiled.
import type { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import { pathToFileURL } from 'node:url'

export interface HostRequest {
  readonly cli: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly cwd: string
  readonly input: Uint8Array
  /** Written to stdout and stderr after the command, followed by its exit code and a newline. */
  readonly endMarker: string
}

const streams = [process.stdout, process.stderr]
/** Node exits with this code if the event loop empties during a top-level await. */
const unsettledAwaitExitCode = 13
let runCount = 0

/** Returns a function that removes the listeners added since this call. */
function saveListeners(emitter: EventEmitter, event: string): () => void {
  const saved = emitter.listeners(event)
  return () => {
    for (const listener of emitter.listeners(event))
      if (!saved.includes(listener)) emitter.off(event, listener as () => void)
  }
}

async function run({ cli, args, env, cwd, input, endMarker }: HostRequest): Promise<void> {
  const restores = [
    ...['SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException', 'unhandledRejection'].map(event =>
      saveListeners(process, event),
    ),
    ...streams.map(stream => saveListeners(stream, 'error')),
  ]
  for (const name of Object.keys(process.env)) delete process.env[name]
  Object.assign(process.env, env)
  process.chdir(cwd)
  process.argv = [process.execPath, cli, ...args]
  const stdin = Readable.from([Buffer.from(input)], { objectMode: false })
  Object.defineProperty(process, 'stdin', { value: stdin, configurable: true })

  // Like a real process, the command ends when the event loop is empty. A leaked socket or timer hangs the test.
  process.channel?.unref()
  // A new query string makes Node evaluate the entry point again. Its imports stay cached.
  await import(`${pathToFileURL(cli)}?run=${++runCount}`)
  await new Promise(resolve => process.once('beforeExit', resolve))
  process.channel?.ref()

  for (const restore of restores) restore()
  // Windows cannot delete the working directory of a process.
  process.chdir(import.meta.dirname)
  for (const stream of streams) {
    // Undoes `escapeTerminalOutput`.
    Reflect.deleteProperty(stream, 'write')
    stream.write(`${endMarker}${process.exitCode}\n`)
  }
  process.exitCode = unsettledAwaitExitCode
}

process.exitCode = unsettledAwaitExitCode
process.on('message', run)
