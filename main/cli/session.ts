import type { ApiClient } from '#main/cluster/api/index.ts'
import { raceWithAbort } from '#main/cluster/session/index.ts'
import type { Engine } from '#main/engine/engine.ts'
import { AppError, type AppErrorBody, chooseClusterReason, isAppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { startEngine } from './engine.ts'
import { createExitSignal, ExitError, UsageError } from './exit.ts'
import type { GlobalOptions } from './flags.ts'
import { keepYoungGenerationSmall } from './memory.ts'
import { printProgressLine, startProgress } from './progress.ts'
import { chooseContexts, waitUntilReady } from './ready.ts'
import { addSnapshot, formatSnapshotProblems } from './snapshot.ts'
import { hangingIndent, printError } from './terminal.ts'
import { getToolCallLimits } from './toolCall.ts'

/** Options that select the cluster or snapshot for a command. */
export interface SourceOptions extends GlobalOptions {
  readonly context?: string
  /** Paths of a snapshot to read instead of a cluster. */
  readonly snapshot: readonly string[]
  readonly assumeComplete?: boolean
}

export interface OpenedSource {
  readonly engine: Engine
  readonly entry: ContextEntry
  readonly api: ApiClient
  /** Aborts when the command is interrupted. */
  readonly signal: AbortSignal
}

/** Print a progress message if opening takes longer than this. */
const progressDelayMs = 3000

/**
 * Opens a context or snapshot, runs the command, and always closes the engine afterward.
 * @throws UsageError if the context or kubeconfig is missing or invalid
 * @throws ExitError with code 3, after printing the cause, if the cluster cannot be reached or read
 */
export async function withSource<T>(
  options: SourceOptions,
  run: (source: OpenedSource) => Promise<T>,
): Promise<T> {
  if (options.snapshot.length > 0 && options.context !== undefined)
    throw new UsageError('--snapshot cannot be used with --context.')
  return withCommandEngine(options, (engine, signal) => openSource(engine, options, signal).then(run))
}

/** Like `withEngine`, and also handles interruptions and turns expected errors into exit codes. */
export function withCommandEngine<T>(
  options: GlobalOptions,
  run: (engine: Engine, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  // Piping into `head` must not interrupt writes or change the exit code.
  const signal = createExitSignal({ ignoreClosedOutput: true })
  return withEngine(options, signal, engine => run(engine, signal)).catch(error => {
    // Report the interruption instead of the errors that it caused.
    if (signal.aborted) throw signal.reason
    throw isAppError(error) ? toExitError(error.body) : error
  })
}

export async function withEngine<T>(
  { kubeconfig, impersonate }: GlobalOptions,
  signal: AbortSignal,
  run: (engine: Engine) => Promise<T>,
): Promise<T> {
  const engine = await startEngine({ useTerminal: true, kubeconfig, impersonate, ...getToolCallLimits() })
  try {
    return await raceWithAbort(run(engine), signal)
  } finally {
    // Cancels any pending requests, plugins, watches and workers.
    await engine.close()
  }
}

/** Bad configuration is a usage error. Any other failure leaves the result unknown (exit code 3). */
function toExitError({ kind, reason, message, causes = [] }: AppErrorBody): UsageError | ExitError {
  if (reason === chooseClusterReason) return new UsageError(`${message} Choose one with --cluster:`, causes)
  if (kind === 'badConfig') return new UsageError(message, causes)
  printError(message, causes)
  return new ExitError(3)
}

export async function openSource(
  engine: Engine,
  options: SourceOptions,
  signal: AbortSignal,
): Promise<OpenedSource> {
  const entry = await resolveEntry(engine, options)
  return { engine, entry, api: await openEntry(engine, entry), signal }
}

/** Opens a context, and waits for its API discovery. */
export async function openEntry(engine: Engine, entry: ContextEntry): Promise<ApiClient> {
  const progressMessage =
    entry.origin === 'snapshot' ? `Loading ${entry.name} …` : `Waiting for ${entry.name} (${entry.server}) …`
  const progressTimer = setTimeout(() => {
    // Do not interrupt an exec plugin's interactive prompt.
    if (!engine.signIns.running.get().some(({ isInteractive }) => isInteractive))
      printProgressLine(progressMessage)
  }, progressDelayMs)
  const progress = startProgress('Building', 0)
  const unsubscribe = engine.snapshots.list.subscribe(snapshots => {
    const status = snapshots.find(({ context }) => context === entry.id)?.status
    if (status?.phase !== 'loading') progress.end()
    else if (status.builds) {
      keepYoungGenerationSmall()
      progress.update(status.builds.done, status.builds.total)
    }
  })
  try {
    const api = await engine.contexts.open(entry.id)
    await waitUntilReady(api)
    for (const problem of formatSnapshotProblems(engine, entry)) console.error(hangingIndent(problem))
    return api
  } catch (error) {
    if (!isAppError(error)) throw error
    if (error.body.reason === chooseClusterReason) throw toExitError(error.body)
    // A snapshot's error lists only its first problems.
    const causes = new Set([...(error.body.causes ?? []), ...formatSnapshotProblems(engine, entry)])
    throw new AppError({ ...error.body, causes: [...causes] })
  } finally {
    clearTimeout(progressTimer)
    unsubscribe()
  }
}

async function resolveEntry(engine: Engine, options: SourceOptions): Promise<ContextEntry> {
  if (options.snapshot.length > 0)
    return addSnapshot(engine, options.snapshot, {
      ...options,
      assumeComplete: options.assumeComplete === true,
    })
  const names = options.context === undefined ? [] : [options.context]
  const [entry] = chooseContexts(engine.kubeconfig.list.get(), names)
  if (entry === undefined) throw new UsageError('No context is available.')
  if (entry.origin === 'sample' && options.context === undefined)
    console.error('No kubeconfig found. Using the sample cluster.')
  return entry
}
