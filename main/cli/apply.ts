import { createInterface } from 'node:readline/promises'
import { type Command, Option } from 'commander'
import type { Plan, PlanStep, Run } from '../../shared/ipc/index.ts'
import { diffOf } from './diff.ts'
import { EndWith, WrongCommand } from './ending.ts'
import { type ManifestOptions, withManifestOptions, withPlan } from './manifests.ts'
import type { OpenedSource } from './session.ts'

interface ApplyOptions extends ManifestOptions {
  readonly dryRun: 'server' | 'none'
  readonly yes: boolean
}

export function addApply(program: Command, version: string, source: (command: Command) => Command): void {
  withManifestOptions(source(program.command('apply')))
    .description('apply manifests on the server, after showing what that changes and asking')
    .addOption(
      new Option('--dry-run <where>', 'server: only ask; none: write')
        .choices(['server', 'none'])
        .default('none'),
    )
    .option('-y, --yes', 'write without asking', false)
    .addHelpText(
      'after',
      '\nExit codes: 0 done, 1 refused or not confirmed, 2 wrong command or files, 3 cluster not reached.',
    )
    .action((options: ApplyOptions) => apply(options, version))
}

/** @throws EndWith 1 where something failed or would */
async function apply(options: ApplyOptions, version: string): Promise<void> {
  const isDry = options.dryRun === 'server'
  const asksOnInput = !isDry && !options.yes
  if (asksOnInput && (options.filename?.includes('-') || !process.stdin.isTTY))
    throw new WrongCommand(
      'Nobody can be asked here: add --yes to write, or --dry-run=server to see what would change.',
    )
  const isDone = await withPlan(options, version, async (steps, plan, opened) => {
    if (asksOnInput) for (const line of steps.flatMap(diffOf)) console.log(line)
    for (const { text, severity } of plan.consequences)
      console.error(`${severity === 'info' ? 'note' : severity}: ${text}`)
    for (const step of steps) if (step.problem === undefined) console.log(forecastOf(step))
    const isRefused = steps.some(({ problem }) => problem !== undefined)
    if (isRefused && !isDry) console.error('Nothing was written.')
    if (isRefused) return false
    if (isDry) return !steps.some(step => step.isDryRunRejected)
    if (plan.isProtected)
      throw new WrongCommand(`${opened.entry.name} is protected: nothing is written to it.`)
    if (!plan.canSend) return true
    const typed = await confirmation(plan, options.yes)
    return typed !== null && carryOut(opened, plan, typed)
  })
  if (!isDone) throw new EndWith(1)
}

function forecastOf({ title, isUnchanged, isPreviewed, live, changes }: PlanStep): string {
  if (!isPreviewed) return `${title}: no dry run`
  const what = isUnchanged ? 'unchanged' : live === null ? 'created' : `${changes.length} changed`
  return `${title}: ${what} (server dry run)`
}

/** What is typed to confirm; null: not confirmed. */
async function confirmation({ typed, title }: Plan, isAgreed: boolean): Promise<string | null> {
  if (isAgreed) return typed?.text ?? ''
  const wanted = typed?.text ?? 'yes'
  if (typed !== null) console.error(typed.why)
  // The terminal edits the line itself: codes that move its cursor would be shown as marks (`guardTerminal`).
  process.stderr.write(`${title}? Type ${wanted} to go on: `)
  const lines = createInterface({ input: process.stdin })
  const { value: answer = '' } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return answer.trim() === wanted ? (typed?.text ?? '') : null
}

/** Whether all was written. Each write is told as it is done: who interrupts knows how far it came. */
async function carryOut({ engine, ended }: OpenedSource, plan: Plan, typed: string): Promise<boolean> {
  const { run: id } = await engine.handlers['writes.send']({ plan: plan.id, typed }, ended)
  const { promise, resolve } = Promise.withResolvers<Run>()
  const told = new Set<number>()
  const state = engine.handlers['writes.run']({ id }, () => {
    const run = state.take()
    for (const { index, title, phase, note } of run?.steps ?? []) {
      if (phase !== 'done' || told.has(index)) continue
      told.add(index)
      console.log(`${title}: done${note === undefined ? '' : `. ${note}`}`)
    }
    if (run !== undefined && run.phase !== 'running') resolve(run)
  })
  const run = await promise
  state.close()
  for (const { title, phase, error } of run.steps)
    if (phase !== 'done' && phase !== 'unchanged')
      console.error(`error: ${title}: ${error?.message ?? phase}`)
  return run.phase === 'done'
}
