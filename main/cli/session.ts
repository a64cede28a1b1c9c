import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Engine } from '#main/engine/engine.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { EndWith, endedFromOutside, rejectWhenEnded, WrongCommand } from './ending.ts'
import { startEngine } from './engine.ts'
import type { GlobalOptions } from './flags.ts'
import { chooseContexts, untilReady } from './ready.ts'
import { addSnapshot, snapshotProblems } from './snapshot.ts'
import { hanging, printError } from './terminal.ts'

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
  readonly ended: AbortSignal
}

/** Print a progress message if opening takes longer than this. */
const patienceMillis = 3000

/**
 * Opens a context or snapshot, runs the command, and always closes the engine afterward.
 * @throws UsageError if the context or kubeconfig is missing or invalid
 * @throws ExitError with code 3, after printing the cause, if the cluster cannot be reached or read
 */
export async function withSource<T>(
  options: SourceOptions,
  version: string,
  run: (source: OpenedSource) => Promise<T>,
): Promise<T> {
  if (options.snapshot.length > 0 && options.context !== undefined)
    throw new WrongCommand('--snapshot cannot be used with --context.')
  // Piping into `head` must not interrupt writes or replace the verdict in the exit code.
  const ended = endedFromOutside({ ignoreClosedOutput: true })
  const engine = await startEngine({
    usesTerminal: true,
    version,
    kubeconfig: options.kubeconfig,
    impersonate: options.impersonate,
  })
  try {
    // Closing the engine cancels any pending requests, plugins, watches and workers.
    return await Promise.race([openSource(engine, options, ended).then(run), rejectWhenEnded(ended)])
  } catch (error) {
    // Report the interruption instead of the errors that it caused.
    if (ended.aborted) throw ended.reason
    throw isAppError(error) ? endingOf(error.body) : error
  } finally {
    await engine.close()
  }
}

/** Bad configuration is a usage error. Any other failure leaves the result unknown (exit code 3). */
function endingOf({ kind, message, causes = [] }: AppErrorBody): WrongCommand | EndWith {
  if (kind === 'badConfig') return new WrongCommand(message, causes)
  printError(message, causes)
  return new EndWith(3)
}

export async function openSource(
  engine: Engine,
  options: SourceOptions,
  ended: AbortSignal,
): Promise<OpenedSource> {
  const entry = await entryOf(engine, options)
  const waited =
    entry.origin === 'snapshot' ? `Loading ${entry.name} …` : `Waiting for ${entry.name} (${entry.server}) …`
  const patience = setTimeout(() => {
    // Do not print into a plugin's prompt.
    if (!engine.signIns.running.get().some(({ isInteractive }) => isInteractive)) console.error(waited)
  }, patienceMillis)
  try {
    const api = await engine.contexts.open(entry.id)
    await untilReady(api)
    for (const problem of snapshotProblems(engine, entry)) console.error(hanging(problem))
    return { engine, entry, api, ended }
  } catch (error) {
    if (!isAppError(error)) throw error
    // A snapshot's error lists only its first problems.
    const causes = new Set([...(error.body.causes ?? []), ...snapshotProblems(engine, entry)])
    throw new AppError({ ...error.body, causes: [...causes] })
  } finally {
    clearTimeout(patience)
  }
}

async function entryOf(engine: Engine, options: SourceOptions): Promise<ContextEntry> {
  if (options.snapshot.length > 0)
    return addSnapshot(engine, options.snapshot, options.assumeComplete === true)
  const names = options.context === undefined ? [] : [options.context]
  const [entry] = chooseContexts(engine.kubeconfig.list.get(), names)
  if (entry === undefined) throw new WrongCommand('No context is available.')
  if (entry.origin === 'sample' && options.context === undefined)
    console.error('No kubeconfig found. Using the sample cluster.')
  return entry
}
