import type { AppErrorBody } from '#shared/errors/index.ts'
import { gapOf, type Known } from './known.ts'
import { identityOf } from './meta.ts'
import type { KubeObject } from './object.ts'

/** A query for objects. An empty version means the preferred version. */
export interface WantedObjects {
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
  objects(wanted: WantedObjects): Known
}

export interface LookedFor {
  readonly group: string
  readonly version: string
  readonly kind: string
}

/** The result of a lookup whose objects are still loading or unreadable. */
export interface NotKnown {
  readonly state: 'unknown'
  readonly why: string
  /** Absent while loading. */
  readonly gap?: AppErrorBody
}

export type FoundObjects =
  | {
      readonly state: 'known'
      readonly items: readonly KubeObject[]
      /** Set if `items` may be incomplete. */
      readonly gap?: AppErrorBody
    }
  | NotKnown

export type FoundObject =
  | { readonly state: 'found'; readonly object: KubeObject }
  | { readonly state: 'absent' }
  | NotKnown

/** Lists a kind's objects in a namespace, sorted by name. Pass `''` for cluster-scoped kinds. */
export function listObjects(source: ObjectSource, wanted: LookedFor, namespace: string): FoundObjects {
  const known = source.objects({ ...wanted, namespace, name: '' })
  switch (known.state) {
    case 'known': {
      const items = inOrder(known.items, namespace)
      const gap = gapOf(known)
      return gap === null ? { state: 'known', items } : { state: 'known', items, gap }
    }
    case 'notServed':
      return { state: 'known', items: [] }
    case 'loading':
      return { state: 'unknown', why: `Loading ${wanted.kind} objects${placed(namespace)}.` }
    case 'unreadable':
      return { state: 'unknown', why: known.error.message, gap: known.error }
  }
}

/** Caches sorted lists by namespace, since every admission request repeats the same lookups. */
const sortedLists = new WeakMap<readonly KubeObject[], Map<string, readonly KubeObject[]>>()

function inOrder(items: readonly KubeObject[], namespace: string): readonly KubeObject[] {
  const own = sortedLists.get(items) ?? new Map<string, readonly KubeObject[]>()
  sortedLists.set(items, own)
  const before = own.get(namespace)
  if (before !== undefined) return before
  const named = items
    .filter(isObject)
    .map(item => ({ item, identity: identityOf(item) }))
    .filter(({ identity }) => identity.namespace === namespace)
    .toSorted((one, other) => compareNames(one.identity.name, other.identity.name))
    .map(({ item }) => item)
  own.set(namespace, named)
  return named
}

/** Returns why the list may be incomplete, or null if it is complete. */
export function missingOf(found: FoundObjects): NotKnown | null {
  if (found.state === 'unknown') return found
  return found.gap === undefined ? null : { state: 'unknown', why: found.gap.message, gap: found.gap }
}

export function findObject(
  source: ObjectSource,
  wanted: LookedFor,
  namespace: string,
  name: string,
): FoundObject {
  const known = source.objects({ ...wanted, namespace, name })
  switch (known.state) {
    case 'known': {
      const object = known.items.find(item => {
        if (!isObject(item)) return false
        const identity = identityOf(item)
        return identity.name === name && identity.namespace === namespace
      })
      if (object !== undefined) return { state: 'found', object }
      const gap = gapOf(known)
      return gap === null ? { state: 'absent' } : { state: 'unknown', why: gap.message, gap }
    }
    case 'notServed':
      return { state: 'absent' }
    case 'loading':
      return { state: 'unknown', why: `Loading ${wanted.kind} ${name}${placed(namespace)}.` }
    case 'unreadable':
      return { state: 'unknown', why: known.error.message, gap: known.error }
  }
}

function isObject(item: unknown): item is KubeObject {
  return typeof item === 'object' && item !== null
}

const placed = (namespace: string): string => (namespace === '' ? '' : ` in namespace ${namespace}`)

/** Compares by code unit, which matches Go's byte order for ASCII names. */
export function compareNames(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0
}
