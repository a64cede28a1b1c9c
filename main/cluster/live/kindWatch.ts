import type { ApiClient } from '#main/cluster/api/index.ts'
import { getSnapshotGap } from '#main/cluster/session/index.ts'
import type { SharedWatch, StoreFactory, Watches } from '#main/cluster/watch/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import { type ResourceInfo, resourceKey, toResource } from '#shared/kube/index.ts'
import { loadStateOf, missingKindState } from './loadState.ts'
import { hasFallback, NamespaceFallback, narrowTo } from './namespaceFallback.ts'
import type { SummaryStore } from './summaryStore.ts'

export interface KindQuery<Summary> {
  readonly group: string
  readonly kind: string
  readonly storeFactory: StoreFactory<SummaryStore<Summary>>
  /** If unset, watches all readable namespaces. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

export interface KindWatchOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'share'>
  readonly onChange: () => void
}

interface WatchHandle<Summary> {
  readonly namespace: string
  readonly watch: SharedWatch<SummaryStore<Summary>>
  release(): void
}

/**
 * Watches a kind once it appears in discovery, and keeps a small summary of each object.
 * Falls back to per-namespace watches if the cluster-wide list is forbidden.
 */
export class KindWatch<Summary> {
  readonly #options: KindWatchOptions
  readonly #query: KindQuery<Summary>
  readonly #unsubscribe: () => void
  #isClosed = false
  #info: ResourceInfo | null = null
  #primary: WatchHandle<Summary> | null = null
  #fallback: NamespaceFallback<WatchHandle<Summary>> | null = null

  constructor(options: KindWatchOptions, query: KindQuery<Summary>) {
    this.#options = options
    this.#query = query
    this.#syncDiscovery()
    this.#unsubscribe = options.api.discovery.subscribe(() => {
      this.#syncDiscovery()
      // Defer until sibling watches have seen the update, or they would report `notServed`.
      queueMicrotask(() => {
        if (!this.#isClosed) options.onChange()
      })
    })
  }

  /** Restarts the watch if the kind was added, removed or changed version. */
  #syncDiscovery(): void {
    const { api } = this.#options
    const info = api.findKind(this.#query.group, this.#query.kind)
    if ((info && resourceKey(info)) === (this.#info && resourceKey(this.#info))) return
    this.#stop()
    this.#info = info
    if (info === null) return
    if (hasFallback(info, this.#query) && this.#query.namespace === undefined)
      this.#fallback = new NamespaceFallback(namespace => this.#acquire(info, namespace))
    this.#primary = this.#acquire(info, this.#query.namespace ?? '')
    this.#fallback?.update(this.#primary.watch.phase.get())
  }

  /** The primary store, or one store per readable namespace while falling back. */
  get stores(): readonly SummaryStore<Summary>[] {
    if (this.#namespaceWatches.length > 0) return this.#namespaceWatches.map(({ watch }) => watch.store)
    return this.#primary === null ? [] : [this.#primary.watch.store]
  }

  /** True while any per-namespace fallback watch is loading. */
  get isFallbackLoading(): boolean {
    return this.#namespaceWatches.some(
      ({ watch }) => loadStateOf(watch.phase.get(), watch.isSynced).state === 'loading',
    )
  }

  /** Whether a whole list has ever arrived. A watch can become stale before that. */
  get isSynced(): boolean {
    return this.#primary?.watch.isSynced === true
  }

  get summaries(): readonly Summary[] {
    return this.stores.flatMap(store => [...store.summaries.values()])
  }

  get total(): number {
    return this.stores.reduce((sum, { size }) => sum + size, 0)
  }

  /** The number of objects with each value. Covers only string summaries. */
  get counts(): ReadonlyMap<Summary, number> {
    const [first, ...others] = this.stores
    const sum = new Map(first?.counts)
    for (const store of others)
      for (const [summary, count] of store.counts) sum.set(summary, (sum.get(summary) ?? 0) + count)
    return sum
  }

  /** The kind's load state, progress and error. */
  getStatus(): OverviewSource {
    const { kind } = this.#query
    const resource = this.#info && toResource(this.#info)
    const base = { kind, resource, received: 0, expected: null, since: 0, error: null, namespaces: [] }
    if (this.#primary === null)
      return { ...base, ...missingKindState(this.#options.api.discovery.get(), this.#query.group) }
    const phase = this.#primary.watch.phase.get()
    const parts = this.#namespaceWatches.map(({ namespace, watch }) => ({
      namespace,
      isSynced: watch.isSynced,
      ...loadStateOf(watch.phase.get(), watch.isSynced),
    }))
    if (phase.phase === 'denied') {
      const namespaces = parts.filter(({ state }) => state === 'live').map(({ namespace }) => namespace)
      const error = parts.find(part => part.error)?.error ?? phase.error
      if (namespaces.length > 0) return { ...base, state: 'live', error, namespaces }
      const stale = parts.filter(({ isSynced, state }) => isSynced && state === 'stale')
      const since = stale[0]?.since ?? 0
      if (stale.length > 0)
        return { ...base, state: 'stale', since, error, namespaces: stale.map(({ namespace }) => namespace) }
    }
    const snapshotError = resource && getSnapshotGap(this.#options.api.session, resource)
    const loadState = loadStateOf(phase, this.#primary.watch.isSynced)
    return { ...base, ...loadState, ...(snapshotError && { error: snapshotError }) }
  }

  /** The state within these namespaces, where a forbidden cluster-wide list may be no gap. Empty means all. */
  getStatusIn(selected: readonly string[]): OverviewSource {
    const status = this.getStatus()
    if (selected.length === 0) return status
    if (this.isFallbackLoading) return { ...status, state: 'loading', error: null, namespaces: selected }
    if (status.namespaces.length === 0) return { ...status, namespaces: selected }
    const watches = this.#namespaceWatches.filter(({ namespace }) => selected.includes(namespace))
    const states = watches.map(({ watch }) => loadStateOf(watch.phase.get(), watch.isSynced))
    const failing = states.find(({ state }) => state !== 'live')
    if (watches.length === 0) return { ...status, state: 'unreadable', namespaces: selected }
    const namespaces = watches.map(({ namespace }) => namespace)
    return {
      ...status,
      namespaces,
      ...(selected.every(name => namespaces.includes(name)) && { error: null }),
      ...failing,
    }
  }

  close(): void {
    this.#isClosed = true
    this.#unsubscribe()
    this.#stop()
  }

  #stop(): void {
    this.#fallback?.release()
    this.#primary?.release()
    this.#fallback = null
    this.#primary = null
  }

  get #namespaceWatches(): readonly WatchHandle<Summary>[] {
    return this.#fallback?.watches ?? []
  }

  #acquire(info: ResourceInfo, namespace: string): WatchHandle<Summary> {
    const { api, watches, onChange } = this.#options
    const { storeFactory, labelSelector = '', fieldSelector = '' } = this.#query
    const isFallback = namespace !== (this.#query.namespace ?? '')
    const scope = isFallback ? narrowTo(info, namespace) : { namespace }
    const target = { resource: toResource(info), labelSelector, fieldSelector, ...scope }
    const watch = watches.share(api, target, storeFactory)
    const subscriptions = [
      watch.store.subscribe(onChange),
      watch.phase.subscribe(phase => {
        if (namespace === '') this.#fallback?.update(phase)
        onChange()
      }),
    ]
    const release = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe()
      watch.release()
    }
    return { namespace, watch, release }
  }
}
