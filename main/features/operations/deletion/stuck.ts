import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Consequence, StuckDeletion } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import {
  findCondition,
  formatAge,
  listAt,
  numberAt,
  ownValue,
  textAt,
  timeAt,
  toRef,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { deletableKinds, listConsumers, listIfReadable, listKind, usesClaim } from '../listing.ts'
import { consequence, consequenceIfAny } from '../requests.ts'
import { kindKey, type OperationContext, type Target } from '../targets.ts'
import { findDependents } from './dependents.ts'
import { FinalizerOwners } from './finalizers.ts'
import { formatKindCounts } from './preview.ts'

/** Explains why a terminating object still exists. Returns null if it is not terminating. */
export async function explainStuck(ctx: OperationContext, target: Target): Promise<StuckDeletion | null> {
  const { deletionTimestamp } = target.object.metadata
  if (deletionTimestamp === undefined) return null
  const owners = new FinalizerOwners(ctx)
  const names = finalizersOf(target.object)
  const finalizers = await mapConcurrent(names, 2, async name => {
    const { owner, state, waitsFor } = await owners.read(name, target)
    return { name, owner, state: `${state}. ${waitsFor}` }
  })
  const causes = [
    ...((await causesByKind[kindKey(ctx.info)]?.(ctx, target)) ?? []),
    ...(names.includes('foregroundDeletion') ? await dependentCauses(ctx, target) : []),
  ]
  return { since: timeAt(deletionTimestamp), finalizers, causes }
}

const causesByKind: Readonly<Record<string, typeof podCauses>> = {
  '/Namespace': namespaceCauses,
  '/Pod': podCauses,
  '/PersistentVolumeClaim': claimCauses,
  '/PersistentVolume': (_ctx, target) => volumeCauses(target),
  'apiextensions.k8s.io/CustomResourceDefinition': crdCauses,
}

async function dependentCauses(ctx: OperationContext, target: Target): Promise<readonly Consequence[]> {
  const { deleted } = await findDependents(ctx, [target])
  const blocking = deleted.filter(({ isBlocking }) => isBlocking)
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

async function namespaceCauses(ctx: OperationContext, target: Target): Promise<readonly Consequence[]> {
  const conditions = listAt(target.object, 'status', 'conditions').filter(
    condition => textAt(condition, 'status') === 'True',
  )
  const isRemaining = conditions.some(condition => textAt(condition, 'type').endsWith('Remaining'))
  const remaining = isRemaining ? await listRemainingObjects(ctx, target.ref.name) : []
  const unavailable = await listUnavailableApiServices(ctx)
  return conditions.flatMap(condition => {
    const type = textAt(condition, 'type')
    const entry = ownValue(namespaceConditionMessages, type)
    if (entry === undefined) return []
    const objects =
      type === 'NamespaceDeletionDiscoveryFailure' ? unavailable : type.endsWith('Remaining') ? remaining : []
    const relevant =
      type === 'NamespaceFinalizersRemaining'
        ? objects.filter(item => finalizersOf(item.object).length > 0)
        : objects
    return [consequence(entry[0], `${entry[1]} Condition message: ${textAt(condition, 'message')}`, relevant)]
  })
}

async function listUnavailableApiServices(ctx: OperationContext): Promise<readonly Target[]> {
  const { found } = await listIfReadable(ctx, { group: 'apiregistration.k8s.io', kind: 'APIService' })
  return found.filter(({ object }) =>
    listAt(object, 'status', 'conditions').some(
      condition => textAt(condition, 'type') === 'Available' && textAt(condition, 'status') !== 'True',
    ),
  )
}

/** Lists a sample of each kind of object that remains in a namespace. */
async function listRemainingObjects(ctx: OperationContext, namespace: string): Promise<readonly Target[]> {
  const infos = deletableKinds(ctx).filter(({ namespaced }) => namespaced)
  const lists = await mapConcurrent(infos, 6, info =>
    listKind(ctx, info, { namespace, metadataOnly: true, limit: 50 }),
  )
  return lists.flatMap(({ found }) => found)
}

async function podCauses(ctx: OperationContext, { object, ref }: Target): Promise<readonly Consequence[]> {
  const node = textAt(object, 'spec', 'nodeName')
  const deadline = Date.parse(object.metadata.deletionTimestamp ?? '')
  const remainingMs = deadline - ctx.clock.now()
  if (remainingMs > 0) {
    const graceSeconds = numberAt(object, 'metadata', 'deletionGracePeriodSeconds') ?? 0
    return [
      consequence(
        'info',
        `The Pod is terminating, with ${formatAge(remainingMs)} left of its ${graceSeconds}-second grace period.`,
      ),
    ]
  }
  const info = ctx.api.findKind('', 'Node')
  if (node === '' || info === null) return []
  const nodeTarget = { kind: 'Node', ref: toRef(info, '', node) }
  try {
    const ready = findCondition(await ctx.api.get(nodeTarget.ref, ctx.signal), 'Ready')
    if (textAt(ready, 'status') === 'True') {
      const text = `The grace period expired ${formatAge(-remainingMs)} ago. Node ${node} is Ready, but its kubelet has not terminated the Pod. Check the kubelet log.`
      return finalizersOf(object).length > 0 ? [] : [consequence('warning', text, [nodeTarget])]
    }
    return [
      consequence(
        'danger',
        `Node ${node} is not ready (${textAt(ready, 'reason') || 'reason unknown'}), so its kubelet cannot confirm that the Pod terminated. Recover the node. If the machine is permanently down, delete the Node or add the taint node.kubernetes.io/out-of-service.`,
        [nodeTarget],
      ),
    ]
  } catch (error) {
    if (!isAppError(error) || ctx.signal.aborted) throw error
    if (error.body.kind !== 'gone') return []
    return [
      consequence(
        'warning',
        `Node ${node} no longer exists. The Pod garbage collector will delete ${ref.name} within a minute.`,
      ),
    ]
  }
}

async function claimCauses(ctx: OperationContext, claim: Target): Promise<readonly Consequence[]> {
  const consumers = await listConsumers(ctx, [claim], usesClaim)
  return consequenceIfAny(
    consumers,
    'warning',
    `The PVC is still used by ${pluralize(consumers.length, 'Pod')}. It will be deleted when no Pod uses it.`,
  )
}

async function volumeCauses({ object }: Target): Promise<readonly Consequence[]> {
  if (textAt(object, 'status', 'phase') !== 'Bound') return []
  const claim = `${textAt(object, 'spec', 'claimRef', 'namespace')}/${textAt(object, 'spec', 'claimRef', 'name')}`
  return [consequence('warning', `The volume will be deleted after its bound PVC ${claim} is deleted.`)]
}

async function crdCauses(ctx: OperationContext, { object }: Target): Promise<readonly Consequence[]> {
  const kind = textAt(object, 'spec', 'names', 'kind')
  const { found, total } = await listIfReadable(
    ctx,
    { group: textAt(object, 'spec', 'group'), kind },
    { metadataOnly: true, limit: 50 },
  )
  if (total === 0) return []
  const withFinalizers = found.filter(item => finalizersOf(item.object).length > 0)
  const note = withFinalizers.length === 0 ? '' : ' The listed objects still have finalizers.'
  return [
    consequence(
      'warning',
      `The CRD still has ${pluralize(total, `${kind} object`)}.${note}`,
      withFinalizers.length === 0 ? found : withFinalizers,
      total,
    ),
  ]
}
