import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getListError, type KubeObject } from '#shared/kube/index.ts'

/** What the built-in mutating plugins read for every Pod. */
const sharedKinds: ReadonlySet<string> = new Set(['Namespace', 'ServiceAccount', 'LimitRange'])

const indexes = new WeakMap<readonly KubeObject[], ReadonlyMap<string, readonly KubeObject[]>>()

/** Reads those kinds from one list if that is allowed, because each distinct query needs its own watch. */
export function withSharedLists(cluster: ClusterState): ClusterState {
  return {
    ...cluster,
    objects: query => {
      const key = query.namespace || query.name
      if (query.group !== '' || !sharedKinds.has(query.kind) || key === '') return cluster.objects(query)
      const all = cluster.objects({ ...query, namespace: '', name: '' })
      if (all.state === 'loading') return all
      if (all.state !== 'known' || getListError(all) !== null) return cluster.objects(query)
      const index = getOrCreate(indexes, all.items, () =>
        Map.groupBy(all.items, ({ metadata }) => metadata.namespace || metadata.name),
      )
      return {
        ...all,
        items: (index.get(key) ?? []).filter(({ metadata }) => ['', metadata.name].includes(query.name)),
      }
    },
  }
}
