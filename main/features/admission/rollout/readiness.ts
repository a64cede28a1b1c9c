import type { Sources } from '#main/cluster/live/index.ts'
import { raceWithAbort } from '#main/cluster/session/index.ts'
import type { NamespaceReadiness, Readiness, RolloutRequest } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import type { ImpactGroup, ImpactType } from '#shared/policy/audit/impact.ts'
import { canApply, computeCoverage } from '#shared/policy/catalog/coverage.ts'
import type { CoverageState } from '#shared/policy/catalog/types.ts'
import { findBlockers } from '#shared/policy/rollout/guard.ts'
import { createRollout } from '#shared/policy/rollout/rollout.ts'
import type { PolicyCheck, Rollout, RolloutPolicy } from '#shared/policy/rollout/types.ts'
import { describeUncheckedRequests } from '#shared/policy/rollout/uncheckedRequests.ts'
import { AuditSession } from '../audit/auditSession.ts'
import { stripServerMetadata } from '../audit/draft.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import { createBundleDecoder } from '../bundle.ts'
import { readCatalog } from '../catalog.ts'
import { OwnerIndex } from '../owners.ts'
import { readLoaded } from './read.ts'

type NamespaceState = Pick<NamespaceReadiness, 'name' | 'state' | 'blocker'>

/** A namespace is ready if the policy, once enforced, would deny none of its objects and next Pods. */
export async function checkReadiness(
  deps: AuditDependencies,
  { context, policy }: Omit<RolloutRequest, 'change'>,
  signal: AbortSignal,
): Promise<Readiness> {
  const { rollout, changes, states } = await readLoaded(deps, { context, signal }, (cluster, sources) => {
    const rollout = createRollout(policy, cluster)
    const changes = rollout
      .setAction('Deny')
      .map(({ before, after }) => ({ before, after: after && stripServerMetadata(after) }))
    const current = readStates(policy, rollout, deps.sourcesFor(context, sources))
    const blockers = current.length === 0 ? null : findBlockers(policy, cluster, changes, null)
    return { rollout, changes, states: current.map(row => ({ ...row, blocker: blockers?.get(row.name) })) }
  })
  const api = deps.contexts.get(context)
  const owners = new OwnerIndex({ ...deps, api })
  const options = { ...deps, api, owners, isSnapshot: deps.isSnapshot(context), onChange: () => undefined }
  const review = { changes, webhooks: [], isReadiness: true }
  const audit = new AuditSession({ ...options, review }, { context, policies: [...rollout.names] })
  try {
    await raceWithAbort(audit.ended, signal)
    const { impact, skipsSecrets, resources } = audit.impact()
    const gaps = [...audit.getCaveats().gaps, ...(audit.view().engines?.gaps ?? [])]
    if (states.length === 0 && resources.some(info => info.namespaced))
      gaps.push('The policy applies to no namespace that you can list.')
    gaps.push(...describeUncheckedRequests(rollout))
    if (skipsSecrets) gaps.push('The policy matches Secrets, which this check does not read.')
    if (resources.length === 0 && changes.length > 0) gaps.push('The policy matches no objects to audit.')
    return toReadiness(states, impact, gaps)
  } finally {
    audit.close()
    owners.close()
  }
}

function toReadiness(states: NamespaceState[], impact: readonly ImpactGroup[], gaps: string[]): Readiness {
  const count = (name: string, type: ImpactType): number =>
    ownValue(impact.find(group => group.type === type)?.namespaces ?? {}, name) ?? 0
  const clusterScope = count('', 'denied') + count('', 'unknown') > 0 ? [{ name: '', state: null }] : []
  const namespaces = [...clusterScope, ...states].map(row => ({
    ...row,
    violations: count(row.name, 'denied'),
    isPartial: gaps.length > 0 || row.state === 'unknown' || count(row.name, 'unknown') > 0,
  }))
  const causes = impact.find(({ type }) => type === 'unknown')?.causes ?? []
  return { namespaces, gaps: [...new Set([...gaps, ...causes.map(({ message }) => message)])] }
}

/** The current action in each namespace that the policy or one of its copies applies to. */
function readStates(
  target: RolloutPolicy,
  { names, getChecks }: Rollout,
  sources: Sources,
): NamespaceState[] {
  const { policies, namespaces } = readCatalog(sources, createBundleDecoder(), () => undefined)
  const entries = policies
    .filter(({ kind, ref }) => kind === target.kind && (ref?.namespace ?? '') === target.namespace)
    .filter(({ name }) => name === target.name || (!target.constraint && names.includes(name)))
  const bindings = entries
    .flatMap(entry => entry.bindings)
    .filter(({ name }) => !target.constraint || names.includes(name))
  return (namespaces ?? []).flatMap(namespace => {
    const state = entries[0] && computeCoverage({ ...entries[0], bindings }, namespace).state
    return state && canApply(state)
      ? { name: namespace.name, state: refineState(state, getChecks(namespace)) }
      : []
  })
}

/** The catalog calls a policy enforced as soon as one of its bindings or rules denies. */
function refineState(state: CoverageState, checks: readonly PolicyCheck[]): NamespaceReadiness['state'] {
  if (checks.length === 0 || state === 'unknown' || state === 'failing') return state
  if (checks.every(({ isDenied }) => isDenied)) return 'enforced'
  if (state !== 'enforced') return state
  return checks.some(({ isDenied }) => isDenied) ? 'partlyEnforced' : 'audited'
}
