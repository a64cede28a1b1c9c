import { type Command, Option } from 'commander'
import { isEngineFinding } from '#shared/admission/findings/texts/engines.ts'
import {
  type Finding,
  type FindingObject,
  type FindingRow,
  type FindingSeverity,
  groupFindings,
  severities,
} from '#shared/admission/findings/types.ts'
import type { FindingsView } from '#shared/ipc/index.ts'
import { formatFindingsJson, getFindingsGaps, toFindingsCheckReport } from '#shared/policy/findings/export.ts'
import { mergeFindings } from '#shared/policy/findings/view.ts'
import { type CiFormat, ciFormats, formatReport, isCiFormat } from './ci/formats.ts'
import { withSnapshotPositions } from './ci/positions.ts'
import { ExitError } from './exit.ts'
import { addSourceCommand, failOnOption, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { optionalChecks } from './optionalFindings.ts'
import { readStream } from './readStream.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { addSnapshotToJson, addSnapshotToReport } from './snapshot.ts'
import { indentLines, oneLine } from './terminal.ts'

interface FindingsOptions extends SourceOptions {
  readonly failOn?: FindingSeverity
  readonly failOnEngines?: true
  readonly include?: readonly (keyof typeof optionalChecks)[]
  readonly readSecrets?: true
  readonly handshake?: true
  readonly output: 'text' | 'json' | CiFormat
}

export function addFindingsCommand(program: Command): void {
  addSourceCommand(program, 'findings')
    .description('report problems and risks in the admission configuration')
    .addOption(failOnOption(severities))
    .option('--fail-on-engines', 'count Kyverno and Gatekeeper findings toward the exit code')
    .addOption(
      new Option('--include <checks...>', 'also run these checks').choices(Object.keys(optionalChecks)),
    )
    .option('--read-secrets', 'read Secrets to check webhook serving certificates')
    .option('--handshake', 'check webhook certificates with a TLS handshake over a port forward')
    .addOption(outputOption('text', 'json', ...ciFormats))
    .action(printFindings)
}

/**
 * @throws ExitError with code 1 if findings reach the --fail-on severity, or 3 if the results are incomplete
 */
async function printFindings(options: FindingsOptions): Promise<void> {
  const { view, text } = await withSource(options, async source => {
    const loaded = await loadFindings(source, options)
    return { view: loaded, text: await formatFindings(loaded, source, options) }
  })
  console.log(text)
  const engineGaps = options.failOnEngines ? (view.engineGaps ?? []) : []
  const gaps = [...getFindingsGaps(view).map(({ message }) => message), ...engineGaps]
  printIncomplete(gaps)
  const countedFindings = view.findings.filter(item => options.failOnEngines || !isEngineFinding(item))
  if (reachesSeverity(countedFindings, options.failOn)) throw new ExitError(1)
  if (gaps.length > 0) throw new ExitError(3)
}

async function formatFindings(
  view: FindingsView,
  source: OpenedSource,
  { output, snapshot }: FindingsOptions,
): Promise<string> {
  if (!isCiFormat(output))
    return (
      output === 'json' ? addSnapshotToJson(formatFindingsJson(view), source) : formatFindingsText(view)
    ).trimEnd()
  const report = await withSnapshotPositions(source, snapshot, locate => toFindingsCheckReport(view, locate))
  return formatReport(addSnapshotToReport(report, source), output)
}

function reachesSeverity(findings: readonly Finding[], failOn: FindingSeverity | undefined): boolean {
  if (failOn === undefined) return false
  const threshold = severities.indexOf(failOn)
  return findings.some(({ severity }) => severities.indexOf(severity) <= threshold)
}

async function loadFindings(source: OpenedSource, options: FindingsOptions): Promise<FindingsView> {
  const { readSecrets, handshake } = options
  const [admission, crdScan] = await Promise.all([
    readStream(source, 'admission.findings', { readSecrets, probeServers: handshake }),
    readStream(source, 'apis.scan', { withCounts: false }),
  ])
  const view = mergeFindings(admission, crdScan)
  const included = await Promise.all([...new Set(options.include)].map(name => optionalChecks[name](source)))
  const rank = ({ severity }: Finding): number => severities.indexOf(severity)
  return {
    ...view,
    findings: [view, ...included].flatMap(({ findings }) => findings).sort((a, b) => rank(a) - rank(b)),
    sources: [view, ...included].flatMap(({ sources }) => sources),
  }
}

function formatFindingsText(view: FindingsView): string {
  const { findings, omitted, notes, engines } = view
  const suffix = getFindingsGaps(view).length > 0 ? ' (incomplete)' : ''
  const emptyMessage =
    suffix === '' ? 'No findings.' : 'Check incomplete. The parts that were checked have no findings.'
  const counts = severities.flatMap(severity => {
    const count = findings.filter(item => item.severity === severity).length
    return count === 0 ? [] : [`${count} ${severity}`]
  })
  const total = findings.length === 1 ? '1 finding' : `${findings.length} findings`
  return [
    findings.length === 0 ? emptyMessage : `${total}${suffix}: ${counts.join(', ')}`,
    ...(engines.length === 0 ? [] : [`Engines: ${engines.map(({ name }) => name).join(', ')}`]),
    ...groupFindings(findings).flatMap(formatFindingGroup),
    ...(omitted > 0 ? ['', `… and ${omitted} more ${omitted === 1 ? 'finding' : 'findings'}.`] : []),
    ...(notes.length === 0 ? [] : ['', ...notes.map(note => `note: ${note}`)]),
  ]
    .map(oneLine)
    .join('\n')
}

function formatFindingGroup({ id, severity, title, members }: FindingRow): readonly string[] {
  return [
    '',
    `${severity.toUpperCase()}  ${title}  [${id}]${members.length > 1 ? `  (${members.length} findings)` : ''}`,
    ...members.flatMap(({ objects, evidence, impact, fix }, index) => [
      ...objects.slice(0, 5).map(object => `  ${formatObject(object)}`),
      // Skip repeated text.
      ...evidence
        .filter(item => !impact.includes(item.replace(/\.$/, '')))
        .flatMap(item => indentLines(item)),
      ...(impact === members[index + 1]?.impact ? [] : indentLines(`Why: ${impact}`)),
      ...(fix.description === members[index + 1]?.fix.description
        ? []
        : indentLines(`Fix: ${fix.description}`)),
    ]),
  ]
}

function formatObject({ kind, ref, field }: FindingObject): string {
  const name = ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`
  return `${kind} ${name}${field === undefined ? '' : ` ${field}`}`
}
