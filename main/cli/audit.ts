import type { Command } from 'commander'
import {
  AuditSession,
  createSnapshotChecks,
  findResourceForObject,
  notFoundReason,
  OwnerIndex,
} from '#main/features/admission/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { AuditGroup, AuditTotals, AuditView } from '#shared/ipc/index.ts'
import { isMapping, textAt } from '#shared/kube/index.ts'
import { getEngineGaps, toAuditCheckReport, toResultLevel } from '#shared/policy/audit/export.ts'
import { describeOmittedFindings } from '#shared/policy/audit/omitted.ts'
import { groupByOwner } from '#shared/policy/audit/owners.ts'
import { mergeTotals } from '#shared/policy/audit/tally.ts'
import type { AuditFinding } from '#shared/policy/audit/types.ts'
import { type FilePosition, type ResultLevel, resultLevels } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { printComparison } from './auditCompare.ts'
import { type EngineResults, loadEngineResults } from './auditEngines.ts'
import { type CiFormat, ciFormats, formatReport, isCiFormat } from './ci/formats.ts'
import { asIndirect, indexObjects, type Locate, locateInput, withSnapshotPositions } from './ci/positions.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, appendCommaSeparated, failOnOption, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { hasInput, type InputObject, type InputOptions, inputError, withInputOptions } from './input.ts'
import { defaultNamespace } from './namespace.ts'
import { printProgressLine } from './progress.ts'
import { openCheckInput, withCheckedInput } from './repository/checkInput.ts'
import {
  addCoverage,
  adjustExitCode,
  type Coverage,
  coverageToJson,
  printCoverage,
} from './repository/coverage.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { addSnapshotToJson, addSnapshotToReport } from './snapshot.ts'
import { indentLines, oneLine } from './terminal.ts'

interface AuditOptions extends SourceOptions, InputOptions {
  readonly policy: readonly string[]
  readonly compare?: true
  readonly namespace: readonly string[]
  readonly failOn?: ResultLevel
  readonly failOnEngines?: boolean
  readonly output: 'text' | 'csv' | 'json' | CiFormat
}

const progressIntervalMs = 2000

export function addAudit(program: Command): void {
  withInputOptions(addSourceCommand(program, 'audit'))
    .description('evaluate admission policies against existing objects; use -f or -k to test draft policies')
    .option(
      '--policy <name>',
      'policies to evaluate, comma-separated or repeated (default: all policies that have a binding)',
      appendCommaSeparated,
      [],
    )
    .option('--compare', 'compare the results of two policies in --policy, or of one with the draft')
    .option(
      '-n, --namespace <namespace>',
      'namespaces to audit, comma-separated or repeated (default: all namespaces)',
      appendCommaSeparated,
      [],
    )
    .addOption(failOnOption(resultLevels))
    .option(
      '--fail-on-engines',
      'count Kyverno, Gatekeeper and PolicyReport results and gaps toward the exit code',
    )
    .addOption(outputOption('text', 'csv', 'json', ...ciFormats))
    .action(audit)
}

/**
 * @throws ExitError with code 1 if findings reach the --fail-on severity, or 3 if the results are incomplete
 */
async function audit(options: AuditOptions): Promise<void> {
  if (options.compare && (options.failOn || !['text', 'json'].includes(options.output)))
    throw new UsageError('--compare supports only -o text and -o json, and cannot be used with --fail-on.')
  const pending = hasInput(options) ? await openCheckInput(options, true) : undefined
  const { view, engines, text, coverage } = await withSource(withCheckedInput(options), async source => {
    const input = await pending?.(source, options.namespace.length === 1 ? (options.namespace[0] ?? '') : '')
    const draft = input
      ?.getObjects()
      .filter(({ unknown, isImplicit }) => unknown === undefined && !isImplicit)
    const draftCoverage = input && { ...input.coverage, checkedCount: draft?.length ?? 0 }
    printCoverage(draftCoverage)
    if (draft?.length === 0) throw new ExitError(adjustExitCode(3, draftCoverage))
    return { ...(await runAudit(source, options, draft, draftCoverage)), coverage: draftCoverage }
  })
  if (view.comparison) {
    printComparison(view.comparison, view.assumptions, options.output)
    throw new ExitError(adjustExitCode(0, coverage))
  }
  console.log(text.trimEnd())
  printIncomplete(view.gaps.map(({ message }) => message))
  const engineGaps = getEngineGaps(engines?.report)
  for (const gap of engineGaps) console.error(`incomplete (engines): ${oneLine(gap)}`)
  const omissions = options.output === 'text' ? [] : describeOmittedFindings(view.totals)
  for (const message of omissions) console.error(message)
  // The other formats already include the assumptions.
  if (options.output === 'csv')
    for (const assumption of view.assumptions) console.error(`assumption: ${oneLine(assumption)}`)
  const failOnEngines = options.failOnEngines === true && engines !== null
  const totals = failOnEngines ? mergeTotals(view.totals, engines.report.totals) : view.totals
  const isIncomplete =
    view.gaps.length > 0 || omissions.length > 0 || (failOnEngines && engineGaps.length > 0)
  throw new ExitError(
    adjustExitCode(reachesSeverity(totals, options.failOn) ? 1 : isIncomplete ? 3 : 0, coverage),
  )
}

/** Serializes one object per line, so that an error's line number identifies the object. */
function serializeDraft(
  source: OpenedSource,
  draft: readonly InputObject[],
  namespaces: readonly string[],
): string {
  const { resources } = source.api.discovery.get()
  const fallbackNamespace = defaultNamespace(source, namespaces.length === 1 ? (namespaces[0] ?? '') : '')
  const lines = draft.map(({ object }) => {
    const { metadata } = object
    if (!isMapping(metadata) || !findResourceForObject(resources, object, '')?.namespaced)
      return JSON.stringify(object)
    return JSON.stringify({
      ...object,
      metadata: { ...metadata, namespace: textAt(metadata, 'namespace') || fallbackNamespace },
    })
  })
  return lines.join('\n--- ')
}

async function runAudit(
  source: OpenedSource,
  options: AuditOptions,
  draft: readonly InputObject[] | undefined,
  coverage: Coverage | undefined,
): Promise<{ readonly view: AuditView; readonly engines: EngineResults | null; readonly text: string }> {
  const { engine, entry, api, signal } = source
  const session = new AuditSession(
    {
      api,
      watches: engine.watches,
      clock: systemClock,
      opa: engine.opa,
      isSnapshot: entry.origin === 'snapshot',
      sourcesFor: createSnapshotChecks(engine.snapshots).sourcesFor,
      onChange: () => undefined,
    },
    {
      context: entry.id,
      namespaces: [...options.namespace],
      ...(options.policy.length === 0 ? {} : { policies: [...options.policy] }),
      ...(options.compare && { compare: true }),
      ...(draft === undefined ? {} : { draft: serializeDraft(source, draft, options.namespace) }),
    },
  )
  // Stop the worker if the command is interrupted.
  signal.addEventListener('abort', () => session.close(), { once: true })
  const progressTimer = setInterval(() => printProgress(session.view()), progressIntervalMs)
  const owners = new OwnerIndex({ api, watches: engine.watches, clock: systemClock })
  try {
    await session.ended
    const view = session.view()
    throwIfFailed(view, draft)
    if (view.comparison) return { view, engines: null, text: '' }
    const engines = await loadEngineResults(source, session, {
      policies: [...options.policy],
      namespaces: [...options.namespace],
    })
    const failOnEngines = options.failOnEngines === true
    if (options.output === 'text') {
      const allFindings = [...new Set([...(await session.findings()), ...(engines?.report.findings ?? [])])]
      await owners.load(allFindings.map(({ object }) => object))
      const ownerRowCount = groupByOwner(allFindings, owners.ownerOf).length
      return { view, engines, text: formatAudit(view, engines, failOnEngines, ownerRowCount) }
    }
    const engineOptions = engines === null ? {} : { engines: engines.report, countEngines: failOnEngines }
    if (isCiFormat(options.output)) {
      const findings = (await session.findings()).filter(finding => finding.engine === undefined)
      const report = { ...session.getCaveats(), ...engineOptions, findings, totals: view.totals }
      const located = await withSnapshotPositions(source, options.snapshot, locate =>
        toAuditCheckReport(report, createFindingLocator(draft ?? [], locate)),
      )
      return {
        view,
        engines,
        text: formatReport(addCoverage(addSnapshotToReport(located, source), coverage), options.output),
      }
    }
    const file = await session.exportFile(options.output, signal, engineOptions)
    const text = options.output === 'json' ? addSnapshotToJson(file.text, source) : file.text
    const { input } = options.output === 'json' ? coverageToJson(coverage) : {}
    return { view, engines, text: input ? JSON.stringify({ ...JSON.parse(text), input }, null, 2) : text }
  } finally {
    clearInterval(progressTimer)
    session.close()
    owners.close()
  }
}

/** Prefers the rule in the draft, which is what a pull request changes, to the object's own file. */
function createFindingLocator(
  draft: readonly InputObject[],
  locateInSnapshot: Locate,
): (finding: AuditFinding) => FilePosition | undefined {
  const locateInDraft = indexObjects(draft)
  // A draft can also change results through a binding, a parameter or a namespace.
  const draftStart = draft[0] && locateInput(draft[0])
  return ({ kind, policy, field, object, change }) => {
    const rule = locateInDraft({ apiVersion: '', kind, namespace: '', name: policy, field })
    return asIndirect(rule ?? (change === 'new' ? draftStart : undefined)) ?? locateInSnapshot(object)
  }
}

function printProgress({ state, done, total }: AuditView): void {
  if (state === 'running')
    printProgressLine(`${done.toLocaleString('en')} of ${total.toLocaleString('en')} objects …`)
}

/**
 * @throws UsageError for an invalid draft or an unknown policy or namespace
 * @throws AppError if the audit failed
 */
function throwIfFailed({ state, error, line }: AuditView, draft: readonly InputObject[] | undefined): void {
  if (state === 'invalid') {
    const message = error?.message ?? 'Cannot parse the draft.'
    const input = error?.reason === notFoundReason ? undefined : draft?.[(line ?? 1) - 1]
    throw input === undefined ? new UsageError(message) : inputError(input, message)
  }
  if (state !== 'done') throw new AppError(error ?? { kind: 'cancelled', message: 'The audit was canceled.' })
}

function reachesSeverity(totals: AuditTotals, failOn: ResultLevel | undefined): boolean {
  if (failOn === undefined) return false
  const threshold = resultLevels.indexOf(failOn)
  // With a draft, only new findings count.
  const hasDraft = Object.keys(totals.byChange).length > 0
  return Object.keys(hasDraft ? totals.newByEffect : totals.byEffect).some(
    effect => resultLevels.indexOf(toResultLevel(effect as AuditGroup['effect'])) <= threshold,
  )
}

const effectLabels: Readonly<Record<AuditGroup['effect'], string>> = {
  denied: 'denied',
  warned: 'with warnings',
  audited: 'audited',
  error: 'failed to evaluate',
  mutated: 'mutated',
  called: 'would be sent to the webhook',
  unknown: 'with unknown result',
  reported: 'failed',
}

const changePrefixes = { new: 'new: ', gone: 'resolved: ', same: '' } as const

function formatAudit(
  view: AuditView,
  engines: EngineResults | null,
  failOnEngines: boolean,
  ownerRowCount: number,
): string {
  const { groups, durationMs, gaps, assumptions } = view
  const objectCount = engines === null ? view.totals.objects : view.done
  const policyCount = view.policies + (engines?.report.policies ?? 0)
  const { findings, omitted } = engines ? mergeTotals(view.totals, engines.report.totals) : view.totals
  const isIncomplete = gaps.length + getEngineGaps(engines?.report).length > 0
  const byOwner =
    ownerRowCount < findings && omitted === 0
      ? ` (${ownerRowCount.toLocaleString('en-US')} by top-level owner)`
      : ''
  const seconds = (durationMs / 1000).toFixed(1)
  return [
    `${pluralize(objectCount, 'object')}, ${pluralize(policyCount, 'policy', 'policies')}, ${pluralize(findings, 'finding')}${byOwner} in ${seconds} s${isIncomplete ? ' (incomplete)' : ''}`,
    ...groups.flatMap(formatGroup),
    ...formatOmissions(view),
    ...(engines === null ? [] : formatEngineResults(engines, failOnEngines)),
    '',
    ...assumptions,
  ]
    .map(oneLine)
    .join('\n')
}

function formatEngineResults(
  { report, groups, omittedGroupCount }: EngineResults,
  failOnEngines: boolean,
): readonly string[] {
  const { policies, totals, notEvaluated } = report
  const counts = [
    pluralize(policies, 'policy', 'policies'),
    pluralize(totals.findings, 'finding'),
    ...(notEvaluated.length > 0 ? [`${pluralize(notEvaluated.length, 'rule')} not evaluated`] : []),
  ]
  return [
    '',
    `Policy engines and reports: ${counts.join(', ')}`,
    ...(failOnEngines ? [] : ['These do not affect the exit code. Use --fail-on-engines to count them.']),
    ...groups.flatMap(formatGroup),
    ...formatOmissions({ totals, omittedGroupCount }),
  ]
}

function formatOmissions({
  totals,
  omittedGroupCount,
}: Pick<AuditView, 'totals' | 'omittedGroupCount'>): readonly string[] {
  const { ungrouped } = totals
  const lines = [
    ...(omittedGroupCount > 0
      ? [`… and ${pluralize(omittedGroupCount, 'more group')}. Use -o csv or -o json to see them.`]
      : []),
    ...(ungrouped > 0
      ? [`${pluralize(ungrouped, 'more finding')} could not be grouped because there are too many groups.`]
      : []),
    ...describeOmittedFindings(totals),
  ]
  return lines.length === 0 ? [] : ['', ...lines]
}

function formatGroup(group: AuditGroup): readonly string[] {
  const { policy, binding, webhook, effect, message, change, namespaces, otherNamespaces, examples } = group
  const ruleName = webhook ?? binding ?? group.rule
  const source =
    group.source === undefined ? '' : ` (from ${group.source === 'report' ? 'reports' : 'constraint status'})`
  const namespaceCounts = namespaces
    .slice(0, 5)
    .map(({ namespace, count }) => `${namespace === '' ? '(no namespace)' : namespace} ${count}`)
  const moreNamespaces = otherNamespaces + Math.max(0, namespaces.length - 5)
  const [first] = examples
  return [
    '',
    `${change === undefined ? '' : changePrefixes[change]}${policy}${ruleName === undefined ? '' : `, ${ruleName}`}: ${pluralize(group.count, 'object')} ${effectLabels[effect]}${source}`,
    ...indentLines(message),
    `  ${namespaceCounts.join(', ')}${moreNamespaces > 0 ? ` and ${moreNamespaces} more namespaces` : ''}`,
    ...(first === undefined ? [] : [`  e.g. ${formatObjectName(first.kind, first)}`]),
  ]
}
