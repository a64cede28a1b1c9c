import type { Engine } from '#main/engine/engine.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { UsageError } from './exit.ts'

/**
 * Registers the paths as a temporary snapshot context.
 * @throws UsageError if a path does not exist
 */
export async function addSnapshot(
  engine: Engine,
  paths: readonly string[],
  assumeComplete?: boolean,
): Promise<ContextEntry> {
  try {
    const context = await engine.snapshots.add(paths, { persist: false })
    if (assumeComplete !== undefined)
      engine.snapshots.setComplete(context, assumeComplete, { persist: false })
    const entry = engine.kubeconfig.find(context)
    if (entry === null) throw new Error('the added snapshot is not in the context list')
    return entry
  } catch (error) {
    if (isAppError(error) && error.body.kind === 'invalid') throw new UsageError(error.body.message)
    throw error
  }
}

const maxListedProblems = 10

/** A snapshot's warnings, followed by its first few read errors. Empty for other contexts. */
export function formatSnapshotProblems(engine: Engine, { id }: ContextEntry): readonly string[] {
  const snapshot = engine.snapshots.list.get().find(({ context }) => context === id)
  if (snapshot === undefined) return []
  const omittedCount = snapshot.problemCount - maxListedProblems
  return [
    ...(snapshot.warnings ?? []).map(warning => `Warning: ${warning}`),
    ...snapshot.problems
      .slice(0, maxListedProblems)
      .map(({ file, line, message }) => `${file}${line === undefined ? '' : `:${line}`}: ${message}`),
    ...(omittedCount > 0 ? [`… and ${omittedCount.toLocaleString('en')} more problems.`] : []),
  ]
}
