/** Opens several contexts and snapshots for one command. */
import type { Command } from 'commander'
import type { Engine } from '#main/engine/engine.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { UsageError } from './exit.ts'
import { appendValue, assumeCompleteHelp, contextsOption, type GlobalOptions } from './flags.ts'
import { chooseContexts } from './ready.ts'
import { openEntry, withCommandEngine } from './session.ts'
import { addSnapshot } from './snapshot.ts'
import { printError } from './terminal.ts'

export interface SourcesOptions extends GlobalOptions {
  readonly context?: readonly string[]
  /** Each path is one snapshot. */
  readonly snapshot?: readonly string[]
  readonly assumeComplete?: boolean
  readonly reference?: string
}

export interface OpenedSources {
  readonly engine: Engine
  /** Starts with the reference. Includes contexts that could not be reached, whose results are unknown. */
  readonly entries: readonly ContextEntry[]
  readonly signal: AbortSignal
}

export function addMultiSourceCommand(program: Command, name: string): Command {
  return program
    .command(name)
    .addOption(contextsOption())
    .option('--snapshot <path>', 'add a snapshot: a file, folder or archive (repeatable)', appendValue)
    .option('--assume-complete', assumeCompleteHelp)
    .option('--reference <name>', 'context or snapshot path to compare with (default: the first context)')
}

/** @param minCount the current context is added if there are fewer snapshots than this and no `--context` */
export function withSources<T>(
  options: SourcesOptions,
  run: (sources: OpenedSources) => Promise<T>,
  minCount = 1,
): Promise<T> {
  return withCommandEngine(options, async (engine, signal) => {
    const entries = await resolveEntries(engine, options, minCount)
    // Exec plugins share the terminal, so they must prompt one at a time.
    await mapConcurrent(entries, process.stdin.isTTY ? 1 : 4, entry =>
      openEntry(engine, entry).catch((error: unknown) => {
        if (!isAppError(error) || error.body.kind === 'badConfig' || entries.length === 1) throw error
        printError(`${entry.name}: ${error.message}`, error.body.causes ?? [])
      }),
    )
    return run({ engine, entries, signal })
  })
}

export async function resolveEntries(
  engine: Engine,
  options: SourcesOptions,
  minCount: number,
): Promise<readonly ContextEntry[]> {
  const { context: names = [], snapshot: paths = [], reference, assumeComplete = false } = options
  const isSnapshotOnly = names.length === 0 && paths.length >= minCount
  const entries = isSnapshotOnly ? [] : [...chooseContexts(engine.kubeconfig.list.get(), names)]
  const given = [...(names.length > 0 ? names : entries.map(({ name }) => name)), ...paths]
  for (const path of paths) entries.push(await addSnapshot(engine, [path], { ...options, assumeComplete }))
  const first = entries[reference === undefined ? 0 : given.indexOf(reference)]
  if (first === undefined)
    throw new UsageError('--reference must be one of the values of --context or --snapshot.')
  const unique = [...new Map([first, ...entries].map(entry => [entry.id, entry])).values()]
  if (unique.length < minCount)
    throw new UsageError(
      'Specify at least two clusters, such as --context staging,production, or add a --snapshot.',
    )
  return unique
}
