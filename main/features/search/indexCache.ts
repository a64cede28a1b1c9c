import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { ContextIndex, type SearchScope } from './contextIndex.ts'

export const idleTimeoutMs: number = 5 * 60_000

export interface IndexLease {
  readonly index: ContextIndex
  release(): void
}

interface CachedIndex {
  readonly index: ContextIndex
  readonly listeners: Set<() => void>
  idleTimer: Timer | null
  evict(): void
}

/** Keeps the index of each context and scope between searches, until it is idle or the context closes. */
export class IndexCache {
  readonly #clock: Clock
  readonly #indexes = new Map<string, CachedIndex>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Starts a refresh of the index. Releasing the last lease cancels the refresh. */
  acquire(api: ApiClient, scope: SearchScope, onChange: () => void): IndexLease {
    const key = JSON.stringify([api.context, scope.namespaces, scope.kind])
    const cached = this.#indexes.get(key) ?? this.#create(key, api, scope)
    cached.idleTimer?.cancel()
    cached.listeners.add(onChange)
    cached.index.refresh()
    const release = (): void => {
      cached.listeners.delete(onChange)
      if (cached.listeners.size > 0 || this.#indexes.get(key) !== cached) return
      cached.index.stop()
      cached.idleTimer = this.#clock.after(idleTimeoutMs, cached.evict)
    }
    return { index: cached.index, release }
  }

  #create(key: string, api: ApiClient, scope: SearchScope): CachedIndex {
    const listeners = new Set<() => void>()
    const index = new ContextIndex(api, scope, () => {
      for (const listener of listeners) listener()
    })
    const evict = (): void => {
      unsubscribe()
      cached.idleTimer?.cancel()
      index.stop()
      this.#indexes.delete(key)
    }
    const unsubscribe = api.session.state.subscribe(({ phase }) => phase === 'closed' && evict())
    const cached: CachedIndex = { index, listeners, idleTimer: null, evict }
    this.#indexes.set(key, cached)
    return cached
  }
}
