import type { AuditTotals, AuditView } from '#shared/ipc/index.ts'
import { sumTotals } from '#shared/policy/audit/tally.ts'
import type { AuditChange, AuditEffect } from '#shared/policy/audit/types.ts'
import { counted } from '#shared/text/index.ts'

/** Ordered from most to least severe. */
export const effects: readonly AuditEffect[] = [
  'denied',
  'reported',
  'error',
  'warned',
  'audited',
  'mutated',
  'called',
  'unknown',
]

export const changeWords: Readonly<Record<AuditChange, string>> = {
  new: 'caused by draft',
  gone: 'resolved by draft',
  same: 'unchanged',
}

export const changes: readonly AuditChange[] = ['new', 'gone', 'same']

/** Combines the totals of native and engine policies. */
export function allTotals({ totals, engines }: AuditView): AuditTotals {
  return engines === undefined ? totals : sumTotals(totals, engines.totals)
}

const numbers = new Intl.NumberFormat('en-US')

/** Formats a run's progress, e.g. `4,500 of 10,231 objects · 9 policies · 3.2 s`. */
export function progressText({ state, done, wanted, policies, engines, took }: AuditView): string {
  const seconds = took < 1000 ? `${Math.round(took)} ms` : `${(took / 1000).toFixed(1)} s`
  const isDone = state === 'done' || wanted <= done
  const objects = isDone ? counted(done, 'object') : `${numbers.format(done)} of ${counted(wanted, 'object')}`
  return `${objects} · ${counted(policies + (engines?.policies ?? 0), 'policy', 'policies')} · ${seconds}`
}

/** Describes where a canceled run stopped, e.g. `after 4,500 of 10,231 objects`. */
export function partialText({ done, wanted }: Pick<AuditView, 'done' | 'wanted'>): string {
  if (wanted === 0) return 'before the objects were counted'
  return `after ${numbers.format(done)} of ${numbers.format(wanted)} objects`
}

export function draftText({ byChange, newByEffect }: Pick<AuditTotals, 'byChange' | 'newByEffect'>): string {
  const [added = 0, gone = 0] = [byChange.new, byChange.gone]
  if (added + gone === 0) return 'The draft has no effect on existing objects.'
  const parts = [
    added > 0 ? `${counted(added, 'new violation')}${refusedText(newByEffect)}` : '',
    gone > 0 ? `${counted(gone, 'violation')} resolved` : '',
  ]
  return `With the draft: ${parts.filter(part => part !== '').join(', ')}.`
}

function refusedText(newByEffect: AuditTotals['newByEffect']): string {
  const refused = (newByEffect.denied ?? 0) + (newByEffect.error ?? 0)
  return refused === 0 ? '' : ` (${numbers.format(refused)} denied or failed)`
}

/** An undefined state means that the run has started but has not sent an update yet. */
export function isUnderWay(state: AuditView['state'] | undefined): boolean {
  return state === undefined || state === 'reading' || state === 'running'
}
