/** The effects of changed bindings whose role cannot be read. This is the usual case for a namespace administrator. */

import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import type { AccessModel, Binding } from '#shared/rbac/model.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { accessRequest, identityOfSubject, rbacLabel } from '#shared/rbac/subjects.ts'
import { counted } from '#shared/text/index.ts'
import { cause, effect } from './effects.ts'

const roleText = ({ ref, role }: Binding): string =>
  ref.namespace === ''
    ? `${rbacLabel(role)} cluster-wide`
    : `${role.kind} ${role.name} in namespace ${ref.namespace}`

/** Whether any binding in `model` gives the user the same role in the same scope. */
const holdsRole = (model: AccessModel, identity: Subject, { ref, role }: Binding): boolean =>
  model.bindingsOf(identity, ref.namespace).some(each => rbacLabel(each.role) === rbacLabel(role))

/** Returns a cause for each subject of `bindings` that does not have the same role in `other`. */
function subjectsWithout(other: AccessModel, bindings: readonly Binding[]): readonly ImpactCause[] {
  const pairs = bindings.flatMap(binding =>
    binding.subjects
      .filter(subject => !holdsRole(other, identityOfSubject(subject), binding))
      .map(subject => ({ subject: rbacLabel(subject), role: roleText(binding) })),
  )
  return [...Map.groupBy(pairs, ({ subject }) => subject)].map(([subject, group]) =>
    cause(subject, [...new Set(group.map(({ role }) => role))].join('; ')),
  )
}

/** @param isAffected true for a changed binding whose role may exist but was not read */
export function unknownRoleEffects(
  before: AccessModel,
  after: AccessModel,
  isAffected: (binding: Binding) => boolean,
  self: Subject | null,
): readonly ImpactEffect[] {
  const lost = subjectsWithout(after, before.bindings.filter(isAffected))
  const gained = subjectsWithout(before, after.bindings.filter(isAffected))
  const own =
    self === null
      ? []
      : before
          .bindingsOf(self)
          .filter(binding => isAffected(binding) && !holdsRole(after, self, binding))
          .filter(({ ref }) => !after.can(self, accessRequest('*', '*.*', ref.namespace)))
          .map(binding =>
            cause(
              rbacLabel(binding.ref),
              `You (${self.username}) would lose ${roleText(binding)}, and might not be able to undo this change.`,
            ),
          )
  return [
    effect('possibleLockout', 'danger', 'May lock you out', own),
    effect('rolesLost', 'warning', `Would remove a role from ${counted(lost.length, 'subject')}`, lost),
    effect('rolesGained', 'warning', `Would grant a role to ${counted(gained.length, 'subject')}`, gained),
  ]
}
