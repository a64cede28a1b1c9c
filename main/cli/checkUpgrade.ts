import type { Command } from 'commander'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { CrdReport, UpgradeVerdict } from '#shared/ipc/index.ts'
import type { CheckResult } from '#shared/printing/results.ts'
import { type CiFormat, ciFormats, formatReport, isCiFormat } from './ci/formats.ts'
import { type Locate, withSnapshotPositions } from './ci/positions.ts'
import { toCrdResults, toIssueResult } from './ci/upgradeResults.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { hasInput, type InputOptions, readInputFiles, withInputOptions } from './input.ts'
import { startProgress } from './progress.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { oneLine } from './terminal.ts'
import {
  crdReportToJson,
  formatCrdDetails,
  formatKubernetesDetails,
  kubernetesReportToJson,
} from './upgradeOutput.ts'
import { readAfterWebhookTests, testWebhooksOption } from './webhookTests.ts'

interface CheckUpgradeOptions extends SourceOptions, InputOptions {
  readonly to?: string
  readonly namespace?: string
  readonly testWebhooks?: true
  readonly output: 'text' | 'json' | CiFormat
}

interface Result {
  readonly report: UpgradeVerdict
  readonly lines: readonly string[]
  readonly json: object
  listResults(locateInSnapshot: Locate): readonly CheckResult[]
}

interface LocatedResult extends Result {
  /** Empty unless the output is a CI format. */
  readonly results: readonly CheckResult[]
}

const maxSectionLines = 50
/** Each request and job of a check has its own timeout. */
const noTimeout = Number.POSITIVE_INFINITY

export function addCheckUpgrade(program: Command): void {
  withInputOptions(addSourceCommand(program, 'check-upgrade'))
    .description('check what new CRDs (-f) or a newer Kubernetes version (--to) would break')
    .option('--to <version>', 'Kubernetes version to check, such as 1.37')
    .option('-n, --namespace <namespace>', 'skip objects in other namespaces (default: all)')
    .addOption(testWebhooksOption())
    .addOption(outputOption('text', 'json', ...ciFormats))
    .addHelpText(
      'after',
      '\nExit codes: 0 nothing breaks, 1 something breaks, 2 usage or input error, 3 nothing found but incomplete.',
    )
    .action(checkUpgrade)
}

async function checkUpgrade(options: CheckUpgradeOptions): Promise<void> {
  if (hasInput(options) === Boolean(options.to))
    throw new UsageError('Specify either new CRDs with -f or -k, or a Kubernetes version with --to.')
  if (options.testWebhooks && !options.to) throw new UsageError('--test-webhooks needs --to.')
  const { report, lines, json, results } = await (options.to ? checkKubernetes : checkCrds)(options)
  const { tone, incomplete } = report
  const headline = options.namespace
    ? `${report.headline} (skipped all namespaces except ${options.namespace})`
    : report.headline
  if (isCiFormat(options.output)) {
    const checkReport = { summary: headline, results, gaps: incomplete, skipped: [], assumptions: [] }
    console.log(formatReport(checkReport, options.output))
  } else if (options.output === 'json')
    console.log(JSON.stringify({ version: 1, summary: headline, ...json, incomplete }, null, 2))
  else console.log([headline, ...lines].map(oneLine).join('\n'))
  printIncomplete(incomplete)
  if (tone === 'bad') throw new ExitError(1)
  if (tone === 'unknown') throw new ExitError(3)
}

function runCheck(
  options: CheckUpgradeOptions,
  check: (source: OpenedSource) => Promise<Result>,
): Promise<LocatedResult> {
  return withSource(options, async source => {
    const result = await check(source)
    const results = isCiFormat(options.output)
      ? await withSnapshotPositions(source, options.snapshot, result.listResults)
      : []
    return { ...result, results }
  })
}

async function checkCrds({ namespace = '', ...options }: CheckUpgradeOptions): Promise<LocatedResult> {
  const input = { files: [...(await readInputFiles(options))] }
  return runCheck(options, async ({ engine, entry, api, signal }) => {
    const progress = startProgress('Checking', 0)
    const onReport = ({ checked, total, isDone }: CrdReport): boolean => {
      progress.update(checked, total)
      return isDone
    }
    const params = { context: entry.id, namespace, input }
    const report = await waitForSettled(
      notify => engine.handlers['upgrade.crds'](params, notify),
      onReport,
      signal,
      noTimeout,
    ).finally(progress.end)
    const listResults = (locate: Locate): readonly CheckResult[] => [
      ...toCrdResults(api, report, input.files),
      ...report.dependents.map(issue => toIssueResult(api, issue, locate)),
    ]
    const json = crdReportToJson(api, report)
    return { report, lines: formatCrdDetails(report, maxSectionLines), json, listResults }
  })
}

function checkKubernetes({
  namespace = '',
  to = '',
  ...options
}: CheckUpgradeOptions): Promise<LocatedResult> {
  const check = async ({ engine, entry, api, signal }: OpenedSource): Promise<Result> => {
    const params = { context: entry.id, namespace, to }
    const report = await waitForSettled(
      notify => engine.handlers['upgrade.kubernetes'](params, notify),
      ({ isDone }) => isDone,
      signal,
      noTimeout,
    )
    return {
      report,
      lines: formatKubernetesDetails(report),
      json: kubernetesReportToJson(api, report),
      listResults: locate => report.issues.map(issue => toIssueResult(api, issue, locate)),
    }
  }
  return runCheck(options, source =>
    options.testWebhooks ? readAfterWebhookTests(source, check) : check(source),
  )
}
