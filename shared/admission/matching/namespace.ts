import type { ClusterState, TraceStatus } from '#shared/apiserver/request/types.ts'
import { fieldsOf, getListError, itemsOf, type KubeObject } from '#shared/kube/index.ts'

export type NamespaceLookup =
  | { readonly type: 'found'; readonly namespace: KubeObject }
  | { readonly type: 'missing'; readonly status: TraceStatus }
  /** Still loading, or unreadable. */
  | { readonly type: 'unknown'; readonly reason: string }

/** A missing Namespace is reported with the API server's 404 status. */
export function findNamespace(name: string, cluster: ClusterState): NamespaceLookup {
  const list = cluster.objects({ group: '', version: 'v1', kind: 'Namespace', namespace: '', name })
  const namespace = itemsOf(list).find(item => fieldsOf(item.metadata).name === name)
  if (namespace !== undefined) return { type: 'found', namespace }
  if (list.state === 'loading') return { type: 'unknown', reason: `namespace ${name} is still loading` }
  if (getListError(list) !== null || list.state === 'notServed')
    return { type: 'unknown', reason: `namespace ${name} could not be loaded` }
  const message = `namespaces "${name}" not found`
  return { type: 'missing', status: { code: 404, reason: 'NotFound', message } }
}
