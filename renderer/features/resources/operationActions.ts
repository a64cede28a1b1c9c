import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { getWriteDisabledReason } from '#renderer/components/panels/writeAccess.ts'
import { announce } from '#renderer/components/ui/index.ts'
import type { ContextEntry, OperationType } from '#shared/ipc/index.ts'
import {
  type ActionId,
  getUnavailableDeliveryOperations,
  getUnavailablePodActions,
  kindInfoForResource,
  summarizePod,
} from '#shared/kinds/index.ts'
import {
  at,
  type ContextId,
  type KubeObject,
  listAt,
  type ObjectRef,
  type Resource,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'
import type { StreamAction } from './streamActions.ts'

/** An operation for objects of one kind. `run` opens its dialog, or announces why it is unavailable. */
export interface OperationAction
  extends Pick<StreamAction, 'label' | 'aliases' | 'keys' | 'disabledReason' | 'run'> {
  readonly id: OperationType
}

/** Operations on a subresource, which the server may not serve. */
const requiredSubresources: Partial<Record<OperationType, string>> = {
  evict: 'eviction',
  resize: 'resize',
  bind: 'binding',
  token: 'token',
  approve: 'approval',
  deny: 'approval',
}

const singleTargetTypes: ReadonlySet<OperationType> = new Set([
  'rollBack',
  'keys',
  'token',
  'bind',
  'trigger',
  'resize',
  'containers',
  'retireVersion',
])

/** Returns the operations for the targets, most common first. Empty until discovery has loaded. */
export function getOperationActions(
  context: ContextId,
  targets: readonly ObjectRef[],
  kind: ResourceInfo | null,
  entry: ContextEntry | null,
  inapplicable: ReadonlySet<string> = new Set(),
): readonly OperationAction[] {
  if (kind === null || targets.length === 0) return []
  const disabledReason = getWriteDisabledReason(entry)
  return getOperationTypes(kind)
    .filter(id => !inapplicable.has(id) && (targets.length === 1 || !singleTargetTypes.has(id)))
    .map(id => ({
      id,
      ...actionLabels[id],
      disabledReason,
      run: () =>
        disabledReason === null ? openOperation({ type: id, context, targets }) : announce(disabledReason),
    }))
}

/** The actions that do not apply to an object in its current state. */
export function getInapplicableActions(object: KubeObject): ReadonlySet<ActionId> {
  const deliveryOperations = getUnavailableDeliveryOperations(object)
  if (deliveryOperations !== null) return new Set(deliveryOperations)
  const isSpecTrue = (field: string) => at(object, 'spec', field) === true
  const conditions = listAt(object, 'status', 'conditions')
  const hasNoPods = at(object, 'spec', 'replicas') === 0 && !at(object, 'status', 'replicas')
  const revision = object.metadata.annotations?.['deployment.kubernetes.io/revision']
  const hasCondition = (...types: readonly string[]) =>
    conditions.some(
      condition =>
        types.includes(textAt(condition, 'type')) && (textAt(condition, 'status') || 'True') === 'True',
    )
  return new Set<ActionId>([
    isSpecTrue('paused') ? 'pause' : 'resume',
    isSpecTrue('unschedulable') ? 'cordon' : 'uncordon',
    isSpecTrue('suspend') ? 'suspend' : 'unsuspend',
    ...(object.kind === 'Job' && hasCondition('Complete', 'Failed')
      ? (['suspend', 'unsuspend', 'shell'] as const)
      : []),
    ...(hasNoPods ? (['shell', 'forward'] as const) : []),
    ...(listAt(object, 'spec', 'versions').length === 1 ? (['retireVersion'] as const) : []),
    ...(revision === '1' ? (['rollBack'] as const) : []),
    ...(hasCondition('Approved', 'Denied') ? (['approve', 'deny'] as const) : []),
    ...(object.kind === 'Pod'
      ? getUnavailablePodActions(textAt(object, 'spec', 'nodeName') !== '', summarizePod(object).status)
      : []),
  ])
}

/** Finds a resource in discovery. Returns null if it is not served or discovery has not loaded. */
export function findKind(
  resources: readonly ResourceInfo[] | undefined,
  { group, version, resource }: Resource,
): ResourceInfo | null {
  return (
    resources?.find(info => info.group === group && info.version === version && info.resource === resource) ??
    null
  )
}

function getOperationTypes(kind: ResourceInfo): readonly OperationType[] {
  const hasSubresource = (name: string) => kind.subresources.some(entry => entry.name === name)
  const kindSpecific = (kindInfoForResource(kind)?.operations ?? []).filter(id => {
    const subresource = requiredSubresources[id]
    return subresource === undefined ? kind.verbs.includes('patch') : hasSubresource(subresource)
  })
  const isPatchable = kind.verbs.includes('patch')
  return [
    ...(hasSubresource('scale') ? (['scale'] as const) : []),
    ...kindSpecific,
    ...(isPatchable ? (['labels', 'annotations'] as const) : []),
    ...(kind.verbs.includes('delete') ? (['delete'] as const) : []),
  ]
}

type ActionLabels = Pick<OperationAction, 'label' | 'aliases' | 'keys'>

const actionLabels: Readonly<Record<OperationType, ActionLabels>> = {
  scale: { label: 'Scale…', aliases: ['scale', 'replicas'] },
  restart: { label: 'Restart', aliases: ['restart', 'rollout restart'] },
  pause: { label: 'Pause rollout', aliases: ['pause'] },
  resume: { label: 'Resume rollout', aliases: ['resume'] },
  rollBack: { label: 'Roll back…', aliases: ['rollback', 'undo', 'revision'] },
  cordon: { label: 'Cordon', aliases: ['cordon'] },
  uncordon: { label: 'Uncordon', aliases: ['uncordon'] },
  drain: { label: 'Drain…', aliases: ['drain'] },
  labels: { label: 'Labels…', aliases: ['label', 'labels'] },
  annotations: { label: 'Annotations…', aliases: ['annotate', 'annotations'] },
  taints: { label: 'Taints…', aliases: ['taint', 'taints'] },
  evict: { label: 'Evict…', aliases: ['evict'] },
  resize: { label: 'Resize…', aliases: ['resize', 'cpu', 'memory'] },
  containers: { label: 'Edit containers…', aliases: ['image', 'env', 'set image'] },
  token: { label: 'Create token…', aliases: ['token'] },
  approve: { label: 'Approve…', aliases: ['approve'] },
  deny: { label: 'Deny…', aliases: ['deny'] },
  bind: { label: 'Bind to node…', aliases: ['bind'] },
  suspend: { label: 'Suspend', aliases: ['suspend'] },
  unsuspend: { label: 'Resume', aliases: ['unsuspend', 'resume'] },
  trigger: { label: 'Run now…', aliases: ['trigger', 'run'] },
  reconcile: { label: 'Reconcile…', aliases: ['reconcile'] },
  retry: { label: 'Retry', aliases: ['retry', 'reset'] },
  refresh: { label: 'Refresh…', aliases: ['refresh'] },
  sync: { label: 'Sync…', aliases: ['sync'] },
  keys: { label: 'Edit keys…', aliases: ['keys', 'data'] },
  retireVersion: { label: 'Retire version…', aliases: ['retire', 'migrate'] },
  delete: { label: 'Delete…', aliases: ['delete', 'remove'], keys: 'Delete' },
  deleteCollection: { label: 'Delete matching…', aliases: ['delete collection'] },
  removeFinalizers: { label: 'Remove finalizers…', aliases: ['finalizers'] },
}
