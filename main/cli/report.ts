import type { Command } from 'commander'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { DriftInclusion } from '#shared/drift/types.ts'
import { includeOption } from './drift.ts'
import { ExitError } from './exit.ts'
import { outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { addMultiSourceCommand, type SourcesOptions, withSources } from './sources.ts'

export function addReport(program: Command): void {
  addMultiSourceCommand(program, 'report')
    .description('print one report of policies, violations, findings, administrators and drift')
    .addOption(includeOption())
    .addOption(outputOption('markdown', 'html'))
    .addHelpText('after', '\nExit codes: 0 complete, 2 usage or input error, 3 incomplete.')
    .action(printReport)
}

async function printReport(
  options: SourcesOptions & { output: 'markdown' | 'html'; include?: readonly DriftInclusion[] },
): Promise<void> {
  const { file } = await withSources(options, ({ engine, entries, signal }) => {
    const params = { contexts: entries.map(({ id }) => id), format: options.output, include: options.include }
    const open = (notify: () => void) => engine.handlers['report.build'](params, notify)
    return waitForSettled(open, state => 'file' in state, signal, Infinity)
  })
  process.stdout.write(file?.text ?? '')
  printIncomplete(file?.incomplete ?? [])
  if (file?.incomplete.length !== 0) throw new ExitError(3)
}
