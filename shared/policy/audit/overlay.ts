import type { ClusterState } from '#shared/apiserver/request/types.ts'
import {
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ObjectQuery,
  parseApiVersion,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

export const admissionGroup = 'admissionregistration.k8s.io'

/** Returns a query for all objects of an admission kind. */
export function admissionKindQuery(kind: string): ObjectQuery {
  return { group: admissionGroup, version: '', kind, namespace: '', name: '' }
}

const keyOf = ({ metadata }: KubeObject): string => `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`

function matchesQuery(object: KubeObject, { group, kind, namespace, name }: ObjectQuery): boolean {
  return (
    object.kind === kind &&
    parseApiVersion(object.apiVersion).group === group &&
    (namespace === '' || object.metadata.namespace === namespace) &&
    (name === '' || object.metadata.name === name)
  )
}

/** Wraps a cluster state and transforms its query results. Memoized per underlying result. */
function mapClusterObjects(
  cluster: ClusterState,
  transform: (query: ObjectQuery, result: ObjectListState) => ObjectListState,
): ClusterState {
  const cache = new Map<
    string,
    { readonly original: ObjectListState; readonly transformed: ObjectListState }
  >()
  return {
    ...cluster,
    objects: query => {
      const original = cluster.objects(query)
      const { group, version, kind, namespace, name } = query
      const key = `${group}/${version}/${kind}/${namespace}/${name}`
      const cached = cache.get(key)
      if (cached?.original === original) return cached.transformed
      const transformed = transform(query, original)
      cache.set(key, { original, transformed })
      return transformed
    },
  }
}

/** Returns the cluster state with the draft objects added or replaced. */
export function withDraft(cluster: ClusterState, draft: readonly KubeObject[]): ClusterState {
  const changes = draft.map(after => ({ before: null, after }))
  return mapClusterObjects(cluster, (query, result) =>
    result.state === 'unreadable' ? result : applyChanges(result, changes, query),
  )
}

/** Returns the cluster state after objects are created, replaced and deleted. */
export function withChanges(cluster: ClusterState, changes: readonly ObjectChange[]): ClusterState {
  return mapClusterObjects(cluster, (query, result) => applyChanges(result, changes, query))
}

/** Applies changes to a query result. An unserved kind counts as served if a change includes it. */
export function applyChanges(
  result: ObjectListState,
  changes: readonly ObjectChange[],
  query: ObjectQuery,
  isSelected: (object: KubeObject) => boolean = () => true,
): ObjectListState {
  const changed = changes
    .flatMap(({ before, after }) => after ?? before ?? [])
    .filter(object => matchesQuery(object, query))
  if (changed.length === 0 || result.state === 'loading') return result
  const replacedKeys = new Set(changed.map(keyOf))
  const unchanged = itemsOf(result).filter(object => !replacedKeys.has(keyOf(object)))
  const added = changes
    .flatMap(({ after }) => after ?? [])
    .filter(object => matchesQuery(object, query) && isSelected(object))
  if (result.state === 'unreadable')
    return { state: 'known', staleSince: null, items: added, partialError: result.error }
  return { staleSince: null, ...result, state: 'known', items: [...unchanged, ...added] }
}

/** Returns the cluster with only the admission policies that pass the predicate. */
export function withPolicies(
  cluster: ClusterState,
  predicate: (policy: KubeObject) => boolean,
): ClusterState {
  return mapClusterObjects(cluster, ({ group, kind }, result) =>
    result.state === 'known' && group === admissionGroup && /^(?:Valid|Mut)atingAdmissionPolicy$/.test(kind)
      ? { ...result, items: result.items.filter(predicate) }
      : result,
  )
}
