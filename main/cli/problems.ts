import type { Command } from 'commander'
import { findAccessibleNamespaces, guessNamespaces, listObjects } from '#main/cluster/api/index.ts'
import { maxFallbackNamespaces } from '#main/cluster/live/index.ts'
import { findMissingNamespaces } from '#main/features/admission/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { ignoreErrors, isAppError } from '#shared/errors/index.ts'
import {
  type Advice,
  type Break,
  type ClusterProblem,
  type ClusterProblems,
  type Risks,
  selectByNamespaces,
  selectGaps,
} from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { adviceToJson, formatAdvice, readAdvice } from './advice.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { objectReference } from './objectReference.ts'
import { readStream } from './readStream.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { indentLines, oneLine } from './terminal.ts'
import { readAfterWebhookTests, testWebhooksOption } from './webhookTests.ts'

interface ProblemsOptions extends SourceOptions {
  readonly namespace?: string
  readonly testWebhooks?: true
  readonly output: 'text' | 'json'
}

export function addProblems(program: Command): void {
  addSourceCommand(program, 'problems')
    .description('list what is broken, what it blocks, why, and how to fix it')
    .option('-n, --namespace <namespace>', 'only problems that affect this namespace (default: all)')
    .addOption(testWebhooksOption())
    .addOption(outputOption('text', 'json'))
    .action(async (options: ProblemsOptions) => {
      const code = await withSource(options, source => printProblems(source, options))
      if (code !== 0) throw new ExitError(code)
    })
}

export function readProblems(source: OpenedSource): Promise<ClusterProblems> {
  return readStream(source, 'graph.problems', { isBackground: false, listAll: true })
}

/** If cluster-wide lists are forbidden, watches fall back to the namespaces in which a read has succeeded. */
async function rememberNamespace({ api, signal }: OpenedSource, namespace: string): Promise<void> {
  const pods = { group: '', version: 'v1', resource: 'pods' }
  await listObjects(api.session, pods, {
    namespace,
    limit: 1,
    metadataOnly: true,
    purpose: 'list pods',
    signal,
  }).catch(ignoreErrors())
}

/** For a user who cannot list Pods in the whole cluster. */
interface PodAccess {
  readonly checked: readonly string[]
  /** Namespaces that were not checked, although the user can list their Pods. */
  readonly suggested: readonly string[]
}

async function findPodAccess(
  { api, signal }: OpenedSource,
  { unreadable }: ClusterProblems,
): Promise<PodAccess | null> {
  if (!unreadable.some(({ kind, error }) => kind === 'Pod' && error.kind === 'denied')) return null
  const known = api.session.knownNamespaces()
  const accessible = await findAccessibleNamespaces(api, await guessNamespaces(api, signal))
  const checked = accessible.filter(name => known.includes(name)).slice(0, maxFallbackNamespaces)
  return { checked, suggested: accessible.filter(name => !checked.includes(name)) }
}

function printNamespaceHint({ checked, suggested }: PodAccess): void {
  const notes = [
    checked.length === 0
      ? 'Pass -n with a namespace that you work in. Gatehouse remembers it.'
      : `Checked Pods in ${checked.join(', ')}. Pass -n to add a namespace. Gatehouse remembers it.`,
    ...(suggested.length === 0 ? [] : [`You can also list Pods in ${suggested.join(', ')}.`]),
  ]
  for (const note of notes) console.error(`note: ${oneLine(note)}`)
}

/** A failure becomes a gap, because risks must not change the exit code. */
async function readRisks(source: OpenedSource): Promise<Pick<Risks, 'risks' | 'gaps'>> {
  try {
    const { risks, gaps, complete } = await readStream(source, 'forecast.risks', {})
    return { risks, gaps: complete ? gaps : [...gaps, 'Timed out before all checks finished.'] }
  } catch (error) {
    if (!isAppError(error) || source.signal.aborted) throw error
    return { risks: [], gaps: [error.message] }
  }
}

function formatRisks(
  risks: readonly (readonly string[])[],
  [gap, ...otherGaps]: readonly string[],
): readonly string[] {
  const heading = `${pluralize(risks.length, 'risk')} at the next Pod replacement, deploy or outage`
  const suffix = otherGaps.length > 0 ? ` (and ${pluralize(otherGaps.length, 'more reason')})` : ''
  return [
    ...(risks.length === 0 ? [] : ['', heading, ...risks.flat()]),
    ...(gap === undefined ? [] : ['', `Some risks were not checked. ${gap}${suffix}`]),
  ]
}

function listGaps(result: ClusterProblems, namespaces: readonly string[]): readonly string[] {
  return [
    ...selectGaps(result, namespaces).map(({ kind, error }) => `${kind}: ${error.message}`),
    ...(result.complete ? [] : ['Timed out before all checks finished.']),
    ...(result.staleSince === null ? [] : ['A watch was interrupted, so some objects may be out of date.']),
  ]
}

/** Returns the exit code: 1 if there are problems, 3 if the checks are incomplete, or else 0. */
async function printProblems(
  source: OpenedSource,
  { namespace, output, testWebhooks }: ProblemsOptions,
): Promise<0 | 1 | 3> {
  const read = () => Promise.all([readProblems(source), readRisks(source)])
  if (namespace) await rememberNamespace(source, namespace)
  const [result, forecast] = await (testWebhooks ? readAfterWebhookTests(source, read) : read())
  const scope = namespace ? [namespace] : []
  const problems = selectByNamespaces(result.problems, scope)
  const risks = selectByNamespaces(forecast.risks, scope)
  const incomplete = listGaps(result, scope)
  // A partial snapshot cannot show that a namespace does not exist.
  const names =
    namespace && (source.entry.origin !== 'snapshot' || incomplete.length === 0) ? [namespace] : []
  const [missing] = await findMissingNamespaces(source.api, names, source.signal)
  if (missing) throw new UsageError(`Namespace not found: “${missing}”. Check the spelling.`)
  const advice = await readAdvice(source, [...problems, ...risks])
  const fixesOmitted = problems.length + risks.length - advice.size
  const format = (problem: ClusterProblem): readonly string[] =>
    formatWithAdvice(problem, advice.get(problem))
  const items = problems.map(problem => ({
    ...problemToJson(source.api, problem),
    ...adviceToJson(source.api, advice.get(problem)),
  }))
  const podAccess = namespace ? null : await findPodAccess(source, result)
  const emptySummary = podAccess?.checked.length === 0 ? 'No namespace was checked' : 'No problems found'
  const summary = `${problems.length === 0 ? emptySummary : pluralize(problems.length, 'problem')}${incomplete.length > 0 ? ' (incomplete)' : ''}`
  console.log(
    output === 'json'
      ? JSON.stringify(
          {
            version: 1,
            problems: items,
            incomplete,
            risks: risks.map(risk => ({
              ...breakToJson(source.api, risk),
              ...adviceToJson(source.api, advice.get(risk)),
            })),
            risksIncomplete: forecast.gaps,
            fixesOmitted,
          },
          null,
          2,
        )
      : [summary, ...problems.flatMap(format), ...formatRisks(risks.map(format), forecast.gaps)]
          .map(oneLine)
          .join('\n'),
  )
  if (fixesOmitted > 0)
    console.error(
      `note: Did not look for fixes for ${pluralize(fixesOmitted, 'problem')}. Pass -n to narrow the list.`,
    )
  // A developer should not be told to ask for the Secrets of the whole cluster.
  printIncomplete(
    podAccess?.checked.length
      ? ['Other namespaces were not checked.', ...listGaps(result, podAccess.checked)]
      : incomplete,
  )
  if (podAccess !== null) printNamespaceHint(podAccess)
  return problems.length > 0 ? 1 : incomplete.length > 0 ? 3 : 0
}

export function problemToJson(api: OpenedSource['api'], problem: ClusterProblem): object {
  const { id, code, state, title, detail, suggestedFix, blocksRequests } = problem
  const toReference = (object: LinkedObject): object => objectReference(api, object)
  return {
    ...{ id, code, state, title, detail, remedy: suggestedFix, blocksRequests },
    cause: toReference(problem.responsibleObject),
    chain: problem.chain.map(toReference),
    affects: problem.affected.map(toReference),
    since: toTimestamp(problem.since),
    evidence: [{ text: detail || title, observedAt: 0 }, ...problem.evidence].map(({ text, observedAt }) => ({
      text,
      at: toTimestamp(observedAt),
    })),
  }
}

export function breakToJson(api: OpenedSource['api'], item: Break): object {
  const { when, origin, steps } = item
  return {
    when,
    ...problemToJson(api, item),
    origin: origin && { ...origin, object: objectReference(api, origin.object) },
    steps: steps.map(({ object, status }) => ({ object: objectReference(api, object), status })),
  }
}

function toTimestamp(ms: number): string | null {
  return ms === 0 ? null : new Date(ms).toISOString()
}

function formatWithAdvice(problem: ClusterProblem, advice: Advice | undefined): readonly string[] {
  if (advice === undefined) return formatClusterProblem(problem)
  // The general advice of a finding can be to turn the check off, which must not come before a repair.
  const hasRepair = advice.fixes.some(({ weakens, action }) => !weakens && action.type !== 'edit')
  return [
    ...formatClusterProblem(hasRepair ? { ...problem, suggestedFix: '' } : problem),
    ...formatAdvice(advice).flatMap(line => indentLines(line)),
  ]
}

export function formatClusterProblem(problem: ClusterProblem): readonly string[] {
  const { title, code, detail, evidence, chain, affected, suggestedFix } = problem
  const nameOf = ({ kind, namespace, name }: LinkedObject): string =>
    `${kind} ${namespace && `${namespace}/`}${name}`
  const chainNames = chain.map(nameOf)
  const others = affected.map(nameOf).filter(name => !chainNames.includes(name))
  const lines = [
    detail,
    ...evidence.map(({ text }) => text),
    `Cause: ${chainNames.join(' → ')}`,
    others.length === 0 ? '' : `Affects: ${formatNameList(others, 8)}`,
    suggestedFix && `Fix: ${suggestedFix}`,
  ]
  return ['', `${title}  [${code}]`, ...lines.filter(Boolean).flatMap(line => indentLines(line))]
}
