import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch, Watches } from '#main/cluster/watch/index.ts'
import {
  itemsOf,
  type ObjectListState,
  type ResourceInfo,
  resourceKey,
  toResource,
} from '#shared/kube/index.ts'
import { ListedObjects } from './listedObjects.ts'
import { loadStateOf } from './loadState.ts'
import { hasFallback, NamespaceFallback, narrowTo } from './namespaceFallback.ts'

export interface LiveQuery {
  readonly info: ResourceInfo
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
  readonly format?: 'objects' | 'metadata'
  /** If the cluster-wide list is forbidden, return the readable namespaces and set `partialError`. */
  readonly allowPartial?: boolean
}

interface Entry {
  readonly watch: ObjectWatch
  readonly objects: ListedObjects
  readonly fallback: NamespaceFallback<Entry>
  release(): void
}

/** The watches of one view. On each update, the view calls `read` as needed, then `releaseUnused`. */
export class WatchSet {
  readonly #api: ApiClient
  readonly #watches: Pick<Watches, 'objects'>
  readonly #onChange: () => void
  readonly #entries = new Map<string, Entry>()
  readonly #usedKeys = new Set<string>()

  constructor(api: ApiClient, watches: Pick<Watches, 'objects'>, onChange: () => void) {
    this.#api = api
    this.#watches = watches
    this.#onChange = onChange
  }

  /** Returns the current result, and starts a watch on first use. */
  read(query: LiveQuery): ObjectListState {
    const { info, namespace = '', labelSelector = '', fieldSelector = '', format = 'objects' } = query
    const key = [resourceKey(info), namespace, labelSelector, fieldSelector, format].join('|')
    const entry = this.#entries.get(key) ?? this.#open(query)
    this.#entries.set(key, entry)
    this.#usedKeys.add(key)
    const result = getResult(entry)
    if (!query.allowPartial || !hasFallback(info, query) || namespace !== '') return result
    entry.fallback.update(entry.watch.phase.get())
    if (result.state !== 'unreadable') return result
    const parts = entry.fallback.watches.map(getResult)
    // A command takes the first result that is not loading as final.
    if (parts.some(part => part.state === 'loading')) return { state: 'loading' }
    const namespaceResults = parts.filter(part => part.state === 'known')
    if (namespaceResults.length === 0) return result
    const staleSince = namespaceResults.find(part => part.staleSince !== null)?.staleSince ?? null
    return {
      state: 'known',
      items: namespaceResults.flatMap(itemsOf),
      staleSince,
      partialError: result.error,
      readIn: entry.fallback.namespaces.filter((_, index) => parts[index]?.state === 'known'),
    }
  }

  releaseUnused(): void {
    for (const [key, entry] of this.#entries) {
      if (this.#usedKeys.has(key)) continue
      this.#entries.delete(key)
      entry.release()
    }
    this.#usedKeys.clear()
  }

  close(): void {
    this.#usedKeys.clear()
    this.releaseUnused()
  }

  #open(query: LiveQuery): Entry {
    const { info, namespace = '', labelSelector = '', fieldSelector = '', format = 'objects' } = query
    const target = { resource: toResource(info), namespace, labelSelector, fieldSelector }
    const watch = this.#watches.objects(this.#api, target, format)
    const unsubscribe = watch.subscribe(this.#onChange)
    const fallback = new NamespaceFallback(name => this.#open({ ...query, ...narrowTo(info, name) }))
    const release = (): void => {
      fallback.release()
      unsubscribe()
      watch.release()
    }
    return { watch, objects: new ListedObjects(watch, info), fallback, release }
  }
}

function getResult({ watch, objects }: Entry): ObjectListState {
  const phase = watch.phase.get()
  const { state, error, since = null } = loadStateOf(phase, watch.isSynced)
  if (state === 'notServed') return { state }
  // Keep serving cached objects after a lost connection, but not after the server returns an error.
  if (watch.isSynced && !('error' in phase)) return objects.getResult(state === 'stale' ? since : null)
  return error && phase.phase !== 'relisting' ? { state: 'unreadable', error } : { state: 'loading' }
}
