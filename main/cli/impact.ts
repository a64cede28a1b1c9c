import { waitForSettled } from '#main/cluster/live/index.ts'
import { type CrdReport, type Impact, type ImpactEffect, isCrdUpdate, type Plan } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { OpenedSource } from './session.ts'
import { oneLine } from './terminal.ts'
import { formatCrdDetails } from './upgradeOutput.ts'

const timeoutMs = 20_000
const noticeAfterMs = 2000
const maxCauses = 3
const maxCrdLines = 10
const prefixByTone = { bad: 'danger', warning: 'warning', unknown: 'note', good: 'note' } as const
const prefixBySeverity = { danger: 'danger', warning: 'warning', unknown: 'note', info: 'note' } as const

const isSettled = ({ state }: Impact): boolean => state === 'done' || state === 'none'

/** Prints the impact of a plan on standard error. Rejects only if the command is interrupted. */
export async function printImpact({ engine, signal }: OpenedSource, plan: Plan): Promise<void> {
  const steps = plan.steps
    .filter(step => (step.problem === undefined && !step.isUnchanged) || isCrdUpdate(step))
    .map(({ index }) => index)
  if (steps.length === 0) return
  const noticeTimer = setTimeout(
    () => process.stderr.isTTY && console.error('Checking impact…'),
    noticeAfterMs,
  )
  try {
    const openStream = (notify: () => void) =>
      engine.handlers['impact.ofPlan']({ plan: plan.id, steps }, notify)
    for (const line of formatImpact(await waitForSettled(openStream, isSettled, signal, timeoutMs)))
      console.error(line)
  } catch (error) {
    if (signal.aborted) throw error
    console.error(oneLine(`note: The impact is unknown. ${error instanceof Error ? error.message : error}`))
  } finally {
    clearTimeout(noticeTimer)
  }
}

function formatImpact(impact: Impact): readonly string[] {
  const lines = impact.effects.flatMap(formatEffect)
  if (impact.crds?.isDone) lines.unshift(...formatCrdReport(impact.crds))
  const [gap, ...otherGaps] = impact.gaps
  if (gap !== undefined) {
    const suffix = otherGaps.length > 0 ? ` (and ${pluralize(otherGaps.length, 'more reason')})` : ''
    lines.push(`note: The impact check is incomplete. ${gap}${suffix}`)
  }
  if (!isSettled(impact))
    lines.push(`note: The impact check timed out after ${timeoutMs / 1000} s. Effects may be missing.`)
  return lines.map(oneLine)
}

function formatCrdReport(report: CrdReport): readonly string[] {
  return [
    `${prefixByTone[report.tone]}: ${report.headline}`,
    ...formatCrdDetails(report, maxCrdLines).flatMap(line => (line === '' ? [] : `  ${line}`)),
    ...report.incomplete.map(message => `note: The impact check is incomplete. ${message}`),
  ]
}

function formatEffect({ severity, headline, causes, omittedCauses }: ImpactEffect): readonly string[] {
  const causeLines = causes.slice(0, maxCauses).map(({ source, message }) => `  ${source}: ${message}`)
  const omitted = causes.length + omittedCauses - causeLines.length
  return [
    `${prefixBySeverity[severity]}: ${headline}`,
    ...causeLines,
    ...(omitted > 0 ? [`  and ${omitted} more`] : []),
  ]
}
