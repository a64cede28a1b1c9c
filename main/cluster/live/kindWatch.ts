import type { ApiClient } from '#main/cluster/api/index.ts'
import type { SharedWatch, StoreFactory, Watches } from '#main/cluster/watch/index.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import type { OverviewSource, SourcePhase } from '#shared/ipc/index.ts'
import { parseApiVersion, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'
import type { FactStore } from './factStore.ts'
import { NamespaceFallback } from './namespaceFallback.ts'

export interface KindQuery<Fact> {
  readonly group: string
  readonly kind: string
  readonly stores: StoreFactory<FactStore<Fact>>
  /** If unset, watches all readable namespaces. */
  readonly namespace?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

export interface KindWatchOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'share'>
  /** Called after every change. */
  readonly onChange: () => void
}

interface WatchHandle<Fact> {
  readonly namespace: string
  readonly shared: SharedWatch<FactStore<Fact>>
  release(): void
}

/**
 * Watches a kind once it appears in discovery. Falls back to per-namespace watches if the cluster-wide list
 * is forbidden.
 */
export class KindWatch<Fact> {
  readonly #options: KindWatchOptions
  readonly #query: KindQuery<Fact>
  #info: ResourceInfo | null = null
  #main: WatchHandle<Fact> | null = null
  #fallback: NamespaceFallback<WatchHandle<Fact>> | null = null

  constructor(options: KindWatchOptions, query: KindQuery<Fact>) {
    this.#options = options
    this.#query = query
    this.syncDiscovery()
  }

  /** Call after discovery changes. Restarts the watch if the kind was added, removed or changed version. */
  syncDiscovery(): void {
    const { api } = this.#options
    const info = api.findKind(this.#query.group, this.#query.kind)
    if ((info && resourceKey(info)) === (this.#info && resourceKey(this.#info))) return
    this.close()
    this.#info = info
    if (info === null) return
    if (info.namespaced && this.#query.namespace === undefined)
      this.#fallback = new NamespaceFallback(namespace => this.#acquire(info, namespace))
    this.#main = this.#acquire(info, this.#query.namespace ?? '')
    this.#fallback?.update(this.#main.shared.phase.get())
  }

  /** The main store, or one store per readable namespace while falling back. */
  get stores(): readonly FactStore<Fact>[] {
    const handles = this.#fallbacks.length > 0 ? this.#fallbacks : this.#main === null ? [] : [this.#main]
    return handles.map(({ shared }) => shared.store)
  }

  /** True while any per-namespace fallback watch is loading. */
  get isFallbackLoading(): boolean {
    return this.#fallbacks.some(
      ({ shared }) => toStatus(shared.phase.get(), shared.isSynced).state === 'loading',
    )
  }

  get facts(): readonly Fact[] {
    return this.stores.flatMap(store => [...store.facts.values()])
  }

  get total(): number {
    return this.stores.reduce((sum, { size }) => sum + size, 0)
  }

  /** The number of objects with each value. Covers only string facts. */
  get counts(): ReadonlyMap<Fact, number> {
    const [first, ...others] = this.stores
    const sum = new Map(first?.counts)
    for (const store of others)
      for (const [fact, count] of store.counts) sum.set(fact, (sum.get(fact) ?? 0) + count)
    return sum
  }

  source(): OverviewSource {
    const { kind } = this.#query
    const info = this.#info
    const resource = info && { group: info.group, version: info.version, resource: info.resource }
    const base = { kind, resource, received: 0, expected: null, since: 0, error: null, namespaces: [] }
    if (this.#main === null) return { ...base, ...this.#getUnservedStatus() }
    const phase = this.#main.shared.phase.get()
    const isReadable = this.#fallbacks.some(({ shared }) => shared.isSynced)
    if (phase.phase === 'denied' && isReadable) {
      const namespaces = this.#fallbacks.map(({ namespace }) => namespace)
      return { ...base, state: 'live', error: phase.error, namespaces }
    }
    const { snapshotError } = this.#options.api.session.state.get()
    return {
      ...base,
      ...toStatus(phase, this.#main.shared.isSynced),
      ...(snapshotError && { error: snapshotError }),
    }
  }

  close(): void {
    this.#fallback?.release()
    this.#main?.release()
    this.#fallback = null
    this.#main = null
  }

  get #fallbacks(): readonly WatchHandle<Fact>[] {
    return this.#fallback?.watches ?? []
  }

  #getUnservedStatus(): Pick<OverviewSource, 'state'> & Partial<OverviewSource> {
    const { readAt, failures } = this.#options.api.discovery.get()
    const failure = failures.find(entry => parseApiVersion(entry.groupVersion).group === this.#query.group)
    if (failure !== undefined) return { state: 'unreadable', error: failure.error }
    return { state: readAt === 0 ? 'loading' : 'notServed' }
  }

  #acquire({ group, version, resource }: ResourceInfo, namespace: string): WatchHandle<Fact> {
    const { api, watches, onChange } = this.#options
    const { stores, labelSelector = '', fieldSelector = '' } = this.#query
    const target = { resource: { group, version, resource }, namespace, labelSelector, fieldSelector }
    const shared = watches.share(api, target, stores)
    const subscriptions = [
      shared.store.subscribe(onChange),
      shared.phase.subscribe(phase => {
        if (namespace === '') this.#fallback?.update(phase)
        onChange()
      }),
    ]
    const release = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe()
      shared.release()
    }
    return { namespace, shared, release }
  }
}

type SourceStatus = Pick<OverviewSource, 'state'> & Partial<OverviewSource>

function toStatus(phase: SourcePhase, isSynced: boolean): SourceStatus {
  switch (phase.phase) {
    case 'waiting':
      return { state: 'loading' }
    case 'loading':
      return { state: 'loading', received: phase.received, expected: phase.total }
    case 'live':
      return { state: 'live' }
    case 'relisting':
      return phase.reason === undefined
        ? { state: 'live' }
        : { state: 'stale', since: phase.since, error: phase.reason }
    case 'stale':
      if (!isSynced && phase.reason.status !== undefined) return errorStatus(phase.reason, false)
      return { state: 'stale', since: phase.since, error: phase.reason }
    case 'kindGone':
      return isNotInSnapshot(phase.error)
        ? { state: 'unreadable', error: phase.error }
        : { state: 'notServed' }
    case 'loginNeeded':
    case 'denied':
    case 'failed':
      return errorStatus(phase.error, isSynced)
  }
}

function errorStatus(error: AppErrorBody, isSynced: boolean): SourceStatus {
  return isSynced ? { state: 'stale', since: 0, error } : { state: 'unreadable', error }
}
