import type { V1Binding, V1Eviction } from '@kubernetes/client-node'
import { resourcePath } from '#main/cluster/api/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { PlannedRequest } from '#main/features/writes/types.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { at, isMapping, listAt, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { type EvictionVerdict, evaluateEviction, loadPdbs } from './drain/pdb.ts'
import { requireOperation } from './kinds.ts'
import { consequence, forEachTarget, formatTitle, type PlannedOperation, postRequest } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { type OperationContext, operationError, type Target, type Targets } from './targets.ts'

type EvictOperation = Extract<Operation, { readonly type: 'evict' }>

/** Evicts Pods through the Eviction API, which respects PodDisruptionBudgets. */
export async function planEvict(
  ctx: OperationContext,
  targets: Targets,
  { grace }: EvictOperation,
): Promise<PlannedOperation> {
  requireOperation(ctx, 'evict', 'Only Pods can be evicted.')
  const requests = forEachTarget(ctx, targets, 'evict', target => createEvictionRequest(target, grace))
  const pdbs = await loadPdbs(ctx, targets.found)
  const evaluated = targets.found.map(target => ({ target, verdict: evaluateEviction(target, pdbs) }))
  return {
    title: formatTitle('Evict', ctx, refsOf(targets)),
    requests,
    consequences: [
      ...(grace === 0 ? [zeroGracePeriodWarning()] : []),
      ...unmanagedPodWarnings(targets.found),
      ...evaluated.flatMap(({ target, verdict }) => pdbWarnings(target, verdict)),
    ].slice(0, 100),
  }
}

function pdbWarnings(target: Target, verdict: EvictionVerdict) {
  if (verdict.type === 'allowed') return []
  const severity = verdict.type === 'blocked' ? 'danger' : 'warning'
  return [
    consequence(severity, `${formatObjectName('Pod', target.ref)}: ${verdict.text}`, [
      target,
      ...verdict.pdbs,
    ]),
  ]
}

export function zeroGracePeriodWarning() {
  return consequence(
    'danger',
    'A grace period of 0 deletes the Pod object immediately, but its containers may keep running on the node. Two copies of a StatefulSet Pod could then run at the same time.',
  )
}

/** Warns about Pods that have no controller to recreate them. */
export function unmanagedPodWarnings(pods: readonly Target[]) {
  const unmanaged = pods.filter(({ object }) => mainOwner(object)?.isController !== true)
  if (unmanaged.length === 0) return []
  const text = `${pluralize(unmanaged.length, 'Pod')} without a controller will not be recreated.`
  return [consequence('danger', text, unmanaged)]
}

/** The UID precondition prevents evicting a replacement Pod with the same name. */
export function createEvictionRequest({ ref, kind, object }: Target, grace: number): PlannedRequest {
  const { namespace, name, resource } = ref
  const deleteOptions = {
    ...(object.metadata.uid === undefined ? {} : { preconditions: { uid: object.metadata.uid } }),
    ...(grace < 0 ? {} : { gracePeriodSeconds: grace }),
  }
  return postRequest(
    {
      ref,
      kind,
      title: `evict ${formatObjectName(kind, ref)}`,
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
      noUndoReason: 'An eviction cannot be undone.',
      isAlwaysSent: true,
    },
  )
}

/** Binds pending Pods to a node, bypassing the scheduler. */
export async function planBind(
  ctx: OperationContext,
  targets: Targets,
  node: string,
): Promise<PlannedOperation> {
  requireOperation(ctx, 'bind', 'Only Pods can be bound to a node.')
  const nodes = ctx.api.findKind('', 'Node')
  if (node === '' || nodes === null) throw operationError('NoNode', 'Specify a node to bind the Pod to.')
  const nodeObject = await ctx.api.get({ resource: nodes, namespace: '', name: node }, ctx.signal)
  const requests = forEachTarget(ctx, targets, 'bind', target => {
    const name = formatObjectName(target.kind, target.ref)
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
    return createBindingRequest(target, node)
  })
  const taints = listAt(nodeObject, 'spec', 'taints').filter(isMapping)
  return {
    title: `${formatTitle('Bind', ctx, refsOf(targets))} to node ${node}`,
    requests,
    consequences: [
      consequence(
        'warning',
        "Binding bypasses the scheduler's capacity, affinity and taint checks. If the Pod does not fit, the kubelet rejects it and the Pod fails.",
      ),
      ...(at(nodeObject, 'spec', 'unschedulable') === true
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

function createBindingRequest({ ref, kind, object }: Target, node: string): PlannedRequest {
  const { namespace, name, resource } = ref
  return postRequest(
    {
      ref,
      kind,
      title: `bind ${formatObjectName(kind, ref)} to node ${node}`,
      path: resourcePath(resource, { namespace, name, subresource: 'binding' }),
    },
    {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, namespace, uid: object.metadata.uid ?? '' },
      target: { apiVersion: 'v1', kind: 'Node', name: node },
    } satisfies V1Binding,
    { undo: 'none', noUndoReason: 'Binding a Pod to a node cannot be undone.', isAlwaysSent: true },
  )
}
