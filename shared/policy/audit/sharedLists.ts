import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { getListError, type KubeObject, type ObjectQuery } from '#shared/kube/index.ts'

/** What the built-in mutating plugins read for every Pod, from the Pod's own namespace. */
export const perNamespaceKinds: ReadonlySet<string> = new Set(['Namespace', 'ServiceAccount', 'LimitRange'])

const indexes = new WeakMap<readonly KubeObject[], ReadonlyMap<string, readonly KubeObject[]>>()

/**
 * Answers similar queries from one list if that is allowed, because each distinct query needs its own watch.
 * @param isClusterWide whether a list may span namespaces
 */
export function withSharedLists(cluster: ClusterState, isClusterWide = true): ClusterState {
  return {
    ...cluster,
    objects: query => {
      for (const wider of getWiderQueries(query, isClusterWide)) {
        const all = cluster.objects(wider)
        if (all.state === 'loading') return all
        if (all.state !== 'known' || getListError(all) !== null) continue
        const index = getOrCreate(indexes, all.items, () =>
          Map.groupBy(all.items, ({ metadata }) => metadata.namespace || metadata.name),
        )
        const candidates = index.get(query.namespace || query.name) ?? []
        return {
          ...all,
          items: candidates.filter(({ metadata }) => ['', metadata.name].includes(query.name)),
        }
      }
      return cluster.objects(query)
    },
  }
}

/** The widest first. */
function getWiderQueries(query: ObjectQuery, isClusterWide: boolean): readonly ObjectQuery[] {
  const { group, kind, namespace, name } = query
  if ((namespace === '' && name === '') || kind === 'Secret') return []
  const isNamedInNamespace = namespace !== '' && name !== ''
  // A policy's parameter can have the same name in every namespace.
  if (group !== '' || !perNamespaceKinds.has(kind))
    return isClusterWide && isNamedInNamespace ? [{ ...query, namespace: '' }] : []
  return [
    ...(isClusterWide ? [{ ...query, namespace: '', name: '' }] : []),
    ...(isNamedInNamespace ? [{ ...query, name: '' }] : []),
  ]
}
