import type { ReactNode } from 'react'
import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { getWriteDisabledReason } from '#renderer/components/panels/writeAccess.ts'
import { Button } from '#renderer/components/ui/index.ts'
import { useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import type { ClusterProblem } from '#shared/ipc/index.ts'
import {
  describePendingRequest,
  getUnavailableDeliveryOperations,
  healthOf,
  type KindOperation,
  kindInfoForResource,
  type LinkedObject,
} from '#shared/kinds/index.ts'
import { type ContextId, type ObjectRef, refKey, textAt } from '#shared/kube/index.ts'

interface DeliveryActionsProps {
  readonly context: ContextId
  readonly problem: Pick<ClusterProblem, 'responsibleObject'> & Partial<ClusterProblem>
}

const maxDeliveries = 3
/** In order of preference. */
const labels: ReadonlyMap<KindOperation, string> = new Map([
  ['retry', 'Retry…'],
  ['reconcile', 'Reconcile…'],
  ['sync', 'Sync…'],
  ['refresh', 'Refresh…'],
  ['unsuspend', 'Resume…'],
])

function operationsOf({ resource }: ObjectRef): readonly KindOperation[] {
  return kindInfoForResource(resource)?.operations ?? []
}

function findDeliveries(objects: readonly LinkedObject[]): readonly ObjectRef[] {
  return objects
    .flatMap(({ ref }) => ref ?? [])
    .filter(ref => operationsOf(ref).some(type => type === 'reconcile' || type === 'sync'))
}

/** Offers to run the failed delivery of a problem again. The deliveries that wait for it follow by themselves. */
export function DeliveryActions({ context, problem }: DeliveryActionsProps): ReactNode {
  const { responsibleObject, chain = [], affected = [] } = problem
  if (getWriteDisabledReason(useContextEntry(context)) !== null) return null
  const [origin] = findDeliveries([responsibleObject, ...chain])
  const targets = origin ? [origin] : findDeliveries(affected).slice(0, maxDeliveries)
  return targets.map(target => <DeliveryAction key={refKey(target)} context={context} target={target} />)
}

function DeliveryAction({
  context,
  target,
}: {
  readonly context: ContextId
  readonly target: ObjectRef
}): ReactNode {
  const object = useStream('objects.watch', { context, ref: target }).value?.object
  if (!object) return null
  const { state, reason } = healthOf(object)
  // Another attempt does not help an object that waits, or that already syncs endlessly.
  if (state !== 'suspended' && (state !== 'degraded' || reason === 'DependencyNotReady')) return null
  const unavailable = new Set(getUnavailableDeliveryOperations(object))
  if (textAt(object, 'status', 'sync', 'status') === 'Unknown') unavailable.add('sync')
  const type = [...labels.keys()].find(item => operationsOf(target).includes(item) && !unavailable.has(item))
  if (type === undefined) return null
  return (
    <div className="wrapping-row body-text">
      <Button onPress={() => openOperation({ type, context, targets: [target] })}>{labels.get(type)}</Button>
      <span>{`${object.kind} ${target.name}`}</span>
      {type !== 'unsuspend' && (
        <span className="secondary-text" aria-live="polite">
          {describePendingRequest(object) ?? 'Remove the cause first.'}
        </span>
      )}
    </div>
  )
}
