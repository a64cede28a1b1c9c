import type { AppErrorBody } from '#shared/errors/index.ts'
import { getListError, type ObjectListState } from './listState.ts'
import { identityOf } from './meta.ts'
import type { KubeObject } from './object.ts'
import type { GroupVersionKind } from './resource.ts'

/** A query for objects. An empty version means the preferred version. */
export interface ObjectQuery {
  readonly group: string
  readonly version: string
  readonly kind: string
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace: string
  /** Empty for all objects. */
  readonly name: string
}

/** Synchronous access to cluster objects. Objects that are not cached yet are reported as loading. */
export interface ObjectSource {
  objects(query: ObjectQuery): ObjectListState
}

/** The result of a lookup whose objects are still loading or unreadable. */
export interface UnknownLookup {
  readonly state: 'unknown'
  readonly reason: string
  /** Absent while loading. */
  readonly error?: AppErrorBody
}

export type ListLookup =
  | {
      readonly state: 'known'
      readonly items: readonly KubeObject[]
      /** Set if `items` may be incomplete. */
      readonly error?: AppErrorBody
    }
  | UnknownLookup

export type ObjectLookup =
  | { readonly state: 'found'; readonly object: KubeObject }
  | { readonly state: 'absent' }
  | UnknownLookup

/** Lists a kind's objects in a namespace, sorted by name. Pass `''` for cluster-scoped kinds. */
export function listObjects(source: ObjectSource, gvk: GroupVersionKind, namespace: string): ListLookup {
  const list = source.objects({ ...gvk, namespace, name: '' })
  switch (list.state) {
    case 'known': {
      const items = filterAndSort(list.items, namespace)
      const error = getListError(list)
      return error === null ? { state: 'known', items } : { state: 'known', items, error }
    }
    case 'notServed':
      return { state: 'known', items: [] }
    case 'loading':
      return { state: 'unknown', reason: `Loading ${gvk.kind} objects${namespaceSuffix(namespace)}.` }
    case 'unreadable':
      return { state: 'unknown', reason: list.error.message, error: list.error }
  }
}

/** Caches sorted lists by namespace, since every admission request repeats the same lookups. */
const sortedLists = new WeakMap<readonly KubeObject[], Map<string, readonly KubeObject[]>>()

function filterAndSort(items: readonly KubeObject[], namespace: string): readonly KubeObject[] {
  const byNamespace = sortedLists.get(items) ?? new Map<string, readonly KubeObject[]>()
  sortedLists.set(items, byNamespace)
  const cached = byNamespace.get(namespace)
  if (cached !== undefined) return cached
  const sorted = items
    .filter(isObject)
    .map(item => ({ item, identity: identityOf(item) }))
    .filter(({ identity }) => identity.namespace === namespace)
    .toSorted((a, b) => compareNames(a.identity.name, b.identity.name))
    .map(({ item }) => item)
  byNamespace.set(namespace, sorted)
  return sorted
}

/** Returns why the list may be incomplete, or null if it is complete. */
export function checkIncomplete(lookup: ListLookup): UnknownLookup | null {
  if (lookup.state === 'unknown') return lookup
  return lookup.error === undefined
    ? null
    : { state: 'unknown', reason: lookup.error.message, error: lookup.error }
}

export function findObject(
  source: ObjectSource,
  gvk: GroupVersionKind,
  namespace: string,
  name: string,
): ObjectLookup {
  const list = source.objects({ ...gvk, namespace, name })
  switch (list.state) {
    case 'known': {
      const object = list.items.find(item => {
        if (!isObject(item)) return false
        const identity = identityOf(item)
        return identity.name === name && identity.namespace === namespace
      })
      if (object !== undefined) return { state: 'found', object }
      const error = getListError(list)
      return error === null ? { state: 'absent' } : { state: 'unknown', reason: error.message, error }
    }
    case 'notServed':
      return { state: 'absent' }
    case 'loading':
      return { state: 'unknown', reason: `Loading ${gvk.kind} ${name}${namespaceSuffix(namespace)}.` }
    case 'unreadable':
      return { state: 'unknown', reason: list.error.message, error: list.error }
  }
}

function isObject(item: unknown): item is KubeObject {
  return typeof item === 'object' && item !== null
}

const namespaceSuffix = (namespace: string): string => (namespace === '' ? '' : ` in namespace ${namespace}`)

/** Compares by code unit, which matches Go's byte order for ASCII names. */
export function compareNames(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
