import type { Timer } from '#shared/async/index.ts'
import { type ContextId, type ObjectRef, refKey } from '#shared/kube/index.ts'
import { type FeedOptions, ObjectFeed } from './feed.ts'

/** How long a feed (one object's live state and history) is cached after its last listener unsubscribes. */
const idleTtlMs = 10 * 60_000
/** Limits on the number and total size of idle feeds. */
const maxIdleFeeds = 50
const maxIdleBytes = 48 * 1024 * 1024

interface Entry {
  readonly feed: ObjectFeed
  idleTimer: Timer | null
}

/** Shares one feed per object, and caches idle feeds for a limited time. */
export class FeedStore {
  readonly #options: FeedOptions
  readonly #entries = new Map<string, Entry>()

  constructor(options: FeedOptions) {
    this.#options = options
  }

  /** Subscribes to an object until `close` is called. */
  open(
    context: ContextId,
    ref: ObjectRef,
    listener: () => void,
  ): { readonly feed: ObjectFeed; close(): void } {
    const key = keyOf(context, ref)
    const entry = this.#entries.get(key) ?? {
      feed: new ObjectFeed(context, ref, this.#options),
      idleTimer: null,
    }
    entry.idleTimer?.cancel()
    entry.idleTimer = null
    // Reinsert to mark the entry as most recently used.
    this.#entries.delete(key)
    this.#entries.set(key, entry)
    const unsubscribe = entry.feed.subscribe(listener)
    return {
      feed: entry.feed,
      close: () => {
        unsubscribe()
        if (entry.feed.listenerCount === 0) this.#markIdle(key, entry)
      },
    }
  }

  find(context: ContextId, ref: ObjectRef): ObjectFeed | null {
    return this.#entries.get(keyOf(context, ref))?.feed ?? null
  }

  close(): void {
    for (const entry of this.#entries.values()) entry.idleTimer?.cancel()
    this.#entries.clear()
  }

  #markIdle(key: string, entry: Entry): void {
    // The store has been closed.
    if (this.#entries.get(key) !== entry) return
    entry.idleTimer = this.#options.clock.after(idleTtlMs, () => this.#entries.delete(key))
    const idleEntries = [...this.#entries].filter(([, other]) => other.feed.listenerCount === 0)
    let bytes = idleEntries.reduce((sum, [, other]) => sum + other.feed.bytes, 0)
    let count = idleEntries.length
    for (const [idleKey, other] of idleEntries) {
      if (count <= maxIdleFeeds && bytes <= maxIdleBytes) return
      other.idleTimer?.cancel()
      this.#entries.delete(idleKey)
      bytes -= other.feed.bytes
      count--
    }
  }
}

function keyOf(context: ContextId, ref: ObjectRef): string {
  return `${context}\n${refKey(ref)}`
}
