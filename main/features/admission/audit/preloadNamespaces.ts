import type { KubeObject } from '#shared/kube/index.ts'
import type { ClusterStateLoader } from '../trace/stateLoader.ts'

/** If the audit reads Namespaces, starts loading those of these objects, so that their batch need not wait. */
export function preloadNamespaces(loader: ClusterStateLoader, objects: readonly KubeObject[]): void {
  const queries = loader.dependencies.flatMap(item =>
    item.type === 'objects' && item.query.kind === 'Namespace' && item.query.name !== '' ? item.query : [],
  )
  const [query] = queries
  const names = new Set(objects.flatMap(({ metadata }) => metadata.namespace || []))
  for (const { name } of queries) names.delete(name)
  if (query === undefined || names.size === 0) return
  const added = [...names].map(name => ({ type: 'objects', query: { ...query, name } }) as const)
  loader.load([...loader.dependencies, ...added])
}
