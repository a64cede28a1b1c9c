/** The escalation paths that a change creates. */
import type { ImpactEffect } from '../../shared/ipc/index.ts'
import {
  type AccessModel,
  type EscalationPath,
  escalationPaths,
  identityOfSubject,
  rbacLabel,
  subjectKey,
  subjectKeysOf,
} from '../../shared/rbac/index.ts'
import { counted } from '../../shared/words/index.ts'
import { cause, effect } from './effects.ts'

/** The search runs twice on the main thread. A subject counts once for each binding that names it. */
const maxBoundSubjects = 1000

/** Leaves out the steps that need an existing Pod or token Secret. */
const rbacOnly = { pods: [], tokens: [] }

function pathText({ steps }: EscalationPath): string {
  if (steps.length === 0) return 'Would be a cluster administrator.'
  const texts = steps.map(({ summary, to }) => (to === null ? summary : `${summary} ${rbacLabel(to)}`))
  return `Could ${texts.join(', then ')}${steps.at(-1)?.to ? ', which is a cluster administrator' : ''}.`
}

export function escalationEffects(
  before: AccessModel,
  after: AccessModel,
): { readonly effects: readonly ImpactEffect[]; readonly gaps: readonly string[] } {
  const size = ({ bindings }: AccessModel): number =>
    bindings.reduce((sum, { subjects }) => sum + subjects.length, 0)
  if (Math.max(size(before), size(after)) > maxBoundSubjects)
    return {
      effects: [],
      gaps: [
        `Escalation paths were not checked, because the bindings have more than ${counted(maxBoundSubjects, 'subject')}.`,
      ],
    }
  const known = new Set(escalationPaths(before, rbacOnly).map(({ subject }) => subjectKey(subject)))
  const causes = escalationPaths(after, rbacOnly)
    // A subject that no binding named before may have had a path through an implicit group.
    .filter(({ subject }) => !subjectKeysOf(identityOfSubject(subject)).some(key => known.has(key)))
    .map(path => cause(rbacLabel(path.subject), pathText(path)))
  const headline = `Would give ${counted(causes.length, 'subject')} a path to cluster-admin`
  return { effects: [effect('escalation', 'danger', headline, causes)], gaps: [] }
}
