import {
  createDefaultServiceAccount,
  withControlPlaneFields,
} from '#shared/admission/trace/controlPlaneDefaults.ts'
import {
  type KubeObject,
  type ObjectListState,
  type ObjectQuery,
  parseApiVersion,
} from '#shared/kube/index.ts'
import { objectKey, objectQueryKey } from './keys.ts'

interface KindEntry {
  /** By `namespace/name`. */
  readonly objects: Map<string, KubeObject>
  /** Merged query results, valid while the cluster's result stays the same. */
  readonly merged: Map<string, { readonly clusterList: ObjectListState; readonly result: ObjectListState }>
}

/**
 * A sentinel UID for a ResourceQuota whose usage was already copied from the cluster. Copying it again would
 * erase the usage added by later requests.
 */
const inheritedUsageUid = 'usage-taken-over'

/** A quota from the input inherits the usage of the quota that it replaces. */
function withClusterUsage(object: KubeObject, liveQuotas: readonly KubeObject[]): KubeObject {
  if (object.kind !== 'ResourceQuota') return object
  const liveQuota = liveQuotas.find(item => objectKey(item) === objectKey(object))
  if (liveQuota === undefined || object.metadata.uid === inheritedUsageUid) return object
  return withControlPlaneFields({
    ...object,
    metadata: { ...object.metadata, uid: inheritedUsageUid },
    status: liveQuota.status,
  })
}

/**
 * When tracing a multi-document manifest, overlays the objects from earlier documents on the cluster's
 * objects.
 */
export class EarlierObjects {
  readonly #byKind = new Map<string, KindEntry>()

  add(object: KubeObject): void {
    // Drop resourceVersion so that a cached compilation of the cluster's policy is not reused.
    const { resourceVersion: _version, ...metadata } = object.metadata
    const key = `${parseApiVersion(object.apiVersion).group}/${object.kind}`
    const entry = this.#byKind.get(key) ?? { objects: new Map(), merged: new Map() }
    this.#byKind.set(key, entry)
    entry.objects.set(objectKey(object), withControlPlaneFields({ ...object, metadata }))
    entry.merged.clear()
  }

  /**
   * Merges earlier objects into a query's result. Skips `readCluster` if the query names an earlier object.
   */
  read(query: ObjectQuery, readCluster: () => ObjectListState): ObjectListState {
    const { group, kind, namespace, name } = query
    const entry = this.#byKind.get(`${group}/${kind}`)
    const exactMatch = entry?.objects.get(`${namespace}/${name}`)
    // Always call `readCluster` for a Secret. It records the dependency, without which the Secret's values
    // would not be masked.
    if (kind === 'Secret') readCluster()
    if (exactMatch !== undefined) return { state: 'known', staleSince: null, items: [exactMatch] }
    const clusterList = readCluster()
    if (group === '' && kind === 'ServiceAccount' && name === 'default')
      return this.#withDefaultServiceAccount(clusterList, namespace)
    if (entry === undefined || name !== '') return clusterList
    if (clusterList.state === 'loading' || clusterList.state === 'unreadable') return clusterList
    const cached = entry.merged.get(objectQueryKey(query))
    if (cached?.clusterList === clusterList) return cached.result
    const base =
      clusterList.state === 'known' ? clusterList : ({ state: 'known', staleSince: null, items: [] } as const)
    const items = [
      ...base.items.filter(item => !entry.objects.has(objectKey(item))),
      ...[...entry.objects.values()]
        .filter(item => namespace === '' || item.metadata.namespace === namespace)
        .map(item => withClusterUsage(item, base.items)),
    ].sort((a, b) => (objectKey(a) < objectKey(b) ? -1 : 1))
    const result = { ...base, items }
    entry.merged.set(objectQueryKey(query), { clusterList, result })
    return result
  }

  /** A new namespace gets its default ServiceAccount. */
  #withDefaultServiceAccount(clusterList: ObjectListState, namespace: string): ObjectListState {
    const isNew = this.#byKind.get('/Namespace')?.objects.has(`/${namespace}`) === true
    if (!isNew || clusterList.state !== 'known' || clusterList.items.length > 0) return clusterList
    return { state: 'known', staleSince: null, items: [createDefaultServiceAccount(namespace)] }
  }
}
