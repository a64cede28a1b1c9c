import type { KindQuery } from '#main/cluster/live/index.ts'
import { KindWatch, type KindWatchOptions, type SummaryStore } from '#main/cluster/live/index.ts'
import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { Unsubscribe } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LoadStatus, OverviewSource } from '#shared/ipc/index.ts'
import { eventKind, type GraphResource, type Kind } from './graphResource.ts'
import type { IndexedGraph } from './indexedGraph.ts'
import { mergeUnreadable, type UnreadableKind } from './loadStatus.ts'
import { getStoreFactory } from './stores.ts'
import type { Availability, WatchFilter } from './types.ts'

type ResourceStore = SummaryStore<GraphResource>

interface Watch {
  readonly kind: Kind
  readonly query: KindQuery<GraphResource>
  /** Null until the computation that required the watch has ended. */
  watcher: KindWatch<GraphResource> | null
  /** The state when the graph was last brought up to date. Null before that. */
  status: OverviewSource | null
  isSynced: boolean
  isUsed: boolean
}

interface Subscription {
  readonly kind: Kind
  readonly unsubscribe: Unsubscribe
}

/** After this many filtered watches of one kind and namespace, one unfiltered watch is cheaper. */
const maxFilteredWatches = 4
/** A higher limit for Pods and Secrets, because a namespace can contain thousands. */
const maxPodOrSecretWatches = 20
const maxWatches = 250
const watchLimitError: AppErrorBody = {
  kind: 'invalid',
  reason: 'LimitExceeded',
  message: `Some related objects were not loaded, because one view uses at most ${maxWatches} watches.`,
}

/** Fills a graph from watches. Call `require` during a computation and `syncWatches` after it. */
export class GraphLoader {
  readonly #options: KindWatchOptions
  readonly #graph: IndexedGraph
  /** Watches keyed by kind, then namespace, then filter. */
  readonly #watchIndex = new Map<string, Map<string, Map<string, Watch>>>()
  readonly #watches = new Map<Watch, Unsubscribe>()
  readonly #subscriptions = new Map<ResourceStore, Subscription>()
  readonly #pending = new Map<ResourceStore, { readonly kind: Kind; readonly keys: Set<string> }>()
  readonly #kindsOverLimit = new Set<string>()

  constructor(options: KindWatchOptions, graph: IndexedGraph) {
    this.#options = options
    this.#graph = graph
  }

  /** Asks for a watch of the objects, unless a wider watch already includes them. An empty namespace means all. */
  require(kind: Kind, namespace: string, filter?: () => WatchFilter): Availability {
    const watch =
      this.#findUnfiltered(kind, namespace) ?? this.#ensureWatch(kind, namespace, filter?.() ?? {})
    if (watch === null) return 'unreadable'
    watch.isUsed = true
    return availabilityOf(watch, namespace)
  }

  /** Whether all objects of a kind and namespace are loaded. Requires nothing. */
  isLoaded(kind: Kind, namespace: string): boolean {
    const watch = this.#findUnfiltered(kind, namespace)
    return watch !== undefined && availabilityOf(watch, namespace) === 'known'
  }

  /** Whether the cluster-wide watch of this kind has delivered objects or an error. */
  hasResponded(kind: Kind): boolean {
    const status = this.#findUnfiltered(kind, '')?.status
    return !!status && (status.state !== 'loading' || status.received > 0)
  }

  /** The namespaces watched individually because a cluster-wide list of this kind is forbidden. */
  fallbackNamespaces(kind: Kind): readonly string[] {
    return this.#findUnfiltered(kind, '')?.status?.namespaces ?? []
  }

  /** Applies all changes to the graph, pausing to keep the main thread responsive. */
  async update(slicer: TimeSlicer): Promise<void> {
    for (this.#syncStores(); this.#pending.size > 0; this.#syncStores())
      for (const [store, { kind, keys }] of this.#pending) {
        for (const key of keys) {
          keys.delete(key)
          this.#graph.set(`${kind.key}|${key}`, this.#findResource(store, kind, key))
          if (slicer.shouldYield()) await slicer.pause()
        }
        this.#pending.delete(store)
      }
    for (const watch of this.#watches.keys()) {
      const { watcher } = watch
      watch.status = watcher === null || watcher.isFallbackLoading ? null : watcher.getStatus()
      watch.isSynced = watcher?.isSynced === true
    }
  }

  /** Whether any open watch still waits for its first list. */
  get isLoading(): boolean {
    return [...this.#watches.keys()].some(watch => availabilityOf(watch, '') === 'loading')
  }

  get isComplete(): boolean {
    return [...this.#watches.keys()].every(watch => !watch.isUsed || availabilityOf(watch, '') !== 'loading')
  }

  /** Opens the watches that the last computation required and closes the others. Returns their errors. */
  syncWatches(): Omit<LoadStatus, 'complete'> {
    const unreadable: UnreadableKind[] = [...this.#kindsOverLimit].map(kind => ({
      kind,
      error: watchLimitError,
    }))
    let staleSince: number | null = null
    for (const [watch, close] of this.#watches) {
      const { isUsed, status, kind } = watch
      watch.isUsed = false
      if (!isUsed) close()
      else if (watch.watcher === null) this.#open(watch)
      else if (status?.state === 'stale') staleSince = Math.max(staleSince ?? 0, status.since)
      else if (status?.error)
        unreadable.push({
          kind: kind.kind,
          error: status.error,
          ...(status.namespaces.length > 0 && { readIn: status.namespaces }),
        })
    }
    this.#kindsOverLimit.clear()
    return { staleSince, unreadable: mergeUnreadable(unreadable) }
  }

  close(): void {
    for (const close of this.#watches.values()) close()
    for (const { unsubscribe } of this.#subscriptions.values()) unsubscribe()
    this.#subscriptions.clear()
    this.#pending.clear()
  }

  #open(watch: Watch): void {
    watch.watcher = new KindWatch(this.#options, watch.query)
    this.#options.onChange()
  }

  #findUnfiltered(kind: Kind, namespace: string): Watch | undefined {
    const namespaces = this.#watchIndex.get(kind.key)
    return namespaces?.get('')?.get('') ?? namespaces?.get(namespace)?.get('')
  }

  #ensureWatch(kind: Kind, namespace: string, filter: WatchFilter): Watch | null {
    const namespaces = this.#watchIndex.get(kind.key) ?? new Map<string, Map<string, Watch>>()
    const filters = namespaces.get(namespace) ?? new Map<string, Watch>()
    const key = filter.fieldSelector ?? filter.labelSelector ?? ''
    const existing = filters.get(key)
    if (existing !== undefined) return existing
    const maxFilters = /^\/(Pod|Secret)$/.test(kind.key) ? maxPodOrSecretWatches : maxFilteredWatches
    if (key !== '' && filters.size >= maxFilters) return this.#ensureWatch(kind, namespace, {})
    if (this.#watches.size >= maxWatches) {
      this.#kindsOverLimit.add(kind.kind)
      return null
    }
    const query = {
      ...kind,
      ...(kind === eventKind ? { fieldSelector: 'type=Warning' } : filter),
      ...(namespace === '' ? {} : { namespace }),
      storeFactory: getStoreFactory(kind),
    }
    const watch: Watch = { kind, query, watcher: null, status: null, isSynced: false, isUsed: true }
    this.#watchIndex.set(kind.key, namespaces.set(namespace, filters.set(key, watch)))
    this.#watches.set(watch, () => {
      watch.watcher?.close()
      this.#watches.delete(watch)
      if (filters.delete(key) && filters.size === 0) namespaces.delete(namespace)
    })
    return watch
  }

  /** Subscribes to new stores, and queues the objects of added and removed stores. */
  #syncStores(): void {
    const activeStores = new Map(
      [...this.#watches.keys()].flatMap(
        ({ kind, watcher }) => watcher?.stores.map(store => [store, kind] as const) ?? [],
      ),
    )
    for (const [store, { kind, unsubscribe }] of this.#subscriptions) {
      if (activeStores.has(store)) continue
      unsubscribe()
      this.#subscriptions.delete(store)
      for (const key of store.summaries.keys()) this.#enqueue(store, kind, key)
    }
    for (const [store, kind] of activeStores) {
      if (this.#subscriptions.has(store)) continue
      const unsubscribe = store.subscribe(key => this.#enqueue(store, kind, key))
      this.#subscriptions.set(store, { kind, unsubscribe })
      for (const key of store.summaries.keys()) this.#enqueue(store, kind, key)
    }
  }

  #enqueue(store: ResourceStore, kind: Kind, key: string | undefined): void {
    if (key === undefined) return
    const pending = this.#pending.get(store)
    if (pending === undefined) this.#pending.set(store, { kind, keys: new Set([key]) })
    else pending.keys.add(key)
  }

  /** Watches can overlap, so an object is gone only when no store has it. */
  #findResource(changedStore: ResourceStore, kind: Kind, key: string): GraphResource | undefined {
    let resource = this.#subscriptions.has(changedStore) ? changedStore.summaries.get(key) : undefined
    if (resource === undefined)
      for (const [store, other] of this.#subscriptions)
        if (other.kind.key === kind.key) resource ??= store.summaries.get(key)
    return resource
  }
}

function availabilityOf({ status, isSynced }: Watch, namespace: string): Availability {
  if (status === null) return 'loading'
  if (status.state === 'stale')
    return isSynced || status.namespaces.includes(namespace) ? 'known' : 'unreadable'
  if (status.state !== 'live') return status.state
  return status.error === null || status.namespaces.includes(namespace) ? 'known' : 'unreadable'
}
