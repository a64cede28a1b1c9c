import { KindWatch, type KindWatchOptions } from '#main/cluster/live/index.ts'
import type { OverviewSource } from '#shared/ipc/index.ts'
import { type EventSummary, eventStoreFactory } from './record.ts'

interface EventScope {
  /** Empty for all namespaces. */
  readonly namespace: string
  /** UID of the involved object, or empty for all objects. */
  readonly uid: string
}

/**
 * Watches core `v1` events, and falls back to `events.k8s.io` if they are unavailable, as in some snapshots.
 * A cluster serves the same objects through both APIs.
 */
export class EventWatcher {
  readonly #options: KindWatchOptions
  readonly #scope: EventScope
  readonly #core: KindWatch<EventSummary>
  #fallback: KindWatch<EventSummary> | null = null

  constructor(options: KindWatchOptions, scope: EventScope) {
    this.#options = {
      ...options,
      onChange: () => {
        this.#startFallbackIfNeeded()
        options.onChange()
      },
    }
    this.#scope = scope
    this.#core = this.#watch('', 'involvedObject.uid')
    this.#startFallbackIfNeeded()
  }

  /** The load status of the API that supplies the events. */
  source(): OverviewSource {
    const core = this.#core.getStatus()
    const fallback = this.#fallback?.getStatus()
    return fallback?.state === 'live' && (core.state !== 'live' || this.#core.total === 0) ? fallback : core
  }

  get summaries(): readonly EventSummary[] {
    const core = this.#core.summaries
    if (this.#fallback === null) return core
    const coreIds = new Set(core.map(({ id }) => id))
    return [...core, ...this.#fallback.summaries.filter(({ id }) => !coreIds.has(id))]
  }

  /** The number of core `v1` events dropped because of the size limit. */
  get omittedCount(): number {
    return this.#core.stores.reduce((sum, store) => sum + store.omittedCount, 0)
  }

  close(): void {
    this.#core.close()
    this.#fallback?.close()
  }

  #watch(group: string, uidField: string): KindWatch<EventSummary> {
    const { namespace, uid } = this.#scope
    return new KindWatch(this.#options, {
      group,
      kind: 'Event',
      storeFactory: eventStoreFactory,
      ...(namespace === '' ? {} : { namespace }),
      ...(uid === '' ? {} : { fieldSelector: `${uidField}=${uid}` }),
    })
  }

  // Can be called from the constructor, before `#core` is assigned.
  #startFallbackIfNeeded(): void {
    const core = (this.#core as KindWatch<EventSummary> | undefined)?.getStatus()
    const isUnavailable = core?.state === 'unreadable' || core?.state === 'notServed'
    if (!isUnavailable || this.#fallback !== null) return
    this.#fallback = this.#watch('events.k8s.io', 'regarding.uid')
  }
}
