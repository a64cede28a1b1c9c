import type { Command } from 'commander'
import { type CiFormat, ciFormats } from '../ci/formats.ts'
import { ExitError, UsageError } from '../exit.ts'
import { addSourceCommand, appendValue, outputOption } from '../flags.ts'
import { hasInput } from '../input.ts'
import { withManifestOptions } from '../manifests.ts'
import { openCheckInput, withCheckedInput } from '../repository/checkInput.ts'
import { withSource } from '../session.ts'
import { type BaseOptions, planAgainstBase } from './base.ts'
import { forecastChanges } from './forecast.ts'
import { getExitCode, type PlanOutput, printPlans } from './print.ts'

interface PlanOptions extends BaseOptions {
  readonly base?: string
  readonly output: 'text' | 'json' | CiFormat
}

export function addPlan(program: Command): void {
  withManifestOptions(addSourceCommand(program, 'plan'))
    .description('show what a change would break, without changing anything')
    .option(
      '--base <path>',
      'the same input before the change, such as a checkout of the main branch; only differences count',
    )
    .option('--offline', 'with --base, use the base as the cluster (default if there is no kubeconfig)')
    .option(
      '--all-clusters',
      'with --base, check each cluster of the repository separately; implies --offline',
    )
    .option('--delete <kind/name>', 'object to delete (repeatable)', appendValue)
    .option('--drain <node>', 'node to drain (repeatable)', appendValue)
    .addOption(outputOption('text', 'json', ...ciFormats))
    .addHelpText(
      'after',
      '\nExit codes: 0 nothing breaks, 1 something breaks or is rejected, 2 usage or input error, 3 incomplete.',
    )
    .action(plan)
}

async function plan(options: PlanOptions): Promise<void> {
  const { output, base, offline, allClusters = false } = options
  if (!hasInput(options) && options.delete === undefined && options.drain === undefined)
    throw new UsageError('Specify a change with -f, -k, --delete or --drain.')
  if (options.drain?.includes('')) throw new UsageError('--drain needs the name of a node.')
  if (base === undefined && (offline || allClusters))
    throw new UsageError('--offline and --all-clusters need --base.')
  const plans = base === undefined ? [await planChange(options)] : await planAgainstBase(base, options)
  printPlans(plans, output, allClusters)
  throw new ExitError(getExitCode(plans))
}

async function planChange(options: PlanOptions): Promise<PlanOutput> {
  const pending = hasInput(options) ? await openCheckInput(options, false) : null
  return withSource(withCheckedInput(options), async source => {
    const changes = pending && { input: await pending(source, options.namespace) }
    return { api: source.api, result: await forecastChanges(source, changes, options) }
  })
}
