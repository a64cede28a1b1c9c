import { waitForSettled } from '#main/cluster/live/index.ts'
import { type Impact, type ImpactEffect, isCrdUpdate, type Plan } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { OpenedSource } from './session.ts'
import { oneLine } from './terminal.ts'
import { formatCrdDetails } from './upgradeOutput.ts'

const timeoutMs = 20_000
const noticeAfterMs = 2000
const maxCauses = 3
const maxCrdLines = 10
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
  const [gap, ...otherGaps] = impact.gaps
  if (gap !== undefined) {
    const suffix = otherGaps.length > 0 ? ` (and ${pluralize(otherGaps.length, 'more reason')})` : ''
    lines.push(`note: The impact check is incomplete. ${gap}${suffix}`)
  }
  if (!isSettled(impact))
    lines.push(`note: The impact check timed out after ${timeoutMs / 1000} s. Effects may be missing.`)
  return lines.map(oneLine)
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
