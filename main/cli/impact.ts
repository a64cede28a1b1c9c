import { waitForSettled } from '#main/cluster/live/index.ts'
import type { Break, Impact, ImpactEffect, Plan } from '#shared/ipc/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { formatClusterProblem } from './problems.ts'
import type { OpenedSource } from './session.ts'
import { indentLines, oneLine } from './terminal.ts'
import { formatCrdDetails } from './upgradeOutput.ts'

const previewTimeoutMs = 20_000
/** For commands that decide on the result. */
export const forecastTimeoutMs = 120_000
const noticeAfterMs = 2000
const maxCauses = 3
const maxCrdLines = 10
const prefixBySeverity = { danger: 'danger', warning: 'warning', unknown: 'note', info: 'note' } as const

export const breakLabels: Readonly<Record<Break['when'], string>> = {
  now: 'Breaks now',
  later: 'Breaks later',
}

export const isSettled = ({ state }: Impact): boolean => state === 'done' || state === 'none'

/** Returns the impact of all steps, or the results so far after the timeout. */
export function readImpact({ engine, signal }: OpenedSource, plan: Plan, limitMs: number): Promise<Impact> {
  const params = { plan: plan.id, steps: [...plan.steps.keys()] }
  const noticeTimer = setTimeout(
    () => process.stderr.isTTY && console.error('Checking impact…'),
    noticeAfterMs,
  )
  return waitForSettled(
    notify => engine.handlers['impact.ofPlan'](params, notify),
    isSettled,
    signal,
    limitMs,
  ).finally(() => clearTimeout(noticeTimer))
}

/** Prints the impact of a plan on standard error. Rejects only if the command is interrupted. */
export async function printImpact(
  source: OpenedSource,
  plan: Plan,
  timeoutMs = previewTimeoutMs,
): Promise<void> {
  if (plan.steps.every(step => step.isUnchanged)) return
  try {
    const impact = await readImpact(source, plan, timeoutMs)
    for (const line of [...formatForecast(impact), ...formatGaps(impact, timeoutMs)])
      console.error(oneLine(line))
  } catch (error) {
    if (source.signal.aborted) throw error
    console.error(oneLine(`note: The impact is unknown. ${error instanceof Error ? error.message : error}`))
  }
}

/** The text that `plan`, `diff` and `apply` share. Empty if there is nothing to report. */
export function formatForecast(
  { breaks, effects, notes, resolves }: Impact,
  formatSource: (item: Break) => readonly string[] = () => [],
): readonly string[] {
  const remarks = [
    ...effects.flatMap(formatEffect),
    ...notes.flatMap(({ title, detail }) => [
      `note: ${title}`,
      ...(detail === '' ? [] : indentLines(detail)),
    ]),
    ...resolves.map(({ title }) => `Resolves: ${title}`),
  ]
  return [
    ...breaks.flatMap(item => [...formatBreak(item), ...formatSource(item)]),
    ...(remarks.length > 0 ? ['', ...remarks] : []),
  ].slice(1)
}

function formatBreak(item: Break): readonly string[] {
  const { when, title, origin } = item
  return [
    ...formatClusterProblem({ ...item, title: `${breakLabels[when]}: ${title}` }),
    ...(origin === null
      ? []
      : indentLines(`Change: ${formatResultObject(origin.object)}: ${origin.summary}`)),
  ]
}

function formatGaps(impact: Impact, timeoutMs: number): readonly string[] {
  const lines: string[] = []
  const [gap, ...otherGaps] = impact.gaps
  if (gap !== undefined) {
    const suffix = otherGaps.length > 0 ? ` (and ${pluralize(otherGaps.length, 'more reason')})` : ''
    lines.push(`note: The impact check is incomplete. ${gap}${suffix}`)
  }
  if (!isSettled(impact))
    lines.push(`note: The impact check timed out after ${timeoutMs / 1000} s. Effects may be missing.`)
  return lines
}

function formatEffect(effect: ImpactEffect): readonly string[] {
  const { severity, headline, detail } = effect
  const lines = detail === undefined ? formatCauses(effect) : formatCrdDetails(detail, maxCrdLines)
  return [
    `${prefixBySeverity[severity]}: ${headline}`,
    ...lines.flatMap(line => (line === '' ? [] : `  ${line}`)),
  ]
}

function formatCauses({ causes, omittedCauses }: ImpactEffect): readonly string[] {
  const lines = causes.slice(0, maxCauses).map(({ source, message }) => `${source}: ${message}`)
  const omitted = causes.length + omittedCauses - lines.length
  return omitted > 0 ? [...lines, `and ${omitted} more`] : lines
}
