import type { ApiClient } from '#main/cluster/api/index.ts'
import { exec } from '#main/cluster/channels/exec.ts'
import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import { type AppError, appError, ignoreErrors, isAppError } from '#shared/errors/index.ts'
import type { TerminalTarget } from '#shared/ipc/index.ts'
import { isOnWindowsNode, isWindowsPod, type Pod, readPod, requireRunningContainer } from './pod.ts'
import { formatShellNames, getShellCommands, isNotFoundCode, parseShellMarker } from './shell.ts'
import type { GetApi, TerminalConnection, TerminalSource } from './terminalSource.ts'

/** Runs a shell or the user's command in a container, like `kubectl exec`. */
export function createShellSource(
  getApi: GetApi,
  context: string,
  target: Extract<TerminalTarget, { kind: 'shell' }>,
  isTty: boolean,
): TerminalSource {
  const { namespace, pod, container, command } = target
  return {
    ...{ kind: 'shell', context, namespace, pod, node: '', container, command, isTty },
    canReopen: () => true,
    connect: async (size, _onProgress, signal) => {
      const api = getApi()
      // Exec is a separate permission, and may be allowed although reading the Pod is not.
      const livePod = await readPod(api, { namespace, pod }, signal).catch(ignoreErrors('denied'))
      const containerName = livePod === null ? container : requireRunningContainer(livePod, container)
      const options = { namespace, pod, container: containerName, hasInput: true, isTty }
      const run = (command: readonly string[]) =>
        exec(api.session, { ...options, command, ...(isTty && { size }) }, signal)
      if (command.length > 0) return { process: await run(command), container: containerName, command, isTty }
      return startShell({ api, pod: livePod, container: containerName, podName: pod, isTty, run, signal })
    },
  }
}

interface ShellOptions {
  readonly api: ApiClient
  /** Null if reading the Pod is forbidden. */
  readonly pod: Pod | null
  readonly container: string
  readonly podName: string
  readonly isTty: boolean
  readonly run: (args: readonly string[]) => Promise<RemoteProcess>
  readonly signal: AbortSignal
}

/**
 * Starts the first available shell.
 * @throws AppError `gone`, reason `NoShell`
 */
async function startShell(options: ShellOptions): Promise<TerminalConnection> {
  const { api, pod, signal } = options
  const isWindows = pod !== null && isWindowsPod(pod)
  const connection = await tryShells(options, isWindows)
  if (connection !== null) return connection
  const isWindowsNode = pod !== null && !isWindows && (await isOnWindowsNode(api, pod, signal))
  const windowsConnection = isWindowsNode ? await tryShells(options, true) : null
  if (windowsConnection !== null) return windowsConnection
  throw noShellError(options, formatShellNames(isWindows || isWindowsNode))
}

async function tryShells(options: ShellOptions, isWindows: boolean): Promise<TerminalConnection | null> {
  for (const args of getShellCommands(isWindows, options.isTty)) {
    const connection = await tryShell(options, args)
    if (connection !== null) return connection
  }
  return null
}

/** Returns null if the program does not exist in the container. */
async function tryShell(
  { container, isTty, run }: ShellOptions,
  args: readonly string[],
): Promise<TerminalConnection | null> {
  try {
    const process = await run(args)
    // Without a TTY, a shell prints nothing until it receives input.
    if (!isTty) return { process, container, command: args, isTty }
    const { firstChunk, withFirstChunk } = await peek(process)
    if (firstChunk === null && isNotFoundCode((await process.exit).code)) return null
    const { shell, rest } = parseShellMarker(firstChunk ?? new Uint8Array())
    return { process: withFirstChunk(rest), container, command: [shell ?? args[0] ?? ''], isTty }
  } catch (error) {
    if (isAppError(error) && error.body.reason === 'CommandNotFound') return null
    throw error
  }
}

function noShellError({ container, podName }: ShellOptions, shells: string): AppError {
  const message = `Container ${container} of Pod ${podName} has no shell (tried ${shells}). Use a debug container instead.`
  return appError('gone', message, 'NoShell')
}

interface PeekedProcess {
  /** The first output chunk, or null if the process ended without output. */
  readonly firstChunk: Uint8Array | null
  /** Returns the process with `firstChunk` in place of the chunk that was read. */
  withFirstChunk(firstChunk: Uint8Array): RemoteProcess
}

/** Waits for the first output chunk or the end of the output. */
async function peek(process: RemoteProcess): Promise<PeekedProcess> {
  const chunks = process.output[Symbol.asyncIterator]()
  const { done, value } = await chunks.next()
  return {
    firstChunk: done === true ? null : value,
    withFirstChunk: firstChunk => ({
      output: prepend(firstChunk, chunks),
      errors: process.errors,
      exit: process.exit,
      write: bytes => process.write(bytes),
      endInput: () => process.endInput(),
      resize: (columns, rows) => process.resize(columns, rows),
      close: () => process.close(),
    }),
  }
}

async function* prepend(firstChunk: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield firstChunk
  yield* { [Symbol.asyncIterator]: () => rest }
}
