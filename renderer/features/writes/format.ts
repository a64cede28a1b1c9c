import type { Tone } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ChangeCause, Consequence, PlanStep, StepPhase } from '#shared/ipc/index.ts'

/** Returns a label for the author of a change. */
export function formatChangeAuthor({ by, text }: ChangeCause): string {
  if (by === 'mine') return 'you'
  return by === 'other' ? `other field manager: ${text}` : text
}

/** The start of a value, with its line breaks and indentation. The diff shows the whole value. */
export function excerpt(value: string): string {
  const lines = value.trimEnd().split('\n')
  const truncated = lines.slice(0, 8).map(line => (line.length > 80 ? `${line.slice(0, 80)}…` : line))
  return [...truncated, ...(lines.length > 8 ? ['…'] : [])].join('\n') || '""'
}

/** Shortens a value to one line for use in a sentence. */
function toSingleLine(value: string): string {
  const line = value.trim().replaceAll(/\s+/g, ' ')
  return line.length > 80 ? `${line.slice(0, 80)}…` : line || '""'
}

export function formatConflictValue(value: string | undefined): string {
  return value === undefined ? 'not set' : toSingleLine(value)
}

export const stepPhaseLabels: Readonly<
  Record<StepPhase, { readonly text: string; readonly tone: Tone | undefined }>
> = {
  waiting: { text: 'pending', tone: undefined },
  sending: { text: 'in progress', tone: undefined },
  done: { text: 'done', tone: 'good' },
  unchanged: { text: 'unchanged', tone: undefined },
  failed: { text: 'failed', tone: 'bad' },
  blocked: { text: 'blocked', tone: 'warning' },
  unknown: { text: 'result unknown', tone: 'unknown' },
  skipped: { text: 'skipped', tone: undefined },
}

/** Dangers stand next to the verdict. The other consequences follow the change. */
export function splitDangers(
  consequences: readonly Consequence[],
): Readonly<Record<'dangers' | 'others', readonly Consequence[]>> {
  const { dangers = [], others = [] } = Object.groupBy(consequences, ({ severity }) =>
    severity === 'danger' ? 'dangers' : 'others',
  )
  return { dangers, others }
}

/** Appends any causes that the message does not already contain. */
export function formatErrorWithCauses({ message, causes = [] }: AppErrorBody): string {
  return [message, ...causes.filter(cause => !message.includes(cause))].join(' ')
}

/** Returns a short status label for a step's dry run result. */
export function getStepStatus(
  step: PlanStep,
  blockers: ReadonlyMap<number, PlanStep> = new Map(),
): { readonly text: string; readonly tone: Tone | undefined } {
  if (step.immutableChanges.length > 0) return { text: 'immutable field', tone: 'bad' }
  if (step.problem !== undefined) return { text: 'rejected', tone: 'bad' }
  if (blockers.has(step.index)) return { text: 'blocked', tone: 'warning' }
  if (step.conflicts.length > 0) return { text: 'takes ownership', tone: 'warning' }
  if (!step.hasDryRun && step.dependsOn.length > 0) return { text: 'has dependencies', tone: undefined }
  if (!step.hasDryRun) return { text: 'no dry run', tone: 'unknown' }
  if (step.isStatusIgnored) return { text: 'status ignored', tone: 'warning' }
  if (step.isUnchanged) return { text: 'unchanged', tone: undefined }
  if (step.warnings.length > 0) return { text: 'warnings', tone: 'warning' }
  return { text: 'accepted', tone: 'good' }
}
