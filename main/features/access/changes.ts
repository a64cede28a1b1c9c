import { createCause, createEffect, maxCauses } from '#main/features/writes/effects.ts'
import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { createPermissionDiffer, diffPermissions, TooManyPermissionsError } from '#shared/rbac/changes.ts'
import { AccessModel, type Binding } from '#shared/rbac/model.ts'
import { expandPermissions, toScopedRules } from '#shared/rbac/permissions.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { accessRequest, formatAccessRequest, rbacLabel } from '#shared/rbac/subjects.ts'
import { pluralize } from '#shared/text/index.ts'
import { getEscalationEffect } from './escalationEffect.ts'
import { malformedMessages, rbacGroup } from './inputs.ts'
import { getUnknownRoleEffects } from './unknownRoles.ts'

const maxResources = 8
const maxNamespaces = 8

const namespaceOf = ({ kind, metadata }: KubeObject): string =>
  kind.startsWith('Cluster') ? '' : (metadata.namespace ?? '')
const labelOf = (object: KubeObject): string =>
  rbacLabel({ kind: object.kind, namespace: namespaceOf(object), name: object.metadata.name })

/**
 * Compares permissions before and after changes to roles and bindings. The returned `gaps` explain why the
 * result may be incomplete.
 * @param unreadableKinds kinds whose objects may be missing from `stored`
 */
export function computeAccessEffects(
  stored: readonly KubeObject[],
  changes: readonly ObjectChange[],
  currentUser: Subject | null,
  unreadableKinds: readonly string[] = [],
): { readonly effects: readonly ImpactEffect[]; readonly gaps: readonly string[] } {
  const changedLabels = new Set(changes.flatMap(({ before, after }) => before ?? after ?? []).map(labelOf))
  const overlay = new Overlay(changes)
  const before = new AccessModel(overlay.getObjects(stored, 'before'), true)
  // Clear the stored aggregated rules, so that they are recomputed from the remaining source roles.
  const aggregatedRoles = new Set(
    before.bindings.flatMap(({ role, rules }) => (rules?.[0]?.aggregatedFrom ? rbacLabel(role) : [])),
  )
  const after = new AccessModel(
    overlay
      .getObjects(stored, 'after')
      .map(object =>
        object.aggregationRule && aggregatedRoles.has(labelOf(object)) ? { ...object, rules: [] } : object,
      ),
    true,
  )
  const gaps = malformedMessages(after)
  const hasUnknownRole = ({ role, rules }: Binding): boolean =>
    rules === null &&
    (unreadableKinds.includes(role.kind) ||
      (role.kind === 'ClusterRole' && [before, after].some(model => model.absentDefaultRoles.has(role.name))))
  const isAffected = (binding: Binding): boolean =>
    hasUnknownRole(binding) && changedLabels.has(rbacLabel(binding.ref))
  const unknownRoleEffects = getUnknownRoleEffects(before, after, isAffected, currentUser)
  try {
    const effects = computeEffects(before, after, changes, currentUser, hasUnknownRole)
    const hasGains = effects.some(({ id, count }) => id === 'permissionsGained' && count > 0)
    const escalationEffects = hasGains ? [getEscalationEffect(before, after)] : []
    return { effects: sortBySeverity([...unknownRoleEffects, ...effects, ...escalationEffects]), gaps }
  } catch (error) {
    if (!(error instanceof TooManyPermissionsError)) throw error
    return {
      effects: sortBySeverity(unknownRoleEffects),
      gaps: [...gaps, 'The change affects too many permissions to compare.'],
    }
  }
}

/** Drops empty effects and sorts those with severity `danger` first. */
function sortBySeverity(effects: readonly ImpactEffect[]): readonly ImpactEffect[] {
  return effects
    .filter(({ count }) => count > 0)
    .sort((a, b) => Number(b.severity === 'danger') - Number(a.severity === 'danger'))
}

function computeEffects(
  before: AccessModel,
  after: AccessModel,
  changes: readonly ObjectChange[],
  currentUser: Subject | null,
  hasUnknownRole: (binding: Binding) => boolean,
): readonly ImpactEffect[] {
  const subjects = diffPermissions(before, after)
  const [lost = [], gained = []] = (['lost', 'gained'] as const).map(side =>
    subjects
      .filter(entry => entry[side].length > 0)
      // Skip the summary beyond `maxCauses`, since those causes are not displayed.
      .map((entry, index) =>
        createCause(rbacLabel(entry.subject), index < maxCauses ? summarizePermissions(entry[side]) : ''),
      ),
  )
  const lostOwnBindings =
    currentUser === null ? [] : createPermissionDiffer(after)(currentUser, before.bindingsOf(currentUser))
  const lostSources = getSourceLabels(lostOwnBindings)
  const undoBlockers = changes.flatMap(change =>
    currentUser === null || lostOwnBindings.length === 0
      ? []
      : findUndoBlocker(change, after, currentUser, lostSources),
  )
  const ownCause =
    lostOwnBindings.length === 0
      ? []
      : [createCause(`You (${currentUser?.username}) would lose`, summarizePermissions(lostOwnBindings))]
  // If the user remains bound to a role that could not be read, it might let them undo the change. Built-in
  // bindings are ignored, because they grant too little for that.
  const keepsUnknownRole =
    currentUser !== null &&
    undoBlockers.length > 0 &&
    changes
      .flatMap(change => change.before ?? change.after ?? [])
      .some(object =>
        after
          .bindingsOf(currentUser, namespaceOf(object))
          .some(entry => !entry.isDefault && hasUnknownRole(entry)),
      )
  const lockoutHeadline = keepsUnknownRole
    ? 'May lock you out: the roles that you can read would not let you undo this change'
    : 'Would lock you out: you could not undo this change'
  const lostHeadline = `Would revoke permissions from ${pluralize(lost.length, 'subject')}`
  const gainedHeadline = `Would grant permissions to ${pluralize(gained.length, 'subject')}`
  return [
    undoBlockers.length > 0
      ? createEffect('lockout', 'danger', lockoutHeadline, [...undoBlockers, ...ownCause])
      : createEffect('ownPermissionsLost', 'warning', 'Would revoke some of your own permissions', ownCause),
    createEffect('permissionsLost', 'warning', lostHeadline, lost),
    { ...createEffect('permissionsGained', 'warning', gainedHeadline, gained), section: 'weakens' },
  ]
}

/** The bindings and roles that the permissions come from. */
function getSourceLabels(bindings: readonly Binding[]): ReadonlySet<string> {
  const rules = [...new Set(bindings.map(({ rules }) => rules ?? []))].flat()
  return new Set([
    ...bindings.flatMap(({ ref, role }) => [rbacLabel(ref), rbacLabel(role)]),
    ...rules.map(({ aggregatedFrom }) => `ClusterRole ${aggregatedFrom}`),
  ])
}

/** Returns the reason the user could not revert the change, or [] if they could. */
function findUndoBlocker(
  { before, after }: ObjectChange,
  model: AccessModel,
  currentUser: Subject,
  lostSources: ReadonlySet<string>,
): ImpactCause | [] {
  const object = before ?? after
  if (object === null) return []
  const label = labelOf(object)
  const can = (verb: string, kind = object.kind, name = object.metadata.name): boolean =>
    model.can(
      currentUser,
      accessRequest(verb, `${kind.toLowerCase()}s.${rbacGroup}`, namespaceOf(object), name),
    )
  const verbs = before === null ? ['delete'] : after === null ? ['create'] : ['update', 'patch']
  if (!verbs.some(verb => can(verb, object.kind, verb === 'create' ? '' : object.metadata.name)))
    return createCause(label, `You would have no permission to ${verbs[0]} it.`)
  // The API server lets users grant only permissions they have, unless they can `bind` or `escalate`.
  const canGrant = object.kind.endsWith('Binding')
    ? can('bind', textAt(object, 'roleRef', 'kind'), textAt(object, 'roleRef', 'name'))
    : can('escalate')
  const message =
    'Restoring it would grant permissions that you no longer hold, which the API server forbids.'
  return lostSources.has(label) && !canGrant ? createCause(label, message) : []
}

/** Example: `get, list secrets in namespace shop; create pods`. */
function summarizePermissions(bindings: readonly Binding[]): string {
  const byNamespace = Map.groupBy(bindings, ({ ref }) => ref.namespace)
  const namespaces = [...byNamespace.keys()].sort()
  const permissions = namespaces.slice(0, maxNamespaces).flatMap(namespace => {
    const byRules = new Map(byNamespace.get(namespace)?.map(entry => [entry.rules, entry]))
    return expandPermissions(toScopedRules([...byRules.values()]))
  })
  const groups = [
    ...Map.groupBy(permissions, entry =>
      formatAccessRequest({ ...entry, verb: '' }).replace(/^\*\.\*/, 'all resources'),
    ),
  ]
  const descriptions = groups.slice(0, maxResources).map(([target, group]) => {
    const verbs = group.map(({ verb }) => (verb === '*' ? 'all verbs on' : verb))
    return `${verbs.join(', ')} ${target}`
  })
  const moreResources =
    groups.length > maxResources ? [`and ${pluralize(groups.length - maxResources, 'more resource')}`] : []
  const omittedCount = namespaces.length - maxNamespaces
  const moreNamespaces = omittedCount > 0 ? [`and more in ${pluralize(omittedCount, 'other namespace')}`] : []
  return [...descriptions, ...moreResources, ...moreNamespaces].join('; ')
}
