import type { V1Binding, V1Eviction } from '@kubernetes/client-node'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import { type EvictionVerdict, evaluateEviction } from '#shared/apiserver/eviction/pdb.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, isMapping, listAt, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { loadPdbs } from './drain/loadPdbs.ts'
import {
  actionRequest,
  consequenceIfAny,
  createConsequence,
  type Planner,
  planForTargets,
  warningIf,
} from './requests.ts'
import { assertOperationSupported, operationError, type Target } from './targets.ts'

/** Evicts Pods through the Eviction API, which respects PodDisruptionBudgets. */
export const planEvict: Planner<'evict'> = async (ctx, targets, { grace: graceSeconds }) => {
  assertOperationSupported(ctx, 'evict', 'Only Pods can be evicted.')
  const plan = planForTargets(ctx, targets, 'evict', target => createEvictionRequest(target, graceSeconds))
  const pdbs = await loadPdbs(ctx, targets.items)
  const evaluated = targets.items.map(target => ({ target, verdict: evaluateEviction(target, pdbs) }))
  return {
    ...plan,
    consequences: [
      ...(graceSeconds === 0 ? [zeroGracePeriodWarning()] : []),
      ...unmanagedPodWarnings(targets.items),
      ...evaluated.flatMap(({ target, verdict }) => pdbWarnings(target, verdict)),
    ].slice(0, 100),
  }
}

function pdbWarnings(target: Target, verdict: EvictionVerdict) {
  if (verdict.type === 'allowed') return []
  const severity = verdict.type === 'unsatisfiable' ? 'danger' : 'warning'
  const text = `${formatObjectName('Pod', target.ref)}: ${verdict.text}`
  return [createConsequence(severity, text, [target, ...verdict.pdbs])]
}

export function zeroGracePeriodWarning() {
  return createConsequence(
    'danger',
    'A grace period of 0 deletes the Pod object immediately, but its containers may keep running on the node. Two copies of a StatefulSet Pod could then run at the same time.',
  )
}

/** Warns about Pods that have no controller to recreate them. */
export function unmanagedPodWarnings(pods: readonly Target[]) {
  const unmanaged = pods.filter(({ object }) => mainOwner(object)?.isController !== true)
  const text = `${pluralize(unmanaged.length, 'Pod')} without a controller will not be recreated.`
  return consequenceIfAny(unmanaged, 'danger', text)
}

/** The UID precondition prevents evicting a replacement Pod with the same name. */
export function createEvictionRequest({ ref, kind, object }: Target, graceSeconds: number): PlannedRequest {
  const metadata = { name: ref.name, namespace: ref.namespace }
  const deleteOptions = {
    ...(object.metadata.uid === undefined ? {} : { preconditions: { uid: object.metadata.uid } }),
    ...(graceSeconds < 0 ? {} : { gracePeriodSeconds: graceSeconds }),
  }
  const body: V1Eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata, deleteOptions }
  const overrides = { noUndoReason: 'An eviction cannot be undone.', isAlwaysSent: true }
  return actionRequest({ ref, kind }, `evict ${formatObjectName(kind, ref)}`, 'eviction', body, overrides)
}

/** Binds pending Pods to a node, bypassing the scheduler. */
export const planBind: Planner<'bind'> = async (ctx, targets, { node }) => {
  assertOperationSupported(ctx, 'bind', 'Only Pods can be bound to a node.')
  const nodeInfo = ctx.api.findKind('', 'Node')
  if (node === '' || nodeInfo === null) throw operationError('NoNode', 'Specify a node to bind the Pod to.')
  const nodeObject = await ctx.api.get({ resource: nodeInfo, namespace: '', name: node }, ctx.signal)
  const plan = planForTargets(ctx, targets, 'bind', (target, name) => {
    const currentNode = textAt(target.object, 'spec', 'nodeName')
    if (currentNode !== '')
      throw operationError('Bound', `${name} is already bound to node ${currentNode} and cannot be moved.`)
    const schedulingGates = listAt(target.object, 'spec', 'schedulingGates').map(entry =>
      textAt(entry, 'name'),
    )
    if (schedulingGates.length > 0)
      throw operationError(
        'Gated',
        `Cannot bind ${name} because it has scheduling gates: ${schedulingGates.join(', ')}.`,
      )
    const { ref, object } = target
    const body: V1Binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: ref.name, namespace: ref.namespace, uid: object.metadata.uid ?? '' },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    }
    const overrides = { noUndoReason: 'Binding a Pod to a node cannot be undone.', isAlwaysSent: true }
    return actionRequest(target, `bind ${name} to node ${node}`, 'binding', body, overrides)
  })
  const taints = listAt(nodeObject, 'spec', 'taints').filter(isMapping)
  return {
    ...plan,
    title: `${plan.title} to node ${node}`,
    consequences: [
      createConsequence(
        'warning',
        "Binding bypasses the scheduler's capacity, affinity and taint checks. If the Pod does not fit, the kubelet rejects it and the Pod fails.",
      ),
      ...warningIf(at(nodeObject, 'spec', 'unschedulable') === true, `Node ${node} is cordoned.`),
      ...warningIf(
        taints.length > 0,
        `Node ${node} has taints: ${taints.map(taint => `${textAt(taint, 'key')}:${textAt(taint, 'effect')}`).join(', ')}.`,
      ),
    ],
  }
}
