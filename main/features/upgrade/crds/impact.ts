import { createEffect } from '#main/features/writes/effects.ts'
import { noImpact } from '#main/features/writes/predictor.ts'
import type { CrdReport, Impact, ImpactEffect } from '#shared/ipc/index.ts'

const severityByTone: Readonly<Record<CrdReport['tone'], ImpactEffect['severity']>> = {
  bad: 'danger',
  warning: 'warning',
  unknown: 'unknown',
  good: 'info',
}

export function toCrdImpact(report: CrdReport): Impact {
  const { isDone, checked, total, tone, headline, incomplete } = report
  if (!isDone) return { ...noImpact, state: 'running', checked, total }
  const effect = createEffect('crdChanges', severityByTone[tone], headline, [])
  return {
    ...noImpact,
    state: 'done',
    checked,
    total,
    effects: [{ ...effect, detail: report }],
    gaps: incomplete,
  }
}
