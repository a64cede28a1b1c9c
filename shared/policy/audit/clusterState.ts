import type { ClusterState } from '#shared/apiserver/request/types.ts'
import type { KubeObject, ObjectListState, ObjectQuery } from '#shared/kube/index.ts'
import type { Overlay, OverlayOptions } from '#shared/overlay/index.ts'

export const admissionGroup = 'admissionregistration.k8s.io'

/** Returns a query for all objects of an admission kind. */
export function admissionKindQuery(kind: string): ObjectQuery {
  return { group: admissionGroup, version: '', kind, namespace: '', name: '' }
}

/** Returns the cluster state after the overlay's changes. */
export function overlayCluster(
  cluster: ClusterState,
  overlay: Overlay,
  options?: OverlayOptions,
): ClusterState {
  return { ...cluster, objects: query => overlay.apply(cluster.objects(query), query, options) }
}

/** Returns the cluster with only the admission policies that pass the predicate. */
export function withPolicies(
  cluster: ClusterState,
  predicate: (policy: KubeObject) => boolean,
): ClusterState {
  const filteredLists = new WeakMap<ObjectListState, ObjectListState>()
  return {
    ...cluster,
    objects: query => {
      const list = cluster.objects(query)
      const isPolicy =
        query.group === admissionGroup && /^(?:Valid|Mut)atingAdmissionPolicy$/.test(query.kind)
      if (!isPolicy || list.state !== 'known') return list
      const filtered = filteredLists.get(list) ?? { ...list, items: list.items.filter(predicate) }
      filteredLists.set(list, filtered)
      return filtered
    },
  }
}
