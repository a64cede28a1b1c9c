import { createInterface } from 'node:readline/promises'
import { type Command, Option } from 'commander'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Consequence, Plan, PlanStep, Run } from '#shared/ipc/index.ts'
import { counted } from '#shared/text/index.ts'
import { diffOf } from './diff.ts'
import { EndWith, WrongCommand } from './ending.ts'
import { printImpact } from './impact.ts'
import { type ManifestOptions, withManifestOptions, withPlan } from './manifests.ts'
import { printUnmatchedReadOnlyEntries } from './readOnlyNotes.ts'
import type { OpenedSource } from './session.ts'
import { hanging, oneLine, printError } from './terminal.ts'

interface ApplyOptions extends ManifestOptions {
  readonly dryRun: 'server' | 'none'
  readonly yes: boolean
}

export function addApply(program: Command, version: string, source: (command: Command) => Command): void {
  withManifestOptions(source(program.command('apply')))
    .description('preview manifests, ask for confirmation, and apply them')
    .addOption(
      new Option('--dry-run <mode>', 'use "server" to preview the changes without applying them')
        .choices(['server', 'none'])
        .default('none'),
    )
    .option('-y, --yes', 'apply without confirmation, even if a webhook rejects the dry run', false)
    .addHelpText(
      'after',
      '\nExit codes: 0 applied, 1 rejected or not confirmed, 2 usage or input error, 3 cluster unreachable.',
    )
    .action((options: ApplyOptions) => apply(options, version))
}

/** @throws ExitError with code 1 if a write or its dry run failed */
async function apply(options: ApplyOptions, version: string): Promise<void> {
  const isDry = options.dryRun === 'server'
  const asksOnInput = !isDry && !options.yes
  if (asksOnInput && (options.filename?.includes('-') || !process.stdin.isTTY))
    throw new WrongCommand(
      'Cannot prompt for confirmation. Use --yes to apply or --dry-run=server to preview.',
    )
  const isDone = await withPlan(options, version, async (steps, plan, opened) => {
    if (asksOnInput) for (const line of steps.flatMap(diffOf)) console.log(line)
    plan.consequences.forEach(printConsequence)
    const { settings, kubeconfig } = opened.engine
    if (!plan.isProtected) printUnmatchedReadOnlyEntries(settings.get(), kubeconfig.list.get().contexts)
    for (const step of steps) if (step.problem === undefined) console.log(oneLine(forecastOf(step)))
    if (isDry) await printImpact(opened, plan)
    const isRefused = steps.some(({ problem }) => problem !== undefined)
    if (isRefused && !isDry) console.error('No changes were applied.')
    if (isRefused) return false
    if (isDry) return !steps.some(step => step.isDryRunRejected)
    if (plan.isProtected)
      throw new WrongCommand(
        opened.entry.writeBlock === undefined
          ? `Cannot apply: context ${opened.entry.name} is read-only.`
          : 'Cannot apply: the read-only settings cannot be read. Repair the settings file and try again.',
      )
    if (!plan.canSend) return true
    if (asksOnInput) await printImpact(opened, plan)
    const typed = await confirmation(plan, options.yes)
    if (typed === null) console.error('Canceled. No changes were applied.')
    return typed !== null && carryOut(opened, plan, typed)
  })
  if (!isDone) throw new EndWith(1)
}

function printConsequence({ severity, text, refs, total }: Consequence): void {
  console.error(`${severity === 'info' ? 'note' : severity}: ${hanging(text)}`)
  for (const { kind, ref } of refs) console.error(`  ${oneLine(nameOf(kind, ref))}`)
  if (total > refs.length) console.error(`  and ${total - refs.length} more`)
}

function forecastOf({ title, isUnchanged, isPreviewed, live, changes }: PlanStep): string {
  if (!isPreviewed) return `${title}: no dry run`
  const what = isUnchanged
    ? 'unchanged'
    : live === null
      ? 'created'
      : `${counted(changes.length, 'field')} changed`
  return `${title}: ${what} (server dry run)`
}

/** Prompts for confirmation. Returns the confirmation text, or null if the user declined. */
async function confirmation({ typed, title }: Plan, isAgreed: boolean): Promise<string | null> {
  if (isAgreed) return typed?.text ?? ''
  const wanted = typed?.text ?? 'yes'
  if (typed !== null) console.error(typed.why)
  // Leave line editing to the terminal, because `escapeWrites` would escape readline's cursor codes.
  process.stderr.write(`${title}? Type ${wanted} to continue: `)
  const lines = createInterface({ input: process.stdin })
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  const isConfirmed = typed === null ? /^y(es)?$/i.test(answer.trim()) : answer.trim() === wanted
  return isConfirmed ? (typed?.text ?? '') : null
}

/**
 * Returns true if every write succeeded. Prints each as it completes, so that progress is visible after an
 * interrupt.
 */
async function carryOut({ engine, ended }: OpenedSource, plan: Plan, typed: string): Promise<boolean> {
  const { run: id } = await engine.handlers['writes.send']({ plan: plan.id, typed }, ended)
  const { promise, resolve } = Promise.withResolvers<Run>()
  const told = new Set<number>()
  const state = engine.handlers['writes.run']({ id }, () => {
    const run = state.take()
    for (const { index, title, phase, note } of run?.steps ?? []) {
      if (phase !== 'done' || told.has(index)) continue
      told.add(index)
      console.log(oneLine(`${title}: done${note === undefined ? '' : `. ${note}`}`))
    }
    if (run !== undefined && run.phase !== 'running') resolve(run)
  })
  const run = await promise
  state.close()
  for (const { title, phase, error } of run.steps)
    if (phase !== 'done' && phase !== 'unchanged') printError(`${title}: ${error?.message ?? phase}`)
  return run.phase === 'done'
}
