import type { ApiClient } from '#main/cluster/api/index.ts'
import { TimeSlicer } from '#main/platform/workers/timeSlicer.ts'
import { getOrCreate, Observable } from '#shared/async/index.ts'
import type { SourcePhase, WatchFallback } from '#shared/ipc/index.ts'
import { resourceKey } from '#shared/kube/index.ts'
import { BufferingDetector } from './bufferingDetector.ts'
import { createQuery, isShareable } from './coverage.ts'
import type { WatchDependencies } from './dependencies.ts'
import type { Subscriber } from './feed.ts'
import { Heartbeat } from './heartbeat.ts'
import { metadataStoreFactory, ObjectWatchHandle, objectStoreFactory } from './objectStore.ts'
import { ResourceFeeds } from './resourceFeeds.ts'
import { getSelectedName, targetKey } from './target.ts'
import type { SharedWatch, StoreFactory, Watches, WatchStore, WatchTarget } from './types.ts'

interface Entry extends Subscriber {
  refCount: number
}

interface ClientWatches {
  readonly deps: WatchDependencies
  readonly feedsByResource: Map<string, ResourceFeeds>
}

export function createWatches(options: Pick<WatchDependencies, 'clock' | 'random' | 'log'>): Watches {
  return new WatchRegistry({ ...options, timeSlicer: new TimeSlicer() })
}

type SharedDependencies = Omit<WatchDependencies, 'heartbeat' | 'buffering'>

class WatchRegistry implements Watches {
  readonly #sharedDeps: SharedDependencies
  readonly #clients = new WeakMap<ApiClient, ClientWatches>()
  /** Keyed by client, because a reopened context has a new client. */
  readonly #byClient = new Map<ApiClient, Map<StoreFactory<WatchStore>, Map<string, Entry>>>()

  constructor(deps: SharedDependencies) {
    this.#sharedDeps = deps
  }

  objects(api: ApiClient, target: WatchTarget, format: 'objects' | 'metadata'): ObjectWatchHandle {
    const factory = format === 'objects' ? objectStoreFactory : metadataStoreFactory
    return new ObjectWatchHandle(this.share(api, target, factory), this.#sharedDeps.clock)
  }

  get openCount(): number {
    let count = 0
    for (const factories of this.#byClient.values())
      for (const entries of factories.values()) count += entries.size
    return count
  }

  get connectionCount(): number {
    let count = 0
    for (const api of this.#byClient.keys())
      for (const feeds of this.#getClient(api).feedsByResource.values()) count += feeds.size
    return count
  }

  share<S extends WatchStore>(api: ApiClient, target: WatchTarget, factory: StoreFactory<S>): SharedWatch<S> {
    const entries = this.#getOrCreateEntries(api, factory)
    const key = targetKey(target)
    const { deps, feedsByResource } = this.#getClient(api)
    const feeds = getOrCreate(
      feedsByResource,
      resourceKey(target.resource),
      () => new ResourceFeeds(api, deps),
    )
    const entry = getOrCreate(entries, key, () => ({
      query: createQuery(target, factory),
      store: factory.create(api, target),
      phase: new Observable<SourcePhase>({ phase: 'waiting' }),
      isSynced: false,
      canShare: isShareable(factory),
      appliedVersion: '',
      refCount: 0,
    }))
    if (entry.refCount === 0) feeds.add(entry)
    entry.refCount++
    return createHandle(entry as Entry & { readonly store: S }, () => {
      entries.delete(key)
      this.#removeIfEmpty(api, factory)
      feeds.remove(entry)
    })
  }

  fallbackOf(context: string): WatchFallback | undefined {
    const phases = [...this.#byClient]
      .flatMap(([api, factories]) => (api.context === context ? [...factories] : []))
      .flatMap(([factory, entries]) => (factory.isBackground ? [] : [...entries.values()]))
      // Polling one object with get does not update the connection state.
      .filter(({ query }) => getSelectedName(query.target, false) === null)
      .map(({ phase }) => phase.get())
    return (['polling', 'listWatch'] as const).find(fallback =>
      phases.some(phase => phase.phase === 'live' && phase.fallback === fallback),
    )
  }

  #getClient(api: ApiClient): ClientWatches {
    const { clock, random } = this.#sharedDeps
    return getOrCreate(this.#clients, api, () => ({
      deps: {
        ...this.#sharedDeps,
        heartbeat: new Heartbeat(api.session, clock, random),
        buffering: new BufferingDetector(clock),
      },
      feedsByResource: new Map<string, ResourceFeeds>(),
    }))
  }

  #getOrCreateEntries(api: ApiClient, factory: StoreFactory<WatchStore>): Map<string, Entry> {
    const factories = getOrCreate(
      this.#byClient,
      api,
      () => new Map<StoreFactory<WatchStore>, Map<string, Entry>>(),
    )
    return getOrCreate(factories, factory, () => new Map<string, Entry>())
  }

  #removeIfEmpty(api: ApiClient, factory: StoreFactory<WatchStore>): void {
    const factories = this.#byClient.get(api)
    if (factories?.get(factory)?.size === 0) factories.delete(factory)
    if (factories?.size === 0) this.#byClient.delete(api)
  }
}

function createHandle<S extends WatchStore>(
  entry: Entry & { readonly store: S },
  onClose: () => void,
): SharedWatch<S> {
  let isReleased = false
  return {
    store: entry.store,
    phase: entry.phase,
    get isSynced() {
      return entry.isSynced
    },
    release: () => {
      if (isReleased) return
      isReleased = true
      entry.refCount--
      if (entry.refCount === 0) onClose()
    },
  }
}
