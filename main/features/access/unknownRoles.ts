import { createCause, createEffect } from '#main/features/writes/effects.ts'
import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import type { AccessModel, Binding } from '#shared/rbac/model.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { accessRequest, identityOfSubject, rbacLabel } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'

const formatRole = ({ ref, role }: Binding): string =>
  ref.namespace === ''
    ? `${rbacLabel(role)} cluster-wide`
    : `${role.kind} ${role.name} in namespace ${ref.namespace}`

/** Whether any binding in `model` gives the user the same role in the same scope. */
const hasRole = (model: AccessModel, identity: Subject, { ref, role }: Binding): boolean =>
  model.bindingsOf(identity, ref.namespace).some(binding => rbacLabel(binding.role) === rbacLabel(role))

/** Returns an entry for each subject of `bindings` that does not have the same role in `model`. */
function findSubjectsWithoutRole(model: AccessModel, bindings: readonly Binding[]): readonly ImpactCause[] {
  const pairs = bindings.flatMap(binding =>
    binding.subjects
      .filter(subject => !hasRole(model, identityOfSubject(subject), binding))
      .map(subject => ({ subject: rbacLabel(subject), role: formatRole(binding) })),
  )
  return [...Map.groupBy(pairs, ({ subject }) => subject)].map(([subject, group]) =>
    createCause(subject, [...new Set(group.map(({ role }) => role))].join('; ')),
  )
}

/**
 * Reports changes to bindings whose role is unreadable, which is common for namespace admins.
 * @param isAffected true for a changed binding whose role may exist but was not read
 */
export function getUnknownRoleEffects(
  before: AccessModel,
  after: AccessModel,
  isAffected: (binding: Binding) => boolean,
  currentUser: Subject | null,
): readonly ImpactEffect[] {
  const lost = findSubjectsWithoutRole(after, before.bindings.filter(isAffected))
  const gained = findSubjectsWithoutRole(before, after.bindings.filter(isAffected))
  const lockoutCauses =
    currentUser === null
      ? []
      : before
          .bindingsOf(currentUser)
          .filter(binding => isAffected(binding) && !hasRole(after, currentUser, binding))
          .filter(({ ref }) => !after.can(currentUser, accessRequest('*', '*.*', ref.namespace)))
          .map(binding =>
            createCause(
              rbacLabel(binding.ref),
              `You (${currentUser.username}) would lose ${formatRole(binding)}, and might not be able to undo this change.`,
            ),
          )
  const lostHeadline = `Would remove a role from ${pluralize(lost.length, 'subject')}`
  const gainedHeadline = `Would grant a role to ${pluralize(gained.length, 'subject')}`
  return [
    createEffect('possibleLockout', 'danger', 'May lock you out', lockoutCauses),
    createEffect('rolesLost', 'warning', lostHeadline, lost),
    { ...createEffect('rolesGained', 'warning', gainedHeadline, gained), section: 'weakens' },
  ]
}
