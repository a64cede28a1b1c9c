import {
  at,
  findCondition,
  isPodReady,
  listAt,
  matchesLabels,
  numberAt,
  type Target,
  textAt,
  toLabelSelector,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** The PodDisruptionBudgets (PDBs) of a set of namespaces. */
export interface PdbState {
  readonly all: readonly Target[]
  /** Pending Pods in namespaces where a PDB has too few healthy Pods. */
  readonly pendingPods: readonly Target[]
  /** The error if the PDBs could not be listed. The API server still enforces them. */
  readonly listError: string | null
}

/** Whether the PDBs currently allow a Pod's eviction. */
export type EvictionVerdict =
  | { readonly type: 'allowed'; readonly pdb: Target | null }
  /** Blocked for now, but may clear without intervention. */
  | { readonly type: 'delayed'; readonly text: string; readonly pdbs: readonly Target[] }
  /** Blocked until the configuration changes. */
  | { readonly type: 'unsatisfiable'; readonly text: string; readonly pdbs: readonly Target[] }

/** In policy/v1, an empty selector matches all Pods and a null selector matches none. */
export function findMatchingPdbs(pod: Target, pdbs: readonly Target[]): readonly Target[] {
  return pdbs.filter(({ ref, object }) => {
    const selector = at(object, 'spec', 'selector')
    if (ref.namespace !== pod.ref.namespace || typeof selector !== 'object' || selector === null) return false
    const parsed = toLabelSelector(selector)
    return parsed.ok && matchesLabels(parsed.selector, pod.object.metadata.labels)
  })
}

/** Source: kubernetes, pkg/registry/core/pod/storage/eviction.go. */
export function evaluateEviction(pod: Target, pdbs: PdbState): EvictionVerdict {
  const { object } = pod
  const isExempt =
    ['Succeeded', 'Failed', 'Pending'].includes(textAt(object, 'status', 'phase')) ||
    object.metadata.deletionTimestamp !== undefined
  const matching = findMatchingPdbs(pod, pdbs.all)
  const [pdb] = matching
  if (isExempt || pdb === undefined) return { type: 'allowed', pdb: null }
  if (matching.length > 1) {
    const names = matching.map(({ ref }) => ref.name).join(' and ')
    const text = `The Pod cannot be evicted because it matches multiple PodDisruptionBudgets: ${names}. Change their selectors so that only one matches.`
    return { type: 'unsatisfiable', text, pdbs: matching }
  }
  if (!isPodReady(object)) {
    const policy = textAt(pdb.object, 'spec', 'unhealthyPodEvictionPolicy')
    const { healthy, desired } = getPdbStatus(pdb)
    if (policy === 'AlwaysAllow' || (healthy >= desired && desired > 0)) return { type: 'allowed', pdb: null }
  }
  return evaluatePdb(pdb, isPodReady(object), pdbs.pendingPods)
}

export function getPdbStatus({
  object,
}: Target): Record<'allowed' | 'healthy' | 'desired' | 'expected', number> {
  const read = (field: string): number => numberAt(object, 'status', field) ?? 0
  return {
    allowed: read('disruptionsAllowed'),
    healthy: read('currentHealthy'),
    desired: read('desiredHealthy'),
    expected: read('expectedPods'),
  }
}

export function getDisruptionsAllowed(pdb: Target): number {
  return getPdbStatus(pdb).allowed
}

function evaluatePdb(pdb: Target, isReady: boolean, pendingPods: readonly Target[]): EvictionVerdict {
  const { object, ref } = pdb
  const { allowed, healthy, desired, expected } = getPdbStatus(pdb)
  const pdbs = [pdb]
  const generation = object.metadata.generation ?? 0
  if ((numberAt(object, 'status', 'observedGeneration') ?? 0) < generation)
    return {
      type: 'delayed',
      text: `Waiting for PodDisruptionBudget ${ref.name} to update its status.`,
      pdbs,
    }
  const failure = listAt(object, 'status', 'conditions').find(
    condition => textAt(condition, 'reason') === 'SyncFailed',
  )
  if (failure !== undefined && allowed === 0) {
    const text = `PodDisruptionBudget ${ref.name} failed to sync and blocks all evictions: ${textAt(failure, 'message')}. Fix or delete the PodDisruptionBudget.`
    return { type: 'unsatisfiable', text, pdbs }
  }
  if (allowed > 0) return { type: 'allowed', pdb }
  if (expected > 0 && desired >= expected) {
    const scalingHelps =
      at(object, 'spec', 'maxUnavailable') == null && at(object, 'spec', 'minAvailable') !== '100%'
    // With a number, `expectedPods` counts the Pods that exist, not the desired replicas.
    const missingHint =
      typeof at(object, 'spec', 'minAvailable') === 'number'
        ? ' If the workload is missing replicas, restore them first.'
        : ''
    const text = `PodDisruptionBudget ${ref.name} (${formatPdbRule(pdb)}) never allows eviction because it requires ${expected === 1 ? 'its only Pod' : `all ${expected} Pods`} to be healthy. Change the PodDisruptionBudget${scalingHelps ? ' or run more Pods' : ''}.${missingHint}`
    return { type: 'unsatisfiable', text, pdbs }
  }
  if (expected === 0 && healthy > 0) {
    const text = `PodDisruptionBudget ${ref.name} (${formatPdbRule(pdb)}) allows no eviction because it expects no Pods. For Pods without a controller, set minAvailable to a number.`
    return { type: 'delayed', text, pdbs }
  }
  const unreadyHint = isReady
    ? ''
    : ' This Pod is not ready. To allow its eviction, set the PodDisruptionBudget’s unhealthyPodEvictionPolicy to AlwaysAllow.'
  const text = `PodDisruptionBudget ${ref.name} (${formatPdbRule(pdb)}) requires ${pluralize(desired, 'healthy Pod')}. Currently healthy: ${healthy} of ${expected}.${unreadyHint}${describePendingPods(pdb, pendingPods)}`
  return { type: 'delayed', text, pdbs }
}

/** Explains why the PDB's Pods are pending. They only delay eviction, since an autoscaler may add a node. */
function describePendingPods(pdb: Target, pendingPods: readonly Target[]): string {
  const matchingPods = pendingPods.filter(pod => findMatchingPdbs(pod, [pdb]).length > 0)
  const unscheduled = matchingPods.find(({ object }) => textAt(object, 'spec', 'nodeName') === '')
  if (unscheduled !== undefined) {
    const condition = findCondition(unscheduled.object, 'PodScheduled')
    const message = textAt(condition, 'message')
    return ` Pod ${unscheduled.ref.name} is not scheduled${message === '' ? '' : ` (${message})`}. If it stays Pending, fix the scheduling failure or change the PodDisruptionBudget.`
  }
  const [first] = matchingPods
  if (first === undefined) return ''
  const reason = ['initContainerStatuses', 'containerStatuses']
    .flatMap(field => listAt(first.object, 'status', field))
    .map(status => textAt(status, 'state', 'waiting', 'reason'))
    .find(text => text !== '')
  return ` Pod ${first.ref.name} has not started${reason === undefined ? '' : ` (${reason})`}.`
}

/** Formats the PDB's rule, e.g. `minAvailable: 2`. */
export function formatPdbRule({ object }: Target): string {
  const maxUnavailable = at(object, 'spec', 'maxUnavailable')
  return maxUnavailable === undefined || maxUnavailable === null
    ? `minAvailable: ${String(at(object, 'spec', 'minAvailable') ?? 1)}`
    : `maxUnavailable: ${String(maxUnavailable)}`
}
