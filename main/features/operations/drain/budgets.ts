import { mapAtOnce } from '#shared/async/index.ts'
import {
  at,
  isPodReady,
  labelSelectorOf,
  listAt,
  matchesLabels,
  numberAt,
  textAt,
} from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { listIfReadable } from '../listing.ts'
import type { Setup, Target } from '../targets.ts'

/** The PodDisruptionBudgets (PDBs) of a set of namespaces. */
export interface Budgets {
  readonly all: readonly Target[]
  /** Pending Pods in namespaces where a PDB has too few healthy Pods. */
  readonly pending: readonly Target[]
  /** The error if the PDBs could not be listed. The API server still enforces them. */
  readonly unreadable: string | null
}

/** Whether the PDBs currently allow a Pod's eviction. */
export type Judgement =
  | { readonly type: 'free'; readonly budget: Target | null }
  /** Blocked for now, but may clear without intervention. */
  | { readonly type: 'waits'; readonly text: string; readonly budgets: readonly Target[] }
  /** Blocked until the configuration changes. */
  | { readonly type: 'never'; readonly text: string; readonly budgets: readonly Target[] }

/** Loads the PDBs in the Pods' namespaces. */
export async function budgetsOf(setup: Setup, pods: readonly Target[]): Promise<Budgets> {
  const namespaces = [...new Set(pods.map(({ ref }) => ref.namespace))]
  const lists = await mapAtOnce(namespaces, 8, namespace =>
    listIfReadable(setup, { group: 'policy', kind: 'PodDisruptionBudget' }, { namespace }),
  )
  const all = lists.flatMap(({ found }) => found)
  const lacking = all.filter(budget => {
    const { allowed, healthy, expected } = numbersOf(budget)
    return allowed === 0 && healthy < expected
  })
  const pending = await mapAtOnce([...new Set(lacking.map(({ ref }) => ref.namespace))], 8, namespace =>
    listIfReadable(
      setup,
      { group: '', kind: 'Pod' },
      { namespace, fieldSelector: 'status.phase=Pending', most: 500 },
    ),
  )
  return {
    all,
    pending: pending.flatMap(({ found }) => found),
    unreadable: lists.find(({ unreadable }) => unreadable !== null)?.unreadable ?? null,
  }
}

/** In policy/v1, an empty selector matches all Pods and a null selector matches none. */
function budgetsFor(pod: Target, all: readonly Target[]): readonly Target[] {
  return all.filter(({ ref, object }) => {
    const selector = at(object, 'spec', 'selector')
    if (ref.namespace !== pod.ref.namespace || typeof selector !== 'object' || selector === null) return false
    const parsed = labelSelectorOf(selector)
    return parsed.ok && matchesLabels(parsed.selector, pod.object.metadata.labels)
  })
}

/** Source: kubernetes, pkg/registry/core/pod/storage/eviction.go. */
export function judge(pod: Target, budgets: Budgets): Judgement {
  const { object } = pod
  const isUnguarded =
    ['Succeeded', 'Failed', 'Pending'].includes(textAt(object, 'status', 'phase')) ||
    object.metadata.deletionTimestamp !== undefined
  const found = budgetsFor(pod, budgets.all)
  const [budget] = found
  if (isUnguarded || budget === undefined) return { type: 'free', budget: null }
  if (found.length > 1) {
    const names = found.map(({ ref }) => ref.name).join(' and ')
    const text = `The Pod cannot be evicted because it matches multiple PodDisruptionBudgets: ${names}. Change their selectors so that only one matches.`
    return { type: 'never', text, budgets: found }
  }
  if (!isReady(pod)) {
    const policy = textAt(budget.object, 'spec', 'unhealthyPodEvictionPolicy')
    const { healthy, desired } = numbersOf(budget)
    if (policy === 'AlwaysAllow' || (healthy >= desired && desired > 0)) return { type: 'free', budget: null }
  }
  return judgeBudget(budget, isReady(pod), budgets.pending)
}

export function isReady({ object }: Target): boolean {
  return isPodReady(object)
}

function numbersOf({ object }: Target) {
  const of = (field: string): number => numberAt(object, 'status', field) ?? 0
  return {
    allowed: of('disruptionsAllowed'),
    healthy: of('currentHealthy'),
    desired: of('desiredHealthy'),
    expected: of('expectedPods'),
  }
}

export function allowedBy(budget: Target): number {
  return numbersOf(budget).allowed
}

function judgeBudget(budget: Target, isPodReady: boolean, pending: readonly Target[]): Judgement {
  const { object, ref } = budget
  const { allowed, healthy, desired, expected } = numbersOf(budget)
  const budgets = [budget]
  const generation = object.metadata.generation ?? 0
  if ((numberAt(object, 'status', 'observedGeneration') ?? 0) < generation)
    return {
      type: 'waits',
      text: `Waiting for PodDisruptionBudget ${ref.name} to update its status.`,
      budgets,
    }
  const failure = listAt(object, 'status', 'conditions').find(
    condition => textAt(condition, 'reason') === 'SyncFailed',
  )
  if (failure !== undefined && allowed === 0) {
    const text = `PodDisruptionBudget ${ref.name} failed to sync and blocks all evictions: ${textAt(failure, 'message')}. Fix or delete the PodDisruptionBudget.`
    return { type: 'never', text, budgets }
  }
  if (allowed > 0) return { type: 'free', budget }
  if (expected > 0 && desired >= expected) {
    const scalingHelps =
      at(object, 'spec', 'maxUnavailable') == null && at(object, 'spec', 'minAvailable') !== '100%'
    const text = `PodDisruptionBudget ${ref.name} (${ruleOf(budget)}) never allows eviction because it requires ${expected === 1 ? 'its only Pod' : `all ${expected} Pods`} to be healthy. Change the PodDisruptionBudget${scalingHelps ? ' or add replicas' : ''}.`
    return { type: 'never', text, budgets }
  }
  const own = isPodReady
    ? ''
    : ' This Pod is not ready. To allow its eviction, set the PodDisruptionBudget’s unhealthyPodEvictionPolicy to AlwaysAllow.'
  const text = `PodDisruptionBudget ${ref.name} (${ruleOf(budget)}) requires ${counted(desired, 'healthy Pod')}. Currently healthy: ${healthy} of ${expected}.${own}${whyLacking(budget, pending)}`
  return { type: 'waits', text, budgets }
}

/** Explains why the PDB's Pods are pending. This is not permanent, because an autoscaler may add a node. */
function whyLacking(budget: Target, pending: readonly Target[]): string {
  const awaited = pending.filter(pod => budgetsFor(pod, [budget]).length > 0)
  const unplaced = awaited.find(({ object }) => textAt(object, 'spec', 'nodeName') === '')
  if (unplaced !== undefined) {
    const scheduled = listAt(unplaced.object, 'status', 'conditions').find(
      each => textAt(each, 'type') === 'PodScheduled',
    )
    const why = textAt(scheduled, 'message')
    return ` Pod ${unplaced.ref.name} is not scheduled${why === '' ? '' : ` (${why})`}. If it stays Pending, add or uncordon a node, or change the PodDisruptionBudget.`
  }
  const [first] = awaited
  if (first === undefined) return ''
  const reason = ['initContainerStatuses', 'containerStatuses']
    .flatMap(field => listAt(first.object, 'status', field))
    .map(status => textAt(status, 'state', 'waiting', 'reason'))
    .find(text => text !== '')
  return ` Pod ${first.ref.name} has not started${reason === undefined ? '' : ` (${reason})`}.`
}

/** Formats the PDB's rule, e.g. `minAvailable: 2`. */
export function ruleOf({ object }: Target): string {
  const most = at(object, 'spec', 'maxUnavailable')
  return most === undefined || most === null
    ? `minAvailable: ${String(at(object, 'spec', 'minAvailable') ?? 1)}`
    : `maxUnavailable: ${String(most)}`
}
