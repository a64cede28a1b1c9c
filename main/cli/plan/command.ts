import type { Command } from 'commander'
import { type CiFormat, ciFormats, formatReport, isCiFormat } from '../ci/formats.ts'
import { indexObjects, listObjects } from '../ci/positions.ts'
import { ExitError, UsageError } from '../exit.ts'
import { addSourceCommand, appendValue, outputOption } from '../flags.ts'
import { printIncomplete } from '../incomplete.ts'
import { hasInput, readInputFiles } from '../input.ts'
import { withManifestOptions } from '../manifests.ts'
import { withSource } from '../session.ts'
import { type ChangeOptions, forecastChanges } from './forecast.ts'
import { formatPlanResult, planResultToJson, toPlanReport } from './output.ts'

interface PlanOptions extends ChangeOptions {
  readonly output: 'text' | 'json' | CiFormat
}

export function addPlan(program: Command): void {
  withManifestOptions(addSourceCommand(program, 'plan'))
    .description('show what a change would break, without changing anything')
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
  const { output } = options
  if (!hasInput(options) && options.delete === undefined && options.drain === undefined)
    throw new UsageError('Specify a change with -f, -k, --delete or --drain.')
  if (options.drain?.includes('')) throw new UsageError('--drain needs the name of a node.')
  const files = hasInput(options) ? await readInputFiles(options) : null
  const code = await withSource(options, async source => {
    const result = await forecastChanges(source, files, options)
    const { impact, rejections, incomplete } = result
    if (isCiFormat(output))
      console.log(
        formatReport(toPlanReport(source.api, result, indexObjects(listObjects(files ?? []))), output),
      )
    else if (output === 'json') console.log(JSON.stringify(planResultToJson(source.api, result), null, 2))
    else console.log(formatPlanResult(result))
    printIncomplete(incomplete)
    return impact.breaks.length + rejections.length > 0 ? 1 : incomplete.length > 0 ? 3 : 0
  })
  throw new ExitError(code)
}
