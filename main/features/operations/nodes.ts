import { nameOf } from '#main/features/writes/plan/place.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { at, isMapping, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { requireOperation } from './kinds.ts'
import { listIfReadable } from './listing.ts'
import { checkPairs } from './metadata.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, titleOf } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

export async function planCordon(
  setup: Setup,
  targets: Targets,
  cordons: boolean,
): Promise<PlannedOperation> {
  const verb = cordons ? 'cordon' : 'uncordon'
  requireOperation(setup, verb, `Only Nodes can be ${verb}ed.`)
  const requests = forEachTarget(setup, targets, verb, target => {
    if (isCordoned(target) === cordons)
      throw refusal(
        'NothingToDo',
        `${nameOf('Node', target.ref)} is ${cordons ? 'already cordoned' : 'not cordoned'}.`,
      )
    return cordonRequest(target, cordons)
  })
  const text = cordons
    ? 'No new Pods will be scheduled on the node, except Pods that tolerate cordoning, such as DaemonSet Pods. Existing Pods keep running.'
    : 'New Pods can be scheduled on the node again. Evicted Pods do not move back automatically.'
  return {
    title: titleOf(cordons ? 'Cordon' : 'Uncordon', setup, refsOf(targets)),
    requests,
    consequences: [consequence('info', text)],
  }
}

export function isCordoned({ object }: Target): boolean {
  return at(object, 'spec', 'unschedulable') === true
}

export function cordonRequest(target: Target, cordons: boolean) {
  const title = `${cordons ? 'cordon' : 'uncordon'} ${nameOf('Node', target.ref)}`
  return patchOf(target, title, 'merge', { spec: { unschedulable: cordons ? true : null } })
}

type Taints = Extract<Operation, { readonly type: 'taints' }>
type Taint = Taints['set'][number]

const formOf = ({ key, value, effect }: Taint): string => `${key}${value === '' ? '' : `=${value}`}:${effect}`

/** Sets and removes taints. A taint is identified by its key and effect. */
export async function planTaints(
  setup: Setup,
  targets: Targets,
  operation: Taints,
): Promise<PlannedOperation> {
  requireOperation(setup, 'taints', 'Only Nodes have taints.')
  if (operation.set.length + operation.remove.length === 0)
    throw refusal('NothingToDo', 'Specify at least one taint to set or remove.')
  checkPairs('labels', Object.fromEntries(operation.set.map(({ key, value }) => [key, value])))
  const words = [
    ...operation.set.map(formOf),
    ...operation.remove.map(({ key, effect }) => `${key}${effect === '' ? '' : `:${effect}`} removed`),
  ].join(', ')
  const requests = forEachTarget(setup, targets, 'taint', target => {
    const before = listAt(target.object, 'spec', 'taints')
    const after = changedTaints(before, operation)
    if (JSON.stringify(after) === JSON.stringify(before))
      throw refusal('NothingToDo', `${nameOf('Node', target.ref)} already has these taints.`)
    // The patch replaces the whole list, and controllers can add taints at any time.
    const patchFor = (node: KubeObject) => {
      const taints = changedTaints(listAt(node, 'spec', 'taints'), operation)
      return {
        metadata: { resourceVersion: node.metadata.resourceVersion },
        spec: { taints: taints.length === 0 ? null : taints },
      }
    }
    return patchOf(
      target,
      `taint ${nameOf('Node', target.ref)}: ${words}`,
      'merge',
      patchFor(target.object),
      { renewed: live => JSON.stringify(patchFor(live)) },
    )
  })
  return {
    title: titleOf('Taint', setup, refsOf(targets)),
    requests,
    consequences: await driven(setup, targets.found, operation.set),
  }
}

/** Preserves the order of existing taints, and `timeAdded` unless the value changes. */
export function changedTaints(
  before: readonly unknown[],
  { set, remove }: Pick<Taints, 'set' | 'remove'>,
): readonly unknown[] {
  const isSame = (
    taint: unknown,
    { key, effect }: { readonly key: string; readonly effect: string },
  ): boolean => textAt(taint, 'key') === key && (effect === '' || textAt(taint, 'effect') === effect)
  const kept = before
    .filter(taint => !remove.some(one => isSame(taint, one)))
    .map(taint => {
      const found = set.find(one => isSame(taint, one))
      if (found === undefined || !isMapping(taint) || textAt(taint, 'value') === found.value) return taint
      const { timeAdded: _added, value: _value, ...rest } = taint
      return { ...rest, ...setValue(found) }
    })
  const added = set.filter(one => !kept.some(taint => isSame(taint, one)))
  return [...kept, ...added.map(one => ({ key: one.key, ...setValue(one), effect: one.effect }))]
}

const setValue = ({ value }: Taint) => (value === '' ? {} : { value })

/** Describes the Pods that NoExecute taints will evict. These evictions ignore PDBs. */
async function driven(
  setup: Setup,
  nodes: readonly Target[],
  set: readonly Taint[],
): Promise<readonly Consequence[]> {
  const taints = set.filter(({ effect }) => effect === 'NoExecute')
  if (taints.length === 0) return []
  const pods = await mapAtOnce(nodes.slice(0, 50), 4, ({ ref }) =>
    listIfReadable(setup, { group: '', kind: 'Pod' }, { fieldSelector: `spec.nodeName=${ref.name}` }),
  )
  const going = pods
    .flatMap(({ found }) => found)
    .filter(({ object }) => !taints.every(taint => tolerates(object, taint)))
  const words = taints.map(formOf).join(', ')
  const unread = pods.some(({ isComplete }) => !isComplete) || nodes.length > 50
  const more = unread ? ' Some Pods could not be checked.' : ''
  const text =
    going.length === 0
      ? `The taint ${words} will not evict any existing Pods.${more}`
      : `The taint ${words} will evict ${counted(going.length, 'Pod')}, immediately or after tolerationSeconds. PodDisruptionBudgets are ignored.${more}`
  return [consequence(going.length === 0 && !unread ? 'info' : 'danger', text, going)]
}

/**
 * Whether the Pod tolerates the taint indefinitely. Source: ToleratesTaint in k8s.io/api,
 * core/v1/toleration.go.
 */
export function tolerates(pod: unknown, { key, value, effect }: Taint): boolean {
  return listAt(pod, 'spec', 'tolerations').some(toleration => {
    const operator = textAt(toleration, 'operator') || 'Equal'
    const own = textAt(toleration, 'key')
    if (at(toleration, 'tolerationSeconds') !== undefined) return false
    if (textAt(toleration, 'effect') !== '' && textAt(toleration, 'effect') !== effect) return false
    if (own !== '' && own !== key) return false
    if (own === '' && operator !== 'Exists') return false
    return operator === 'Exists' || (operator === 'Equal' && textAt(toleration, 'value') === value)
  })
}
