import { join } from 'node:path'
import type { Command } from 'commander'
import { Opa } from '#main/platform/opa/opa.ts'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { warnAboutSettings } from './engine.ts'
import { createExitSignal, ExitError, UsageError } from './exit.ts'
import { outputOption } from './flags.ts'
import { oneLine } from './terminal.ts'
import { countOutcomes, formatTestJson, formatTestJunit, formatTestText } from './testReport.ts'
import { findSuites, runSuites } from './testSuites.ts'

interface TestOptions {
  readonly output: 'text' | 'json' | 'junit'
  readonly all: boolean
}

export function addTestCommand(program: Command): void {
  program
    .command('test')
    .description('run Kyverno, gator and native policy tests without a cluster')
    .argument('<path...>', 'test files, or folders to search recursively')
    .option('--all', 'also list the tests that pass', false)
    .addOption(outputOption('text', 'json', 'junit'))
    .action(runTests)
}

/** @throws ExitError 2 if a suite is malformed, else 1 if a test fails, else 3 if one is undetermined */
async function runTests(paths: readonly string[], { output, all }: TestOptions): Promise<void> {
  const settingsFile = join(settingsFolder(process.env, process.platform), 'settings.json')
  const settings = createSettings(settingsFile, { clock: systemClock })
  warnAboutSettings(settings.problem)
  const opa = new Opa({ configuredPath: () => settings.value.get().opaPath, env: process.env })
  const report = await runSuites(findSuites(paths), opa, createExitSignal({ ignoreClosedOutput: true }))
  if (report.results.length === 0 && report.errors.length === 0)
    throw new UsageError('The suites contain no tests.')
  for (const { file, line, message } of report.errors)
    console.error(oneLine(`error: ${file}:${line}: ${message}`))
  const formatters = { text: formatTestText, json: formatTestJson, junit: formatTestJunit }
  console.log(formatters[output](report, all))
  const { failed, undetermined } = countOutcomes(report.results)
  if (report.errors.length > 0) throw new ExitError(2)
  if (failed > 0) throw new ExitError(1)
  if (undetermined > 0) throw new ExitError(3)
}
