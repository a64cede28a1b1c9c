import { createEffect } from '#main/features/writes/effects.ts'
import { noImpact } from '#main/features/writes/predictor.ts'
import type { CrdReport, Impact, ImpactEffect } from '#shared/ipc/index.ts'
import { crdRef } from '#shared/kinds/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import { findCrdBreaks } from './breaks.ts'

const severityByTone: Readonly<Record<CrdReport['tone'], ImpactEffect['severity']>> = {
  bad: 'danger',
  warning: 'warning',
  unknown: 'unknown',
  good: 'info',
}

export function toCrdImpact(report: CrdReport, overlay: Overlay): Impact {
  const { isDone, checked, total, tone, headline, incomplete } = report
  if (!isDone) return { ...noImpact, state: 'running', checked, total }
  const breaks = findCrdBreaks(report, overlay)
  const name = report.changes[0]?.crd
  const origin = name === undefined ? undefined : { kind: 'CustomResourceDefinition', ref: crdRef(name) }
  const effect = createEffect('crdChanges', severityByTone[tone], headline, [])
  return {
    ...noImpact,
    state: 'done',
    checked,
    total,
    breaks,
    effects: [{ ...effect, origin, detail: report, ...(breaks.length > 0 && { section: 'evidence' }) }],
    gaps: incomplete,
  }
}
