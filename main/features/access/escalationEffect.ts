import { createCause, createEffect } from '#main/features/writes/effects.ts'
import type { ImpactEffect } from '#shared/ipc/index.ts'
import { type EscalationPath, findEscalationPaths } from '#shared/rbac/escalation.ts'
import type { AccessModel } from '#shared/rbac/model.ts'
import { identityOfSubject, rbacLabel, subjectKey, subjectKeysOf } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'

/** Passing no Pods or token Secrets limits the search to escalations that RBAC alone allows. */
const rbacOnly = { pods: [], tokens: [] }

function formatPath({ steps }: EscalationPath): string {
  if (steps.length === 0) return 'Would be a cluster administrator.'
  const stepTexts = steps.map(({ summary, to }) => (to === null ? summary : `${summary} ${rbacLabel(to)}`))
  return `Could ${stepTexts.join(', then ')}${steps.at(-1)?.to ? ', which is a cluster administrator' : ''}.`
}

export function getEscalationEffect(before: AccessModel, after: AccessModel): ImpactEffect {
  const subjectsWithPath = new Set(
    findEscalationPaths(before, rbacOnly).map(({ subject }) => subjectKey(subject)),
  )
  const causes = findEscalationPaths(after, rbacOnly)
    // A previously unbound subject may already have had a path through an implicit group.
    .filter(
      ({ subject }) => !subjectKeysOf(identityOfSubject(subject)).some(key => subjectsWithPath.has(key)),
    )
    .map(path => createCause(rbacLabel(path.subject), formatPath(path)))
  const headline = `Would give ${pluralize(causes.length, 'subject')} a path to cluster-admin`
  return { ...createEffect('escalation', 'danger', headline, causes), section: 'weakens' }
}
