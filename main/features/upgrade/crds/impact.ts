import { createCause, createEffect } from '#main/features/writes/effects.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { noImpact } from '#main/features/writes/predictor.ts'
import { groupByEffect, mergeVersions } from '#shared/apiserver/crd/grouping.ts'
import type { CrdReport, Impact, ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

const maxExamples = 20
const severityByTone: Readonly<Record<CrdReport['tone'], ImpactEffect['severity']>> = {
  bad: 'danger',
  warning: 'warning',
  unknown: 'unknown',
  good: 'info',
}

export function toCrdImpact(report: CrdReport): Impact {
  const { isDone, checked, total, tone, headline, incomplete } = report
  if (!isDone) return { ...noImpact, state: 'running', checked, total }
  const effect = createEffect('crdChanges', severityByTone[tone], headline, listCauses(report))
  return {
    ...noImpact,
    state: 'done',
    checked,
    total,
    effects: [{ ...effect, detail: report }],
    gaps: incomplete,
  }
}

function listCauses({ objects, rejections, dependents, changes }: CrdReport): readonly ImpactCause[] {
  const objectCauses = groupByEffect(objects).map(
    ({ title, items }): ImpactCause => ({
      source: title,
      message: pluralize(items.length, 'object'),
      count: items.length,
      examples: items
        .slice(0, maxExamples)
        .flatMap(({ object: { kind, ref } }) => (ref === null ? [] : { kind, ref })),
    }),
  )
  return [
    ...objectCauses.sort((a, b) => b.count - a.count),
    ...rejections.map(({ crd, message }) => createCause(crd, message)),
    ...dependents.map(({ object, reason }) => createCause(formatObjectName(object.kind, object), reason)),
    ...mergeVersions(changes).map(({ crd, path, description }) =>
      createCause(`${crd} ${path}`.trim(), description),
    ),
  ]
}
