import type { Sources } from '#main/cluster/live/index.ts'
import { raceWithAbort } from '#main/cluster/session/index.ts'
import type { NamespaceReadiness, Readiness, RolloutRequest } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import type { ImpactGroup, ImpactType } from '#shared/policy/audit/impact.ts'
import { canApply, computeCoverage } from '#shared/policy/catalog/coverage.ts'
import { createRollout } from '#shared/policy/rollout/rollout.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'
import { AuditSession } from '../audit/auditSession.ts'
import { stripServerMetadata } from '../audit/draft.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import { createBundleDecoder } from '../bundle.ts'
import { readCatalog } from '../catalog.ts'
import { toEngineObjects } from '../engines.ts'
import { OwnerIndex } from '../owners.ts'
import { readLoaded } from './read.ts'

/** How CEL, Rego and Kyverno's rules refer to the user of a request. */
const userPattern =
  /\buserInfo\b|\bauthorizer\b|"(subjects|roles|clusterRoles)":\[|request\.(roles|clusterRoles)|\{\{ ?serviceAccountName/

type NamespaceState = Pick<NamespaceReadiness, 'name' | 'state'>

/** A namespace is ready if the review of enforcing the policy everywhere would find nothing in it. */
export async function checkReadiness(
  deps: AuditDependencies,
  { context, policy }: Omit<RolloutRequest, 'change'>,
  signal: AbortSignal,
): Promise<Readiness> {
  const { names, spec, changes, states } = await readLoaded(deps, { context, signal }, sources => {
    const { names, spec = {}, setAction } = createRollout(policy, toEngineObjects(sources))
    const changes = setAction('Deny').map(({ before, after }) => ({
      before,
      after: after && stripServerMetadata(after),
    }))
    return { names, spec, changes, states: readStates(policy, names, deps.sourcesFor(context, sources)) }
  })
  const api = deps.contexts.get(context)
  const owners = new OwnerIndex({ ...deps, api })
  const options = { ...deps, api, owners, isSnapshot: deps.isSnapshot(context), onChange: () => undefined }
  const review = { changes, webhooks: [] }
  const audit = new AuditSession({ ...options, review }, { context, policies: [...names] })
  try {
    await raceWithAbort(audit.ended, signal)
    const { impact, skipsSecrets, resources } = audit.impact()
    const gaps = [...audit.getCaveats().gaps, ...(audit.view().engines?.gaps ?? [])]
    if (states.length === 0 && resources.some(info => info.namespaced))
      gaps.push('The policy applies to no namespace that you can list.')
    if (userPattern.test(JSON.stringify(spec)))
      gaps.push('The policy depends on the user, and this check runs as an administrator.')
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
  const clusterScope = impact.some(({ namespaces }) => '' in namespaces) ? [{ name: '', state: null }] : []
  const namespaces = [...clusterScope, ...states].map(({ name, state }) => ({
    ...{ name, state, violations: Math.max(count(name, 'denied'), count(name, 'podsDenied')) },
    isPartial: gaps.length > 0 || state === 'unknown' || count(name, 'unknown') > 0,
  }))
  const causes = impact.find(({ type }) => type === 'unknown')?.causes ?? []
  return { namespaces, gaps: [...new Set([...gaps, ...causes.map(({ message }) => message)])] }
}

/** The current action in each namespace that the policy or one of its copies applies to. */
function readStates(target: RolloutPolicy, names: readonly string[], sources: Sources): NamespaceState[] {
  const { policies, namespaces } = readCatalog(sources, createBundleDecoder(), () => undefined)
  const entries = policies
    .filter(({ kind, ref }) => kind === target.kind && (ref?.namespace ?? '') === target.namespace)
    .filter(({ name }) => name === target.name || (!target.constraint && names.includes(name)))
  const bindings = entries
    .flatMap(entry => entry.bindings)
    .filter(({ name }) => !target.constraint || names.includes(name))
  return (namespaces ?? []).flatMap(namespace => {
    const state = entries[0] && computeCoverage({ ...entries[0], bindings }, namespace).state
    return state && canApply(state) ? { name: namespace.name, state } : []
  })
}
