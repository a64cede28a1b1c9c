/** What the control plane adds to the objects from earlier documents of a traced manifest. */
import {
  createDefaultServiceAccount,
  withControlPlaneFields,
} from '#shared/admission/trace/controlPlaneDefaults.ts'
import { itemsOf, type KubeObject, type ObjectListState, type ObjectQuery } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import { objectKey } from './keys.ts'

/**
 * A sentinel UID for a ResourceQuota whose usage was already copied from the cluster. Copying it again would
 * erase the usage added by later requests.
 */
const inheritedUsageUid = 'usage-taken-over'

/** By the overlay's result, so that caches keyed by a list stay valid from one document to the next. */
const derivedLists = new WeakMap<ObjectListState, ObjectListState>()

/** Applies the overlay, then adds default ServiceAccounts, quota usage and the API server's list order. */
export function applyWithControlPlane(
  overlay: Overlay,
  clusterList: ObjectListState,
  query: ObjectQuery,
): ObjectListState {
  const list = overlay.apply(clusterList, query)
  if (list.state !== 'known') return list
  if (list.items.length === 0 && isNewDefaultServiceAccount(overlay, query))
    return { state: 'known', staleSince: null, items: [createDefaultServiceAccount(query.namespace)] }
  if (list === clusterList) return list
  const derived = derivedLists.get(list) ?? {
    ...list,
    items: list.items
      .map(item => withClusterUsage(item, itemsOf(clusterList)))
      .sort((a, b) => (objectKey(a) < objectKey(b) ? -1 : 1)),
  }
  derivedLists.set(list, derived)
  return derived
}

function isNewDefaultServiceAccount(
  overlay: Overlay,
  { group, kind, namespace, name }: ObjectQuery,
): boolean {
  if (group !== '' || kind !== 'ServiceAccount' || name !== 'default') return false
  return (
    itemsOf(overlay.apply({ state: 'loading' }, { group, kind: 'Namespace', name: namespace })).length > 0
  )
}

/** A quota from the input inherits the usage of the quota that it replaces. */
function withClusterUsage(object: KubeObject, liveQuotas: readonly KubeObject[]): KubeObject {
  if (object.kind !== 'ResourceQuota' || object.metadata.uid === inheritedUsageUid) return object
  const liveQuota = liveQuotas.find(item => objectKey(item) === objectKey(object))
  if (liveQuota === undefined || liveQuota === object) return object
  return withControlPlaneFields({
    ...object,
    metadata: { ...object.metadata, uid: inheritedUsageUid },
    status: liveQuota.status,
  })
}
