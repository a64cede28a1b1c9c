import { createInterface } from 'node:readline/promises'
import { type Command, Option } from 'commander'
import type { Plan, PlanStep, Run } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { printConsequence } from './consequences.ts'
import { formatDiff } from './diff.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand } from './flags.ts'
import { forecastTimeoutMs, printImpact } from './impact.ts'
import { readInputFiles } from './input.ts'
import { type ManifestOptions, planManifests, printProblems, withManifestOptions } from './manifests.ts'
import { defaultNamespace } from './namespace.ts'
import { assertFullyRendered, assertNotEncrypted } from './repository/strictInput.ts'
import { type OpenedSource, withSource } from './session.ts'
import { oneLine, printError } from './terminal.ts'

interface ApplyOptions extends ManifestOptions {
  readonly dryRun: 'server' | 'none'
  readonly yes: boolean
  readonly forecast: boolean
}

export function addApply(program: Command): void {
  withManifestOptions(addSourceCommand(program, 'apply'))
    .description('preview manifests, ask for confirmation, and apply them')
    .addOption(
      new Option('--dry-run <mode>', 'use "server" to preview the changes without applying them')
        .choices(['server', 'none'])
        .default('none'),
    )
    .option('-y, --yes', 'apply without confirmation, even if a webhook rejects the dry run', false)
    .option('--no-forecast', 'do not check what the change would break')
    .addHelpText(
      'after',
      '\nExit codes: 0 applied, 1 rejected or not confirmed, 2 usage or input error, 3 cluster unreachable.',
    )
    .action(apply)
}

/** @throws ExitError with code 1 if a write or its dry run failed */
async function apply(options: ApplyOptions): Promise<void> {
  const isDryRun = options.dryRun === 'server'
  const needsPrompt = !isDryRun && !options.yes
  if (needsPrompt && (options.filename?.includes('-') || !process.stdin.isTTY))
    throw new UsageError('Cannot prompt for confirmation. Use --yes to apply or --dry-run=server to preview.')
  const files = await readInputFiles(options)
  assertNotEncrypted(files)
  const succeeded = await withSource(options, async source => {
    await assertFullyRendered(source, files, defaultNamespace(source, options.namespace))
    const { plan, steps } = await planManifests(source, files, options)
    steps.forEach(printProblems)
    if (needsPrompt) for (const line of steps.flatMap(formatDiff)) console.log(line)
    plan.consequences.forEach(printConsequence)
    for (const step of steps) if (step.problem === undefined) console.log(oneLine(formatPreview(step)))
    if (isDryRun && options.forecast) await printImpact(source, plan)
    const isRejected = steps.some(({ problem }) => problem !== undefined)
    if (isRejected && !isDryRun) console.error('No changes were applied.')
    if (isRejected) return false
    if (isDryRun) return !steps.some(step => step.isDryRunRejected)
    if (plan.isReadOnly)
      throw new UsageError(
        source.entry.readOnlyReason === undefined
          ? `Cannot apply: context ${source.entry.name} is read-only.`
          : 'Cannot apply: the read-only settings cannot be read. Repair the settings file and try again.',
      )
    if (!plan.canSend) return true
    if (options.forecast) await printImpact(source, plan, forecastTimeoutMs)
    const confirmation = await confirm(plan, options.yes)
    if (confirmation === null) console.error('Canceled. No changes were applied.')
    return confirmation !== null && executePlan(source, plan, confirmation)
  })
  if (!succeeded) throw new ExitError(1)
}

function formatPreview({ title, isUnchanged, hasDryRun, live, changes }: PlanStep): string {
  if (!hasDryRun) return `${title}: no dry run`
  if (isUnchanged) return `${title}: unchanged (server dry run)`
  const summary = live === null ? 'created' : `${pluralize(changes.length, 'field')} changed`
  return `${title}: ${summary} (server dry run)`
}

/** Prompts for confirmation. Returns the confirmation text, or null if the user declined. */
async function confirm({ confirmation, title }: Plan, skipPrompt: boolean): Promise<string | null> {
  if (skipPrompt) return confirmation?.text ?? ''
  const expected = confirmation?.text ?? 'yes'
  if (confirmation !== null) console.error(confirmation.reason)
  // Leave line editing to the terminal, because the CLI's output sanitizer would escape readline's cursor codes.
  process.stderr.write(`${title}? Type ${expected} to continue: `)
  const lines = createInterface({ input: process.stdin })
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  const isConfirmed = confirmation === null ? /^y(es)?$/i.test(answer.trim()) : answer.trim() === expected
  return isConfirmed ? (confirmation?.text ?? '') : null
}

/** Returns true if all writes succeeded. Prints each as it completes, in case the command is interrupted. */
async function executePlan(
  { engine, signal }: OpenedSource,
  plan: Plan,
  confirmation: string,
): Promise<boolean> {
  const { run: id } = await engine.handlers['writes.send']({ plan: plan.id, typed: confirmation }, signal)
  const { promise, resolve } = Promise.withResolvers<Run>()
  const printed = new Set<number>()
  const stream = engine.handlers['writes.run']({ id }, () => {
    const run = stream.nextValue()
    for (const { index, title, phase, note } of run?.steps ?? []) {
      if (phase !== 'done' || printed.has(index)) continue
      printed.add(index)
      console.log(oneLine(`${title}: done${note === undefined ? '' : `. ${note}`}`))
    }
    if (run !== undefined && run.phase !== 'running') resolve(run)
  })
  const run = await promise
  stream.close()
  for (const { title, phase, error } of run.steps)
    if (phase !== 'done' && phase !== 'unchanged') printError(`${title}: ${error?.message ?? phase}`)
  return run.phase === 'done'
}
