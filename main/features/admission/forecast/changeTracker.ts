import { isDeepStrictEqual } from 'node:util'
import { fieldsOf, getListError, itemsOf, type KubeObject, type ObjectListState } from '#shared/kube/index.ts'
import { perNamespaceKinds } from '#shared/policy/audit/sharedLists.ts'
import { objectKey, objectQueryKey } from '../trace/keys.ts'
import type { ClusterStateLoader } from '../trace/stateLoader.ts'

export interface ListVersion {
  readonly status: string
  readonly items: readonly KubeObject[]
}

/** A watched list computes its items lazily, so they must be read before it can be compared later. */
export function toListVersion(list: ObjectListState): ListVersion {
  const isStale = list.state === 'known' && list.staleSince !== null
  return { status: `${list.state} ${isStale} ${getListError(list)?.message}`, items: itemsOf(list) }
}

/** Finds the namespaces whose answers may have changed with the loaded objects. */
export class ChangeTracker {
  #versions: ReadonlyMap<string, ListVersion> = new Map()

  /** Compares with the previous call. An empty string stands for all namespaces. */
  takeChanges(loader: Pick<ClusterStateLoader, 'dependencies' | 'getObjects'>): ReadonlySet<string> {
    const versions = new Map<string, ListVersion>()
    const namespaces = new Set<string>()
    for (const { query } of loader.dependencies.filter(item => item.type === 'objects')) {
      const key = objectQueryKey(query)
      const list = loader.getObjects(query)
      const previous = this.#versions.get(key)
      const version = list.state === 'loading' ? previous : toListVersion(list)
      if (version === undefined) continue
      versions.set(key, version)
      if (previous === undefined) continue
      if (previous.status !== version.status) namespaces.add('')
      for (const { kind, metadata } of findChangedObjects(previous.items, version.items))
        namespaces.add(perNamespaceKinds.has(kind) ? metadata.namespace || metadata.name : '')
    }
    this.#versions = versions
    return namespaces
  }
}

function findChangedObjects(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): readonly KubeObject[] {
  if (before === after) return []
  const remaining = new Map(before.map(object => [objectKey(object), object]))
  const changed = after.filter(object => {
    const old = remaining.get(objectKey(object))
    remaining.delete(objectKey(object))
    return old !== object && !isDeepStrictEqual(old && getContent(old), getContent(object))
  })
  return [...changed, ...remaining.values()]
}

/** Gatekeeper writes its audit results to every constraint once a minute. */
function getContent({ metadata, status, ...rest }: KubeObject): unknown {
  return [
    rest,
    { ...metadata, resourceVersion: null, managedFields: null },
    { ...fieldsOf(status), auditTimestamp: null, violations: null, totalViolations: null },
  ]
}
