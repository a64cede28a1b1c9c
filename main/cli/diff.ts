import type { Command } from 'commander'
import type { FileStep } from '#main/features/writes/text/filePlan.ts'
import { printYaml, unifiedDiff, withoutBookkeeping } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { EndWith, WrongCommand } from './ending.ts'
import { printImpact } from './impact.ts'
import { type ManifestOptions, withManifestOptions, withPlan } from './manifests.ts'
import { oneLine } from './terminal.ts'

/** The same exit codes as `kubectl diff`. */
const codes = { same: 0, different: 1, failed: 2 } as const

export function addDiff(program: Command, version: string, source: (command: Command) => Command): void {
  withManifestOptions(source(program.command('diff')))
    .description('show what applying manifests would change, using a server-side dry run')
    .addHelpText('after', '\nExit codes: 0 no differences, 1 differences found, 2 error.')
    .action(async (options: ManifestOptions) => {
      throw new EndWith(await diff(options, version).catch(codeOfFailure))
    })
}

async function diff(options: ManifestOptions, version: string): Promise<number> {
  return withPlan(options, version, async (steps, plan, opened) => {
    const lines = steps.flatMap(diffOf)
    if (lines.length > 0) console.log(lines.join('\n'))
    await printImpact(opened, plan)
    if (steps.some(step => step.problem !== undefined || step.isDryRunRejected)) return codes.failed
    return lines.length > 0 ? codes.different : codes.same
  })
}

/**
 * Maps every failure to exit code 2. An uncaught error would exit with 1, which means "differences found".
 */
function codeOfFailure(error: unknown): number {
  if (error instanceof WrongCommand || !(error instanceof Error)) throw error
  if (!(error instanceof EndWith)) console.error(error)
  return codes.failed
}

/** What a step would change, as `diff -u` prints it. */
export function diffOf({
  live,
  result,
  isPreviewed,
  subject,
  body,
  problem,
  isDryRunRejected,
}: FileStep): readonly string[] {
  if (problem !== undefined || isDryRunRejected) return []
  // There is no dry run result if the same input also creates the object's namespace or CRD.
  const [after, how] = isPreviewed ? [textOf(result), 'applied'] : [body, 'manifest']
  return unifiedDiff(textOf(live), after, [`${oneLine(subject)} (live)`, `${oneLine(subject)} (${how})`])
}

function textOf(object: KubeObject | null): string {
  return object === null ? '' : printYaml(withoutBookkeeping(object))
}
