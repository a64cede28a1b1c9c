import { describeLoadGaps, readModel } from '#main/cluster/model/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { at, isMapping, itemsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { isEvictedByTaint } from '#shared/scheduling/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { toTarget } from './listing.ts'
import { validateMetadataChanges } from './metadata.ts'
import { createConsequence, type Planner, patchRequest, planForTargets } from './requests.ts'
import { assertOperationSupported, type OperationContext, operationError, type Target } from './targets.ts'

export const planCordon: Planner<'cordon' | 'uncordon'> = async (ctx, targets, { type: verb }) => {
  const shouldCordon = verb === 'cordon'
  assertOperationSupported(ctx, verb, `Only Nodes can be ${verb}ed.`)
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    if (isCordoned(target) === shouldCordon)
      throw operationError('NothingToDo', `${name} is ${shouldCordon ? 'already cordoned' : 'not cordoned'}.`)
    return cordonRequest(target, shouldCordon)
  })
  const text = shouldCordon
    ? 'No new Pods will be scheduled on the node, except Pods that tolerate cordoning, such as DaemonSet Pods. Existing Pods keep running.'
    : 'New Pods can be scheduled on the node again. Evicted Pods do not move back automatically.'
  return { ...plan, consequences: [createConsequence('info', text)] }
}

export function isCordoned({ object }: Target): boolean {
  return at(object, 'spec', 'unschedulable') === true
}

export function cordonRequest(target: Target, shouldCordon: boolean) {
  const title = `${shouldCordon ? 'cordon' : 'uncordon'} ${formatObjectName('Node', target.ref)}`
  return patchRequest(target, title, 'merge', { spec: { unschedulable: shouldCordon ? true : null } })
}

type TaintsOperation = Extract<Operation, { readonly type: 'taints' }>
type Taint = TaintsOperation['set'][number]

const formatTaint = ({ key, value, effect }: Taint): string =>
  `${key}${value === '' ? '' : `=${value}`}:${effect}`

/** Sets and removes taints. A taint is identified by its key and effect. */
export const planTaints: Planner<'taints'> = async (ctx, targets, operation) => {
  assertOperationSupported(ctx, 'taints', 'Only Nodes have taints.')
  if (operation.set.length + operation.remove.length === 0)
    throw operationError('NothingToDo', 'Specify at least one taint to set or remove.')
  validateMetadataChanges('labels', Object.fromEntries(operation.set.map(({ key, value }) => [key, value])))
  const summary = [
    ...operation.set.map(formatTaint),
    ...operation.remove.map(({ key, effect }) => `${key}${effect === '' ? '' : `:${effect}`} removed`),
  ].join(', ')
  const plan = planForTargets(ctx, targets, 'taint', (target, name) => {
    const before = listAt(target.object, 'spec', 'taints')
    const after = applyTaintChanges(before, operation)
    if (JSON.stringify(after) === JSON.stringify(before))
      throw operationError('NothingToDo', `${name} already has these taints.`)
    // The patch replaces the whole list, so resourceVersion guards against taints added in the meantime.
    const buildPatch = (node: KubeObject) => {
      const taints = applyTaintChanges(listAt(node, 'spec', 'taints'), operation)
      return {
        metadata: { resourceVersion: node.metadata.resourceVersion },
        spec: { taints: taints.length === 0 ? null : taints },
      }
    }
    return patchRequest(target, `taint ${name}: ${summary}`, 'merge', buildPatch(target.object), {
      refreshBody: live => JSON.stringify(buildPatch(live)),
    })
  })
  return { ...plan, consequences: await describeTaintEvictions(ctx, targets.items, operation.set) }
}

/** Preserves the order of existing taints, and `timeAdded` unless the value changes. */
export function applyTaintChanges(
  before: readonly unknown[],
  { set, remove }: Pick<TaintsOperation, 'set' | 'remove'>,
): readonly unknown[] {
  const matches = (
    taint: unknown,
    { key, effect }: { readonly key: string; readonly effect: string },
  ): boolean => textAt(taint, 'key') === key && (effect === '' || textAt(taint, 'effect') === effect)
  const retained = before
    .filter(taint => !remove.some(change => matches(taint, change)))
    .map(taint => {
      const update = set.find(change => matches(taint, change))
      if (update === undefined || !isMapping(taint) || textAt(taint, 'value') === update.value) return taint
      const { timeAdded: _added, value: _value, ...rest } = taint
      return { ...rest, ...valueField(update) }
    })
  const added = set.filter(change => !retained.some(taint => matches(taint, change)))
  return [
    ...retained,
    ...added.map(change => ({ key: change.key, ...valueField(change), effect: change.effect })),
  ]
}

const valueField = ({ value }: Taint) => (value === '' ? {} : { value })

const maxCheckedNodes = 50
const podInfo = { group: '', version: 'v1', resource: 'pods', kind: 'Pod' }

/** Describes the Pods that NoExecute taints will evict. These evictions ignore PDBs. */
async function describeTaintEvictions(
  ctx: OperationContext,
  nodes: readonly Target[],
  newTaints: readonly Taint[],
): Promise<readonly Consequence[]> {
  const taints = newTaints.filter(({ effect }) => effect === 'NoExecute')
  if (taints.length === 0) return []
  const { value: pods, status } = await readModel(ctx, ({ sources }) =>
    nodes
      .slice(0, maxCheckedNodes)
      .flatMap(({ ref }) =>
        itemsOf(sources.readKind('', 'Pod', { fieldSelector: `spec.nodeName=${ref.name}` })),
      ),
  )
  const evicted = pods
    .map(pod => toTarget(podInfo, pod))
    .filter(({ object }) => taints.some(taint => isEvictedByTaint(object, taint)))
  const summary = taints.map(formatTaint).join(', ')
  const isIncomplete = describeLoadGaps(status).length > 0 || nodes.length > maxCheckedNodes
  const caveat = isIncomplete ? ' Some Pods could not be checked.' : ''
  const text =
    evicted.length === 0
      ? `The taint ${summary} will not evict any existing Pods.${caveat}`
      : `The taint ${summary} will evict ${pluralize(evicted.length, 'Pod')}, immediately or after tolerationSeconds. PodDisruptionBudgets are ignored.${caveat}`
  return [createConsequence(evicted.length === 0 && !isIncomplete ? 'info' : 'danger', text, evicted)]
}
