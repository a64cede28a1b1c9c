import type { Command } from 'commander'
import { readUpTo } from '#main/cluster/api/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { maxErrorLength } from '#shared/admission/model/errorText.ts'
import { describeNextStep, summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import { isMalfunction } from '#shared/admission/trace/denials.ts'
import { findPastedErrors } from '#shared/admission/trace/pastedErrors.ts'
import { formatGatehouseCommand } from '#shared/commands/index.ts'
import {
  type CauseTarget,
  findProblemsBehind,
  findProblemsQuoting,
  needsProblems,
} from '#shared/ipc/index.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { objectReference } from './objectReference.ts'
import { formatClusterProblem, problemToJson, readProblems } from './problems.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { indentLines, oneLine } from './terminal.ts'

interface WhyOptions extends SourceOptions {
  readonly namespace?: string
  readonly output: 'text' | 'json'
}

export function addWhyCommand(program: Command): void {
  addSourceCommand(program, 'why')
    .description('find the cause of an error from kubectl or Helm')
    .argument('[text]', 'the error (default: standard input)')
    .option('-n, --namespace <namespace>', 'namespace of the request, if the error does not name it')
    .addOption(outputOption('text', 'json'))
    .action(async (argument: string | undefined, options: WhyOptions) => {
      const text = await readErrorText(argument)
      if (!(await withSource(options, source => printCauses(source, text, options)))) throw new ExitError(3)
    })
}

async function readErrorText(argument = '-'): Promise<string> {
  let text = argument === '-' ? '' : argument
  // A character takes at most four bytes in any encoding.
  if (argument === '-' && !process.stdin.isTTY)
    text = decodeText(await readUpTo(process.stdin, 4 * maxErrorLength)).text.toWellFormed()
  if (text.length > maxErrorLength)
    throw new UsageError(`The text is longer than ${maxErrorLength} characters. Pass only the error.`)
  if (text.trim() === '')
    throw new UsageError('No error was given. Pass it as an argument, or pipe it in with 2>&1.')
  return text
}

function ruleOf(target: CauseTarget): string {
  if (target.type === 'policy') return target.selection.rules.join(', ')
  return target.type === 'webhook' ? target.selection.webhook : ''
}

function describeIncompleteSearch({ engine, entry }: OpenedSource): string {
  const command = formatGatehouseCommand(['problems'], engine.getCommandTarget(entry.id))
  return `The search for a root cause was incomplete.${command === null ? '' : ` For details, run: ${command}`}`
}

/** Returns whether the result is complete. An incomplete result exits with code 3. */
async function printCauses(source: OpenedSource, text: string, options: WhyOptions): Promise<boolean> {
  const { engine, entry, api, signal } = source
  const params = { contexts: [entry.id], text, namespace: options.namespace ?? '' }
  const [{ causes: results = [] } = {}] = await waitForSettled(
    notify => engine.handlers['admission.causes'](params, notify),
    ([contextResult]) => contextResult?.causes.every(({ state }) => state !== 'loading') === true,
    signal,
  )
  const denials = findPastedErrors(text).map(denial => ({
    ...denial,
    namespace: denial.namespace || params.namespace,
  }))
  const hasRootCause = denials.some(
    (denial, index) => results[index]?.targets.length && needsProblems(denial, text),
  )
  const otherError =
    denials.length === 1 && denials[0]?.attribution.failure?.type === 'other' ? denials[0] : null
  const problems = hasRootCause || otherError ? await readProblems(source) : null
  const quoting = otherError ? findProblemsQuoting(text, otherError.namespace, problems) : []
  const incomplete = new Set(
    denials.length === 0
      ? [
          'Error not recognized. Pass the text of an error, not the name of an object. To check a rejected manifest, use the trace command.',
        ]
      : [],
  )
  // Keyed by the text output, because kubectl repeats an error for each object.
  const causes = new Map<string, object>()
  const notes = new Set<string>()
  for (const [index, { state, targets, note, gap, isUnrecognized }] of results.entries()) {
    const denial = denials[index]
    const explanation = targets[0]?.detail ?? note
    const isCovered = quoting.some(
      ({ detail }) =>
        isUnrecognized || state === 'missing' || (explanation !== '' && detail.includes(explanation)),
    )
    if (denial === undefined || isCovered) continue
    if (
      isUnrecognized &&
      targets.length > 0 &&
      targets.every(target => findProblemsBehind(denial, target, problems).length === 0)
    )
      incomplete.add('Error not recognized, and no problem was found for the objects that it names.')
    if (state === 'unknown' && denial.attribution.failure === undefined) {
      const summary = summarizeDenial(denial, text)
      const lines = [
        summary.rule,
        ...indentLines(summary.message),
        ...(summary.request ? indentLines(`Request: ${summary.request}, context ${entry.name}`) : []),
        ...indentLines(describeNextStep(denial, summary)),
      ]
      const cause = { object: null, rule: summary.rule, reason: summary.message, isWarning: denial.isWarning }
      causes.set(lines.map(oneLine).join('\n'), { ...cause, problems: [] })
    }
    if (state !== 'found' || gap) incomplete.add(gap || note || 'The lookup timed out.')
    else if (targets.length === 0) causes.set(note, { object: null, rule: '', reason: note })
    else if (note !== '') notes.add(oneLine(note))
    for (const target of targets) {
      const rootCauses = findProblemsBehind(denial, target, problems).filter(item => !quoting.includes(item))
      if (isMalfunction(denial) && (!problems?.complete || problems.unreadable.length > 0))
        notes.add(describeIncompleteSearch(source))
      const lines = [target.title, ...indentLines(target.detail), ...rootCauses.flatMap(formatClusterProblem)]
      causes.set(lines.map(oneLine).join('\n'), {
        object: objectReference(api, target.object),
        rule: ruleOf(target),
        reason: target.detail,
        isWarning: denial.isWarning,
        problems: rootCauses.map(problem => problemToJson(api, problem)),
      })
    }
  }
  for (const problem of quoting)
    causes.set(formatClusterProblem(problem).map(oneLine).join('\n').trim(), {
      object: objectReference(api, problem.responsibleObject),
      rule: '',
      reason: problem.title,
      isWarning: false,
      problems: [problemToJson(api, problem)],
    })
  printReport(causes, notes, incomplete, options)
  return incomplete.size === 0
}

function printReport(
  causes: ReadonlyMap<string, object>,
  notes: ReadonlySet<string>,
  incomplete: ReadonlySet<string>,
  options: WhyOptions,
): void {
  const json = { version: 1, causes: [...causes.values()], notes: [...notes], incomplete: [...incomplete] }
  const report = [...causes.keys(), ...notes].join('\n\n') || 'No cause found.'
  console.log(options.output === 'json' ? JSON.stringify(json, null, 2) : report)
  printIncomplete(incomplete)
}
