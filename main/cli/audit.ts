import { type Command, Option } from 'commander'
import {
  Auditing,
  notThere,
  OwnerIndex,
  resourceOfObject,
  snapshotChecks,
} from '#main/features/admission/index.ts'
import { systemClock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { AuditGroup, AuditTotals, AuditView } from '#shared/ipc/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import { engineGaps, levelOf } from '#shared/policy/audit/files.ts'
import { omittedWords } from '#shared/policy/audit/omitted.ts'
import { foldByOwner } from '#shared/policy/audit/owners.ts'
import { sumTotals } from '#shared/policy/audit/tally.ts'
import { counted } from '#shared/text/index.ts'
import { type EngineResults, engineResults } from './auditEngines.ts'
import { EndWith, WrongCommand } from './ending.ts'
import {
  hasInput,
  type InputObject,
  type InputOptions,
  inputError,
  readInputObjects,
  withInputOptions,
} from './input.ts'
import { declaredNamespace, defaultNamespace } from './namespace.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { indented, oneLine } from './terminal.ts'

interface AuditOptions extends SourceOptions, InputOptions {
  readonly policy: readonly string[]
  readonly namespace: readonly string[]
  readonly failOn?: Severity
  readonly failOnEngines?: boolean
  readonly output: 'text' | 'csv' | 'json' | 'sarif'
}

type Severity = 'error' | 'warning' | 'note'

const severities: readonly Severity[] = ['error', 'warning', 'note']
const tellEvery = 2000

export function addAudit(
  program: Command,
  version: string,
  source: (command: Command) => Command,
  collect: (value: string, previous: readonly string[]) => readonly string[],
): void {
  withInputOptions(source(program.command('audit')))
    .description('evaluate admission policies against existing objects; use -f or -k to test draft policies')
    .option(
      '--policy <name>',
      'policies to evaluate, comma-separated or repeated (default: all policies that have a binding)',
      collect,
      [],
    )
    .option(
      '-n, --namespace <namespace>',
      'namespaces to audit, comma-separated or repeated (default: all namespaces)',
      collect,
      [],
    )
    .addOption(
      new Option('--fail-on <severity>', 'exit with code 1 on findings of this severity or higher').choices(
        severities,
      ),
    )
    .option(
      '--fail-on-engines',
      'count Kyverno, Gatekeeper and PolicyReport results and gaps toward the exit code',
    )
    .addOption(
      new Option('-o, --output <format>', 'output format')
        .choices(['text', 'csv', 'json', 'sarif'])
        .default('text'),
    )
    .action((options: AuditOptions) => audit(options, version))
}

/**
 * @throws ExitError with code 1 if findings reach the --fail-on severity, or 3 if the results are incomplete
 */
async function audit(options: AuditOptions, version: string): Promise<void> {
  const draft = hasInput(options) ? await readInputObjects(options) : undefined
  const { view, engines, text } = await withSource(options, version, opened => run(opened, options, draft))
  console.log(text.trimEnd())
  for (const { message } of view.gaps) console.error(`incomplete: ${oneLine(message)}`)
  const gaps = engineGaps(engines?.report)
  for (const gap of gaps) console.error(`incomplete (engines): ${oneLine(gap)}`)
  const omitted = options.output === 'text' ? [] : omittedWords(view.totals)
  for (const words of omitted) console.error(words)
  // The other formats already include the assumptions.
  if (options.output === 'csv')
    for (const each of view.assumptions) console.error(`assumption: ${oneLine(each)}`)
  const countsEngines = options.failOnEngines === true && engines !== null
  const totals = countsEngines ? sumTotals(view.totals, engines.report.totals) : view.totals
  if (reachesSeverity(totals, options.failOn)) throw new EndWith(1)
  if (view.gaps.length > 0 || omitted.length > 0 || (countsEngines && gaps.length > 0)) throw new EndWith(3)
}

/** One line of JSON per object, so the line of an error identifies its object. */
function draftText(opened: OpenedSource, draft: readonly InputObject[], audited: readonly string[]): string {
  const { resources } = opened.api.discovery.get()
  const fallback = defaultNamespace(opened, audited.length === 1 ? (audited[0] ?? '') : '')
  const lines = draft.map(({ object }) => {
    const { metadata } = object
    if (!isMapping(metadata) || !resourceOfObject(resources, object, '')?.namespaced)
      return JSON.stringify(object)
    return JSON.stringify({
      ...object,
      metadata: { ...metadata, namespace: declaredNamespace(object) || fallback },
    })
  })
  return lines.join('\n--- ')
}

async function run(
  opened: OpenedSource,
  options: AuditOptions,
  draft: readonly InputObject[] | undefined,
): Promise<{ readonly view: AuditView; readonly engines: EngineResults | null; readonly text: string }> {
  const { engine, entry, api, ended } = opened
  const auditing = new Auditing(
    {
      api,
      watches: engine.watches,
      clock: systemClock,
      opa: engine.opa,
      isDump: entry.origin === 'snapshot',
      sourcesFor: snapshotChecks(engine.dumps).sourcesFor,
      onChange: () => undefined,
    },
    {
      context: entry.id,
      namespaces: [...options.namespace],
      ...(options.policy.length === 0 ? {} : { policies: [...options.policy] }),
      ...(draft === undefined ? {} : { draft: draftText(opened, draft, options.namespace) }),
    },
  )
  // Stop the worker if the command is interrupted.
  ended.addEventListener('abort', () => auditing.close(), { once: true })
  const telling = setInterval(() => tell(auditing.view()), tellEvery)
  const owners = new OwnerIndex({ api, watches: engine.watches, clock: systemClock })
  try {
    await auditing.ended
    const view = auditing.view()
    refuse(view, draft)
    const engines = await engineResults(opened, auditing, {
      policies: [...options.policy],
      namespaces: [...options.namespace],
    })
    const countsEngines = options.failOnEngines === true
    if (options.output === 'text') {
      const all = [...new Set([...(await auditing.findings()), ...(engines?.report.findings ?? [])])]
      await owners.load(all.map(({ object }) => object))
      const rows = foldByOwner(all, owners.ownerOf).length
      return { view, engines, text: auditText(view, engines, countsEngines, rows) }
    }
    const added = engines === null ? {} : { engines: engines.report, countsEngines }
    return { view, engines, text: (await auditing.file(options.output, ended, added)).text }
  } finally {
    clearInterval(telling)
    auditing.close()
    owners.close()
  }
}

function tell({ state, done, wanted }: AuditView): void {
  if (state === 'running')
    console.error(`${done.toLocaleString('en')} of ${wanted.toLocaleString('en')} objects …`)
}

/**
 * @throws UsageError for an invalid draft or an unknown policy or namespace
 * @throws AppError if the audit failed
 */
function refuse({ state, error, line }: AuditView, draft: readonly InputObject[] | undefined): void {
  if (state === 'invalid') {
    const message = error?.message ?? 'Cannot parse the draft.'
    const input = error?.reason === notThere ? undefined : draft?.[(line ?? 1) - 1]
    throw input === undefined ? new WrongCommand(message) : inputError(input, message)
  }
  if (state !== 'done') throw new AppError(error ?? { kind: 'cancelled', message: 'The audit was canceled.' })
}

function reachesSeverity(totals: AuditTotals, failOn: Severity | undefined): boolean {
  if (failOn === undefined) return false
  const most = severities.indexOf(failOn)
  // With a draft, only new findings count.
  const isTrial = Object.keys(totals.byChange).length > 0
  return Object.keys(isTrial ? totals.newByEffect : totals.byEffect).some(
    effect => severities.indexOf(levelOf(effect as AuditGroup['effect'])) <= most,
  )
}

const effects: Readonly<Record<AuditGroup['effect'], string>> = {
  denied: 'denied',
  warned: 'with warnings',
  audited: 'audited',
  error: 'failed to evaluate',
  mutated: 'mutated',
  called: 'would be sent to the webhook',
  unknown: 'with unknown result',
  reported: 'failed',
}

const changes = { new: 'new: ', gone: 'resolved: ', same: '' } as const

function auditText(
  view: AuditView,
  engines: EngineResults | null,
  countsEngines: boolean,
  rows: number,
): string {
  const { groups, took, gaps, assumptions } = view
  const objects = engines === null ? view.totals.objects : view.done
  const policies = view.policies + (engines?.report.policies ?? 0)
  const { findings, omitted } = engines ? sumTotals(view.totals, engines.report.totals) : view.totals
  const isIncomplete = gaps.length + engineGaps(engines?.report).length > 0
  const byOwner =
    rows < findings && omitted === 0 ? ` (${rows.toLocaleString('en-US')} by top-level owner)` : ''
  const seconds = (took / 1000).toFixed(1)
  return [
    `${counted(objects, 'object')}, ${counted(policies, 'policy', 'policies')}, ${counted(findings, 'finding')}${byOwner} in ${seconds} s${isIncomplete ? ' (incomplete)' : ''}`,
    ...groups.flatMap(groupLines),
    ...leftOut(view),
    ...(engines === null ? [] : engineLines(engines, countsEngines)),
    '',
    ...assumptions,
  ]
    .map(oneLine)
    .join('\n')
}

function engineLines(
  { report, groups, otherGroups }: EngineResults,
  countsEngines: boolean,
): readonly string[] {
  const { policies, totals, notEvaluated } = report
  const counts = [
    counted(policies, 'policy', 'policies'),
    counted(totals.findings, 'finding'),
    ...(notEvaluated.length > 0 ? [`${counted(notEvaluated.length, 'rule')} not evaluated`] : []),
  ]
  return [
    '',
    `Policy engines and reports: ${counts.join(', ')}`,
    ...(countsEngines ? [] : ['These do not affect the exit code. Use --fail-on-engines to count them.']),
    ...groups.flatMap(groupLines),
    ...leftOut({ totals, otherGroups }),
  ]
}

function leftOut({ totals, otherGroups }: Pick<AuditView, 'totals' | 'otherGroups'>): readonly string[] {
  const { ungrouped } = totals
  const lines = [
    ...(otherGroups > 0
      ? [`… and ${counted(otherGroups, 'more group')}. Use -o csv or -o json to see them.`]
      : []),
    ...(ungrouped > 0
      ? [`${counted(ungrouped, 'more finding')} could not be grouped because there are too many groups.`]
      : []),
    ...omittedWords(totals),
  ]
  return lines.length === 0 ? [] : ['', ...lines]
}

function groupLines(group: AuditGroup): readonly string[] {
  const { policy, binding, webhook, effect, message, change, namespaces, otherNamespaces, examples } = group
  const by = webhook ?? binding ?? group.rule
  const source =
    group.source === undefined ? '' : ` (from ${group.source === 'report' ? 'reports' : 'constraint status'})`
  const where = namespaces
    .slice(0, 5)
    .map(({ namespace, count: of }) => `${namespace === '' ? '(no namespace)' : namespace} ${of}`)
  const more = otherNamespaces + Math.max(0, namespaces.length - 5)
  const [first] = examples
  return [
    '',
    `${change === undefined ? '' : changes[change]}${policy}${by === undefined ? '' : `, ${by}`}: ${counted(group.count, 'object')} ${effects[effect]}${source}`,
    ...indented(message),
    `  ${where.join(', ')}${more > 0 ? ` and ${more} more namespaces` : ''}`,
    ...(first === undefined
      ? []
      : [`  e.g. ${first.kind} ${first.namespace === '' ? '' : `${first.namespace}/`}${first.name}`]),
  ]
}
