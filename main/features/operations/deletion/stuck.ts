import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence, StuckDeletion } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { findCondition, formatAge, listAt, numberAt, ownValue, textAt, toRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { findConsumerPods } from '../consumers.ts'
import { describeGaps, getDeletableKinds, listByGroupKind, listKind } from '../listing.ts'
import { consequenceIfAny, createConsequence } from '../requests.ts'
import { kindKey, type OperationContext, type Target } from '../targets.ts'
import { findDependents } from './dependents.ts'
import { FinalizerInspector } from './finalizers.ts'
import { formatKindCounts } from './preview.ts'

/** Explains why a terminating object still exists. Returns null if it is not terminating. */
export async function explainStuckDeletion(
  ctx: OperationContext,
  target: Target,
): Promise<StuckDeletion | null> {
  if (target.object.metadata.deletionTimestamp === undefined) return null
  const inspector = new FinalizerInspector(ctx)
  const finalizerNames = finalizersOf(target.object)
  const finalizers = await mapConcurrent(finalizerNames, 2, async name => {
    const { controller, state, waitsFor } = await inspector.getStatus(name, target)
    return { name, controller, state: `${state}. ${waitsFor}` }
  })
  const causes = [
    ...((await blockerFinders[kindKey(ctx.info)]?.(ctx, target)) ?? []),
    ...(finalizerNames.includes('foregroundDeletion') ? await findDependentBlockers(ctx, target) : []),
    ...describeGaps(ctx),
  ]
  return { finalizers, causes }
}

const blockerFinders: Readonly<Record<string, typeof findPodBlockers>> = {
  '/Namespace': findNamespaceBlockers,
  '/Pod': findPodBlockers,
  '/PersistentVolumeClaim': findPvcBlockers,
  '/PersistentVolume': (_ctx, target) => findVolumeBlockers(target),
  'apiextensions.k8s.io/CustomResourceDefinition': findCrdBlockers,
}

async function findDependentBlockers(ctx: OperationContext, target: Target): Promise<readonly Consequence[]> {
  const { deleted: dependents } = await findDependents(ctx, [target])
  const blocking = dependents.filter(({ isBlocking }) => isBlocking)
  return consequenceIfAny(blocking, 'warning', `Deletion is blocked by ${formatKindCounts(blocking)}.`)
}

/** Source: kubernetes, pkg/controller/namespace/deletion/status_condition_utils.go. */
const namespaceConditionMessages: Readonly<Record<string, readonly [Consequence['severity'], string]>> = {
  NamespaceDeletionDiscoveryFailure: [
    'danger',
    'API discovery failed, so the namespace cannot be fully deleted. Fix the unavailable API or delete its APIService.',
  ],
  NamespaceDeletionGroupVersionParsingFailure: [
    'danger',
    'The namespace controller could not parse an API group version.',
  ],
  NamespaceDeletionContentFailure: ['danger', 'The namespace controller could not delete some objects.'],
  NamespaceContentRemaining: ['warning', 'The namespace still contains objects.'],
  NamespaceFinalizersRemaining: ['warning', 'Objects in the namespace still have finalizers.'],
}

async function findNamespaceBlockers(ctx: OperationContext, target: Target): Promise<readonly Consequence[]> {
  const conditions = listAt(target.object, 'status', 'conditions').filter(
    condition => textAt(condition, 'status') === 'True',
  )
  const hasContent = conditions.some(condition => textAt(condition, 'type').endsWith('Remaining'))
  const remaining = hasContent ? await listRemainingObjects(ctx, target.ref.name) : []
  const unavailable = await listUnavailableApiServices(ctx)
  return conditions.flatMap(condition => {
    const type = textAt(condition, 'type')
    const [severity, text] = ownValue(namespaceConditionMessages, type) ?? []
    if (severity === undefined) return []
    const objects =
      type === 'NamespaceDeletionDiscoveryFailure' ? unavailable : type.endsWith('Remaining') ? remaining : []
    const relevant =
      type === 'NamespaceFinalizersRemaining'
        ? objects.filter(item => finalizersOf(item.object).length > 0)
        : objects
    return createConsequence(severity, `${text} Condition message: ${textAt(condition, 'message')}`, relevant)
  })
}

async function listUnavailableApiServices(ctx: OperationContext): Promise<readonly Target[]> {
  const { items } = await listByGroupKind(ctx, { group: 'apiregistration.k8s.io', kind: 'APIService' })
  return items.filter(({ object }) =>
    listAt(object, 'status', 'conditions').some(
      condition => textAt(condition, 'type') === 'Available' && textAt(condition, 'status') !== 'True',
    ),
  )
}

/** Lists a sample of each kind of object that remains in a namespace. */
async function listRemainingObjects(ctx: OperationContext, namespace: string): Promise<readonly Target[]> {
  const resources = getDeletableKinds(ctx).filter(({ namespaced }) => namespaced)
  const lists = await mapConcurrent(resources, 6, info =>
    listKind(ctx, info, { namespace, metadataOnly: true, limit: 50, gapText: 'More objects may remain.' }),
  )
  return lists.flatMap(({ items }) => items)
}

async function findPodBlockers(
  ctx: OperationContext,
  { object, ref }: Target,
): Promise<readonly Consequence[]> {
  const nodeName = textAt(object, 'spec', 'nodeName')
  const deadline = Date.parse(object.metadata.deletionTimestamp ?? '')
  const remainingMs = deadline - ctx.clock.now()
  if (remainingMs > 0) {
    const graceSeconds = numberAt(object, 'metadata', 'deletionGracePeriodSeconds') ?? 0
    const text = `The Pod is terminating, with ${formatAge(remainingMs)} left of its ${graceSeconds}-second grace period.`
    return [createConsequence('info', text)]
  }
  const info = ctx.api.findKind('', 'Node')
  if (nodeName === '' || info === null) return []
  const nodeTarget = { kind: 'Node', ref: toRef(info, '', nodeName) }
  try {
    const readyCondition = findCondition(await ctx.api.get(nodeTarget.ref, ctx.signal), 'Ready')
    if (textAt(readyCondition, 'status') === 'True') {
      const text = `The grace period expired ${formatAge(-remainingMs)} ago. Node ${nodeName} is Ready, but its kubelet has not terminated the Pod. Check the kubelet log.`
      return finalizersOf(object).length > 0 ? [] : [createConsequence('warning', text, [nodeTarget])]
    }
    const text = `Node ${nodeName} is not ready (${textAt(readyCondition, 'reason') || 'reason unknown'}), so its kubelet cannot confirm that the Pod terminated. Recover the node. If the machine is permanently down, delete the Node or add the taint node.kubernetes.io/out-of-service.`
    return [createConsequence('danger', text, [nodeTarget])]
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    if (error.body.kind !== 'gone') return []
    const text = `Node ${nodeName} no longer exists. The Pod garbage collector will delete ${ref.name} within a minute.`
    return [createConsequence('warning', text)]
  }
}

async function findPvcBlockers(ctx: OperationContext, pvc: Target): Promise<readonly Consequence[]> {
  const consumers = await findConsumerPods(ctx, [pvc])
  const text = `The PVC is still used by ${pluralize(consumers.length, 'Pod')}. It will be deleted when no Pod uses it.`
  return consequenceIfAny(consumers, 'warning', text)
}

async function findVolumeBlockers({ object }: Target): Promise<readonly Consequence[]> {
  if (textAt(object, 'status', 'phase') !== 'Bound') return []
  const pvc = `${textAt(object, 'spec', 'claimRef', 'namespace')}/${textAt(object, 'spec', 'claimRef', 'name')}`
  return [createConsequence('warning', `The volume will be deleted after its bound PVC ${pvc} is deleted.`)]
}

async function findCrdBlockers(ctx: OperationContext, { object }: Target): Promise<readonly Consequence[]> {
  const kind = textAt(object, 'spec', 'names', 'kind')
  const group = textAt(object, 'spec', 'group')
  const { items, total } = await listByGroupKind(ctx, { group, kind }, { metadataOnly: true, limit: 50 })
  if (total === 0) return []
  const withFinalizers = items.filter(item => finalizersOf(item.object).length > 0)
  const note = withFinalizers.length === 0 ? '' : ' The listed objects still have finalizers.'
  const text = `The CRD still has ${pluralize(total, `${kind} object`)}.${note}`
  return [createConsequence('warning', text, withFinalizers.length === 0 ? items : withFinalizers, total)]
}
