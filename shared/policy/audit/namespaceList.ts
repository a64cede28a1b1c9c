import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getListError, type KubeObject, type ObjectListState } from '#shared/kube/index.ts'

const indexes = new WeakMap<ObjectListState, ReadonlyMap<string, readonly KubeObject[]>>()

/** Answers lookups of single Namespaces from one list of all of them, if that list can be read. */
export function withNamespaceList(cluster: ClusterState): ClusterState {
  const objects: ClusterState['objects'] = query => {
    if (query.kind !== 'Namespace' || query.group !== '' || query.name === '') return cluster.objects(query)
    const all = cluster.objects({ ...query, name: '' })
    if (all.state === 'loading') return all
    if (all.state !== 'known' || getListError(all) !== null) return cluster.objects(query)
    const index = getOrCreate(indexes, all, () => Map.groupBy(all.items, ({ metadata }) => metadata.name))
    return { state: 'known', staleSince: all.staleSince, items: index.get(query.name) ?? [] }
  }
  return { ...cluster, objects }
}
