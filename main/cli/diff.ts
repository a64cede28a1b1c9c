import type { Command } from 'commander'
import type { FileStep } from '#main/features/writes/text/filePlan.ts'
import { printForDiff, unifiedDiff } from '#shared/diff/index.ts'
import { printConsequence } from './consequences.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand } from './flags.ts'
import { printImpact } from './impact.ts'
import { type ManifestOptions, printProblems, withManifestOptions } from './manifests.ts'
import { type CheckInput, openCheckInput, withCheckedInput } from './repository/checkInput.ts'
import { adjustExitCode, printCoverage } from './repository/coverage.ts'
import { planInput } from './repository/planInput.ts'
import { withSource } from './session.ts'
import { oneLine } from './terminal.ts'

/** The same exit codes as `kubectl diff`. */
const exitCodes = { same: 0, different: 1, failed: 2 } as const

export function addDiff(program: Command): void {
  withManifestOptions(addSourceCommand(program, 'diff'))
    .description('show what applying manifests would change, using a server-side dry run')
    .addHelpText(
      'after',
      '\nExit codes: 0 no differences, 1 differences found, 2 error, 3 none found but some objects not checked.',
    )
    .action(async (options: ManifestOptions) => {
      throw new ExitError(await diff(options).catch(handleFailure))
    })
}

async function diff(options: ManifestOptions): Promise<number> {
  const pending = await openCheckInput(options, false)
  return withSource(withCheckedInput(options), async source => {
    const input = await pending(source, options.namespace)
    const { plan, steps, coverage } = await planInput(source, withRemoteDeliveriesAsNotes(input), options)
    steps.forEach(printProblems)
    const lines = steps.flatMap(formatDiff)
    if (lines.length > 0) console.log(lines.join('\n'))
    plan?.consequences.filter(({ revert }) => revert !== undefined).forEach(printConsequence)
    if (plan !== null) await printImpact(source, plan)
    printCoverage(coverage)
    if (steps.some(step => step.problem !== undefined || step.isDryRunRejected)) return exitCodes.failed
    return adjustExitCode(lines.length > 0 ? exitCodes.different : exitCodes.same, coverage)
  })
}

/** A delivery that deploys nothing from these files is compared like any other object. */
function withRemoteDeliveriesAsNotes(input: CheckInput): CheckInput {
  const notChecked = input.coverage.notChecked.map(item =>
    item.isElsewhere ? { ...item, isNote: true } : item,
  )
  return { ...input, coverage: { ...input.coverage, notChecked } }
}

/** Maps failures other than usage errors to exit code 2. Uncaught, they would exit with 1 (differences). */
function handleFailure(error: unknown): number {
  if (error instanceof UsageError || !(error instanceof Error)) throw error
  if (!(error instanceof ExitError)) console.error(error)
  return exitCodes.failed
}

export function formatDiff(step: FileStep): readonly string[] {
  const { live, result, hasDryRun, objectName, body, problem, isDryRunRejected } = step
  if (problem !== undefined || isDryRunRejected) return []
  // There is no dry run result if the same input also creates the object's namespace or CRD.
  const [after, label] = hasDryRun ? [printForDiff(result), 'applied'] : [body, 'manifest']
  const name = oneLine(objectName)
  return unifiedDiff(printForDiff(live), after, [`${name} (live)`, `${name} (${label})`])
}
