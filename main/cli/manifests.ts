import type { Command } from 'commander'
import { isAppError } from '../../shared/errors/index.ts'
import type { Plan } from '../../shared/ipc/index.ts'
import { type FilesPlan, faultText, readManifests } from '../writes/index.ts'
import { WrongCommand } from './ending.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'

export interface ManifestOptions extends SourceOptions {
  readonly filename: readonly string[]
  readonly recursive: boolean
  readonly namespace: string
  readonly forceConflicts: boolean
  readonly fieldManager?: string
}

export function withManifestOptions(command: Command): Command {
  return command
    .requiredOption(
      '-f, --filename <path>',
      'file, folder or - for standard input; several by repetition',
      (path: string, previous: readonly string[] = []) => [...previous, path],
    )
    .option('-R, --recursive', 'folders in folders too', false)
    .option('-n, --namespace <namespace>', 'namespace of what names none; default: that of the context', '')
    .option('--force-conflicts', 'take fields of other managers', false)
    .option(
      '--field-manager <name>',
      'field manager (default: gatehouse, or kubectl for objects that kubectl applied)',
    )
}

const mostFaults = 20

/**
 * Runs a command on what applying the files would do; warnings and refusals of the server are told before.
 * @throws WrongCommand where a file cannot be read; what `withSource` throws
 */
export async function withPlan<T>(
  options: ManifestOptions,
  version: string,
  run: (steps: FilesPlan['steps'], plan: Plan, opened: OpenedSource) => Promise<T>,
): Promise<T> {
  const {
    filename,
    recursive: isRecursive,
    namespace,
    fieldManager: manager,
    forceConflicts: force,
  } = options
  if (filename.filter(path => path === '-').length > 1)
    throw new WrongCommand('Standard input can be read once.')
  const files = await readManifests(filename, { isRecursive, takesPipes: true }).catch((error: unknown) => {
    throw isAppError(error) ? new WrongCommand(error.body.message) : error
  })
  return withSource(options, version, async opened => {
    const { plan, steps, faults } = await opened.engine.writes.planFiles(
      files,
      {
        context: opened.entry.id,
        namespace,
        method: {
          type: 'apply',
          manager: manager ?? 'gatehouse',
          isManagerExplicit: manager !== undefined,
          force,
        },
        fieldValidation: 'Strict',
      },
      opened.ended,
    )
    const more = faults.length > mostFaults ? [`and ${faults.length - mostFaults} more`] : []
    if (faults.length > 0)
      throw new WrongCommand([...faults.slice(0, mostFaults).map(faultText), ...more].join('\n'))
    if (plan === null) throw new WrongCommand('The manifests hold no object.')
    for (const step of steps) tellTrouble(step)
    return run(steps, plan, opened)
  })
}

function tellTrouble(step: FilesPlan['steps'][number]): void {
  const { title, warnings, problem, conflicts } = step
  const placed = (message: string): string => faultText({ ...step, message: `${title}: ${message}` })
  for (const warning of warnings) console.error(`warning: ${placed(warning)}`)
  if (problem === undefined) return
  const isContested = problem.kind === 'conflict' && conflicts.length > 0
  console.error(
    `error: ${placed(isContested ? 'Others manage these fields. Leave them out, or add --force-conflicts.' : problem.message)}`,
  )
  if (isContested)
    for (const { field, managers } of conflicts) console.error(`  ${field}: ${managers.join(', ')}`)
}
