import type { V1Binding, V1Eviction } from '@kubernetes/client-node'
import { resourcePath } from '#main/cluster/api/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, isMapping, listAt, textAt } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { budgetsOf, type Judgement, judge } from './drain/budgets.ts'
import { requireOperation } from './kinds.ts'
import { consequence, forEachTarget, type PlannedOperation, postOf, titleOf } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

type Evict = Extract<Operation, { readonly type: 'evict' }>

/** Evicts Pods through the Eviction API, which respects PodDisruptionBudgets. */
export async function planEvict(setup: Setup, targets: Targets, { grace }: Evict): Promise<PlannedOperation> {
  requireOperation(setup, 'evict', 'Only Pods can be evicted.')
  const requests = forEachTarget(setup, targets, 'evict', target => evictionOf(target, grace))
  const budgets = await budgetsOf(setup, targets.found)
  const judged = targets.found.map(target => ({ target, judgement: judge(target, budgets) }))
  return {
    title: titleOf('Evict', setup, refsOf(targets)),
    requests,
    consequences: [
      ...(grace === 0 ? [noGrace()] : []),
      ...lonely(targets.found),
      ...judged.flatMap(({ target, judgement }) => heldBy(target, judgement)),
    ].slice(0, 100),
  }
}

function heldBy(target: Target, judgement: Judgement) {
  if (judgement.type === 'free') return []
  const severity = judgement.type === 'never' ? 'danger' : 'warning'
  return [
    consequence(severity, `${nameOf('Pod', target.ref)}: ${judgement.text}`, [target, ...judgement.budgets]),
  ]
}

export function noGrace() {
  return consequence(
    'danger',
    'A grace period of 0 deletes the Pod object immediately, but its containers may keep running on the node. Two copies of a StatefulSet Pod could then run at the same time.',
  )
}

/** Warns about Pods that have no controller to recreate them. */
export function lonely(pods: readonly Target[]) {
  const alone = pods.filter(({ object }) => mainOwner(object)?.isController !== true)
  if (alone.length === 0) return []
  const text = `${counted(alone.length, 'Pod')} without a controller will not be recreated.`
  return [consequence('danger', text, alone)]
}

/** The UID precondition prevents evicting a replacement Pod with the same name. */
export function evictionOf({ ref, kind, object }: Target, grace: number): PlannedRequest {
  const { namespace, name, resource } = ref
  const deleteOptions = {
    ...(object.metadata.uid === undefined ? {} : { preconditions: { uid: object.metadata.uid } }),
    ...(grace < 0 ? {} : { gracePeriodSeconds: grace }),
  }
  return postOf(
    {
      ref,
      kind,
      title: `evict ${nameOf(kind, ref)}`,
      path: resourcePath(resource, { namespace, name, subresource: 'eviction' }),
    },
    {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      metadata: { name, namespace },
      deleteOptions,
    } satisfies V1Eviction,
    {
      undo: 'none',
      noUndo: 'An eviction cannot be undone.',
      isAlwaysSent: true,
    },
  )
}

/** Binds pending Pods to a node, bypassing the scheduler. */
export async function planBind(setup: Setup, targets: Targets, node: string): Promise<PlannedOperation> {
  requireOperation(setup, 'bind', 'Only Pods can be bound to a node.')
  const nodes = setup.api.findKind('', 'Node')
  if (node === '' || nodes === null) throw refusal('NoNode', 'Specify a node to bind the Pod to.')
  const found = await setup.api.get({ resource: nodes, namespace: '', name: node }, setup.signal)
  const requests = forEachTarget(setup, targets, 'bind', target => {
    const name = nameOf(target.kind, target.ref)
    const present = textAt(target.object, 'spec', 'nodeName')
    if (present !== '')
      throw refusal('Bound', `${name} is already bound to node ${present} and cannot be moved.`)
    const gates = listAt(target.object, 'spec', 'schedulingGates').map(gate => textAt(gate, 'name'))
    if (gates.length > 0)
      throw refusal('Gated', `Cannot bind ${name} because it has scheduling gates: ${gates.join(', ')}.`)
    return bindingOf(target, node)
  })
  const taints = listAt(found, 'spec', 'taints').filter(isMapping)
  return {
    title: `${titleOf('Bind', setup, refsOf(targets))} to node ${node}`,
    requests,
    consequences: [
      consequence(
        'warning',
        "Binding bypasses the scheduler's capacity, affinity and taint checks. If the Pod does not fit, the kubelet rejects it and the Pod fails.",
      ),
      ...(at(found, 'spec', 'unschedulable') === true
        ? [consequence('warning', `Node ${node} is cordoned.`)]
        : []),
      ...(taints.length > 0
        ? [
            consequence(
              'warning',
              `Node ${node} has taints: ${taints.map(taint => `${textAt(taint, 'key')}:${textAt(taint, 'effect')}`).join(', ')}.`,
            ),
          ]
        : []),
    ],
  }
}

function bindingOf({ ref, kind, object }: Target, node: string): PlannedRequest {
  const { namespace, name, resource } = ref
  return postOf(
    {
      ref,
      kind,
      title: `bind ${nameOf(kind, ref)} to node ${node}`,
      path: resourcePath(resource, { namespace, name, subresource: 'binding' }),
    },
    {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, namespace, uid: object.metadata.uid ?? '' },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    } satisfies V1Binding,
    { undo: 'none', noUndo: 'Binding a Pod to a node cannot be undone.', isAlwaysSent: true },
  )
}
