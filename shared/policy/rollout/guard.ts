/** Checks a change by reading the policy again as it would be afterward. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { formatLevel, readPolicy } from '#shared/apiserver/plugins/podSecurity/levels.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { overlayCluster } from '../audit/clusterState.ts'
import { podSecurityKind } from '../audit/types.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { listNamespaces } from './objects.ts'
import { createRollout } from './rollout.ts'
import type { Changes, PolicyCheck, RolloutChange, RolloutPolicy } from './types.ts'

const maxListedBlockers = 5

/** The names of a policy's checks in one namespace, after a change. */
interface CheckComparison {
  readonly namespace: CatalogNamespace
  readonly denied: readonly string[]
  readonly unenforced: readonly string[]
  /** Denied before the change, but not after it. */
  readonly lifted: readonly string[]
}

/** @throws AppError if the policy or the namespaces cannot be read */
export function compareChecks(
  policy: RolloutPolicy,
  cluster: ClusterState,
  changes: Changes,
): readonly CheckComparison[] {
  const changed = overlayCluster(cluster, new Overlay(changes), { keepPlanned: true })
  const before = createRollout(policy, cluster)
  const after = createRollout(policy, changed)
  const changedNamespaces = new Map(listAffected(policy, changed).map(item => [item.name, item]))
  return listAffected(policy, cluster).map(namespace => {
    const checks = after.getChecks(changedNamespaces.get(namespace.name) ?? namespace)
    const denied = namesOf(checks, true)
    const lifted = namesOf(before.getChecks(namespace), true).filter(check => !denied.includes(check))
    return { namespace, denied, unenforced: namesOf(checks, false), lifted }
  })
}

/**
 * Returns, by namespace, why the changes must not be applied: they would allow something that is denied now, or
 * would leave a check unenforced.
 * @param selected the namespaces to enforce, or null for all
 */
export function findBlockers(
  policy: RolloutPolicy,
  cluster: ClusterState,
  changes: Changes,
  selected: readonly string[] | null,
): ReadonlyMap<string, string> {
  const selectedNames = selected && new Set(selected)
  const blockers = new Map<string, string>()
  for (const { namespace, lifted, unenforced } of compareChecks(policy, cluster, changes)) {
    const { name } = namespace
    if (lifted.length > 0) blockers.set(name, describeLifted(policy, namespace, lifted))
    else if (unenforced.length > 0 && selectedNames?.has(name) !== false)
      blockers.set(
        name,
        `Cannot enforce in ${name}, because this setting would not deny ${formatNameList(unenforced)}.`,
      )
  }
  return blockers
}

function describeLifted(
  policy: RolloutPolicy,
  { name, labels }: CatalogNamespace,
  lifted: readonly string[],
): string {
  const checks = formatNameList(lifted)
  if (policy.kind !== podSecurityKind)
    return `Cannot enforce in ${name}, because that would stop denying ${checks}.`
  const current = formatLevel(readPolicy(labels ?? {}).enforce)
  return `Cannot enforce in ${name}, because replacing ${current} with ${policy.name} would stop denying ${checks}. Set the namespace’s warn-version and audit-version labels to the enforced version first.`
}

/** The owner of a namespaced policy may not be allowed to list namespaces. */
function listAffected({ namespace }: RolloutPolicy, cluster: ClusterState): readonly CatalogNamespace[] {
  return namespace === '' ? listNamespaces(cluster) : [{ name: namespace, labels: null }]
}

function namesOf(checks: readonly PolicyCheck[], isDenied: boolean): readonly string[] {
  return checks.filter(check => check.isDenied === isDenied).map(({ name }) => name)
}

/**
 * Builds the change that denies in the selected namespaces, or everywhere for null. If each namespace has its own
 * change, the blocked ones are left out. @throws AppError if the change is blocked otherwise
 */
export function enforce(
  policy: RolloutPolicy,
  cluster: ClusterState,
  selected: readonly string[] | null,
): RolloutChange {
  const rollout = createRollout(policy, cluster)
  const isEverywhere = selected === null || (policy.namespace !== '' && selected.includes(policy.namespace))
  const changes = isEverywhere ? rollout.setAction('Deny') : rollout.denyIn(selected)
  const blockers = findBlockers(policy, cluster, changes, selected)
  if (blockers.size === 0) return { changes, warnings: [] }
  const reasons = [...blockers.values()].slice(0, maxListedBlockers)
  const isSeparate = ({ after }: ObjectChange): boolean => after?.kind === 'Namespace'
  const allowed = changes.filter(({ after }) => !blockers.has(after?.metadata.name ?? ''))
  if (allowed.length === 0 || !changes.every(isSeparate))
    throw appError('invalid', `${reasons[0]} Select another action, or edit the YAML instead.`)
  const others = [...blockers.keys()].slice(maxListedBlockers)
  const rest = others.length === 0 ? [] : [`These namespaces are also left unchanged: ${others.join(', ')}.`]
  return { changes: allowed, warnings: [...reasons, ...rest] }
}
