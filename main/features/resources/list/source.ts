import type { ApiClient } from '#main/cluster/api/index.ts'
import { NamespaceFallback, type ViewDependencies } from '#main/cluster/live/index.ts'
import type { SharedWatch, StoreFactory, WatchTarget } from '#main/cluster/watch/index.ts'
import type { Timer, Unsubscribe } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { SourcePhase, SourceStatus } from '#shared/ipc/index.ts'
import { type ContextId, type Resource, resourceKey } from '#shared/kube/index.ts'
import type { RowListener, RowStore } from './rowStore.ts'

/** Dependencies shared by all views. */
export interface TableDependencies extends ViewDependencies {
  readonly storeFactory: StoreFactory<RowStore>
}

export interface SourceListener extends RowListener {
  onStoreOpen(store: RowStore): void
  onStoreClose(store: RowStore): void
  onStatusChange(): void
}

interface WatchHandle {
  readonly watch: SharedWatch<RowStore>
  readonly namespace: string
  release(): void
}

/** There is no event for a context opening, so poll for it. */
const openRetryMs = 500

/**
 * Supplies a view's rows for one context and namespace. Waits for the context to open and reconnects if it
 * reopens. Falls back to individual namespaces if a cluster-wide list is forbidden, and to another API
 * version if the requested one is not served.
 */
export class ViewSource {
  readonly #deps: TableDependencies
  readonly #context: ContextId
  readonly #target: WatchTarget
  readonly #listener: SourceListener
  #subscriptions: readonly Unsubscribe[] = []
  /** The target, with a version that the server supports. */
  #servedTarget: WatchTarget
  #handle: WatchHandle | null = null
  #fallback: NamespaceFallback<WatchHandle> | null = null
  #timer: Timer | null = null

  constructor(deps: TableDependencies, context: ContextId, target: WatchTarget, listener: SourceListener) {
    this.#deps = deps
    this.#context = context
    this.#target = target
    this.#servedTarget = target
    this.#listener = listener
  }

  /** May call the listener synchronously. */
  open(): void {
    try {
      const api = this.#deps.contexts.get(this.#context)
      // A closed client is never reused, so wait for its replacement.
      if (api.session.state.get().phase !== 'closed') {
        this.#connect(api)
        return
      }
    } catch (error) {
      if (!isAppError(error)) throw error
    }
    this.#timer = this.#deps.clock.after(openRetryMs, () => this.open())
  }

  get statuses(): readonly SourceStatus[] {
    if (this.#handle === null) return [this.#toStatus(this.#target.namespace, { phase: 'waiting' })]
    return this.#handles.map(({ watch, namespace }) => this.#toStatus(namespace, watch.phase.get()))
  }

  close(): void {
    this.#timer?.cancel()
    this.#disconnect()
  }

  get #handles(): readonly WatchHandle[] {
    return this.#handle === null ? [] : [this.#handle, ...(this.#fallback?.watches ?? [])]
  }

  #toStatus(namespace: string, status: SourcePhase): SourceStatus {
    const { resource } = this.#servedTarget
    const isRequestedVersion = resource.version === this.#target.resource.version
    return { context: this.#context, namespace, status, ...(isRequestedVersion ? {} : { resource }) }
  }

  #connect(api: ApiClient): void {
    this.#subscriptions = [
      api.session.state.subscribe(({ phase }) => phase === 'closed' && this.#reconnect()),
      // Discovery can arrive late or change after a server upgrade.
      api.discovery.subscribe(() => {
        const served = resolveServedVersion(api, this.#target.resource)
        if (resourceKey(served) !== resourceKey(this.#servedTarget.resource)) this.#reconnect()
      }),
    ]
    this.#servedTarget = { ...this.#target, resource: resolveServedVersion(api, this.#target.resource) }
    this.#fallback = new NamespaceFallback(
      namespace => this.#acquireWatch(api, { ...this.#servedTarget, namespace }),
      Number.POSITIVE_INFINITY,
    )
    this.#handle = this.#acquireWatch(api, this.#servedTarget)
    this.#fallback.update(this.#handle.watch.phase.get())
  }

  #reconnect(): void {
    this.#disconnect()
    this.#listener.onStatusChange()
    this.open()
  }

  #disconnect(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
    this.#subscriptions = []
    for (const handle of this.#handles) handle.release()
    this.#handle = null
    this.#fallback = null
  }

  #acquireWatch(api: ApiClient, target: WatchTarget): WatchHandle {
    const { watches, storeFactory } = this.#deps
    const watch = watches.share(api, target, storeFactory)
    const { store } = watch
    const isPrimaryWatch = target === this.#servedTarget
    const subscriptions = [
      store.subscribe(this.#listener),
      watch.phase.subscribe(phase => {
        if (isPrimaryWatch) this.#fallback?.update(phase)
        this.#listener.onStatusChange()
      }),
    ]
    this.#listener.onStoreOpen(store)
    const release = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#listener.onStoreClose(store)
      watch.release()
    }
    return { watch, namespace: target.namespace, release }
  }
}

/** Falls back to the preferred version if the requested one is not served, as on an older server. */
function resolveServedVersion(api: ApiClient, requested: Resource): Resource {
  if (api.find(requested) !== null) return requested
  const versions = api.discovery
    .get()
    .resources.filter(({ group, resource }) => group === requested.group && resource === requested.resource)
  const fallback = versions.find(({ preferred }) => preferred) ?? versions[0]
  return fallback === undefined ? requested : { ...requested, version: fallback.version }
}
