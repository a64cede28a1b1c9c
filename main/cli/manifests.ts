import type { Command } from 'commander'
import { type FilesPlan, formatFileError } from '#main/features/writes/text/filePlan.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { UsageError } from './exit.ts'
import { type InputOptions, noObjectsMessage, withInputOptions } from './input.ts'
import { defaultNamespace, getNamespaceMismatchError, namespaceOption } from './namespace.ts'
import type { OpenedSource, SourceOptions } from './session.ts'
import { hangingIndent, oneLine } from './terminal.ts'

export interface ManifestOptions extends SourceOptions, InputOptions {
  readonly namespace: string
  readonly forceConflicts: boolean
  readonly fieldManager?: string
}

export function withManifestOptions(command: Command): Command {
  return withInputOptions(command)
    .addOption(namespaceOption())
    .option('--server-side', 'accepted for kubectl compatibility; Gatehouse always uses server-side apply')
    .option('--force-conflicts', 'take ownership of fields that other field managers own', false)
    .option(
      '--field-manager <name>',
      'field manager (default: gatehouse, or kubectl for objects that kubectl applied)',
    )
}

const maxErrors = 20

/** @throws UsageError for invalid input */
export async function planManifests(
  source: OpenedSource,
  files: readonly ManifestFile[],
  options: ManifestOptions,
  method: 'apply' | 'overwrite' = 'apply',
): Promise<{ readonly plan: Plan; readonly steps: FilesPlan['steps'] }> {
  const { namespace, fieldManager: manager, forceConflicts: force } = options
  const filesPlan = await source.engine.writes.planFiles(
    files,
    {
      context: source.entry.id,
      namespace: defaultNamespace(source, namespace),
      method:
        method === 'overwrite'
          ? { type: method }
          : {
              type: 'apply',
              manager: manager ?? 'gatehouse',
              isManagerExplicit: manager !== undefined,
              force,
            },
      fieldValidation: 'Strict',
    },
    source.signal,
  )
  const { plan, steps } = filesPlan
  const errors = [...filesPlan.errors]
  for (const step of steps) {
    const message = getNamespaceMismatchError(step.ref?.namespace ?? '', namespace)
    if (message !== undefined) errors.push({ ...step, message })
  }
  const overflowNote = errors.length > maxErrors ? [`and ${errors.length - maxErrors} more`] : []
  if (errors.length > 0)
    throw new UsageError([...errors.slice(0, maxErrors).map(formatFileError), ...overflowNote].join('\n'))
  if (plan === null) throw new UsageError(noObjectsMessage)
  return { plan, steps }
}

/** Prints the server's warnings and errors. */
export function printProblems(step: FilesPlan['steps'][number]): void {
  const { title, warnings, problem, conflicts } = step
  const withLocation = (message: string): string =>
    hangingIndent(formatFileError({ ...step, message: `${title}: ${message}` }))
  for (const warning of warnings) console.error(`warning: ${withLocation(warning)}`)
  if (problem === undefined) return
  const hasConflicts = problem.kind === 'conflict' && conflicts.length > 0
  console.error(
    `error: ${withLocation(hasConflicts ? 'Other field managers own these fields. Remove them from the manifest, or add --force-conflicts.' : problem.message)}`,
  )
  if (hasConflicts)
    for (const { field, managers } of conflicts) console.error(oneLine(`  ${field}: ${managers.join(', ')}`))
}
