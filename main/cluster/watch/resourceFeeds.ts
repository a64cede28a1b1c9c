import type { ApiClient } from '#main/cluster/api/index.ts'
import { covers } from './coverage.ts'
import type { WatchDependencies } from './dependencies.ts'
import { Feed, type FeedOwner, type Subscriber } from './feed.ts'
import { isAfter } from './resourceVersion.ts'

/** Well within the 75 seconds of events that the API server's watch cache keeps. */
const maxRewindMs = 10_000

/**
 * Merges and splits the feeds of one resource in one context.
 *
 * Every store starts with its own list. The API server therefore checks its permissions and selectors, other
 * stores are not disturbed, and no objects are cached for later readers. The store then moves to a feed that
 * covers its query. A feed never requests more than one of its current stores needs.
 */
export class ResourceFeeds implements FeedOwner {
  readonly api: ApiClient
  readonly deps: WatchDependencies
  readonly #feeds = new Set<Feed>()

  constructor(api: ApiClient, deps: WatchDependencies) {
    this.api = api
    this.deps = deps
  }

  get size(): number {
    return this.#feeds.size
  }

  add(subscriber: Subscriber): void {
    const feed = new Feed(this, subscriber.query)
    this.#feeds.add(feed)
    feed.subscribers.add(subscriber)
    feed.publishPhase()
  }

  remove(subscriber: Subscriber): void {
    const feed = this.#feeds.values().find(({ subscribers }) => subscribers.has(subscriber))
    if (feed === undefined) return
    feed.subscribers.delete(subscriber)
    this.split(feed, [])
  }

  /** Also replaces `feed` itself if none of its remaining subscribers needs all that it requests. */
  split(feed: Feed, subscribers: readonly Subscriber[]): void {
    const moving = subscribers.filter(subscriber => feed.subscribers.delete(subscriber))
    const isUnneeded = feed.narrowerSubscribers.length === feed.subscribers.size
    if (isUnneeded) moving.push(...feed.subscribers)
    const successors: Feed[] = []
    for (const [{ query }, group] of groupByWidest(moving)) {
      const successor = new Feed(this, query, feed.getHandover())
      for (const subscriber of group) successor.subscribers.add(subscriber)
      this.#feeds.add(successor)
      successors.push(successor)
    }
    if (isUnneeded) this.#close(feed)
    // Listeners can add and remove subscribers, so they run last.
    for (const successor of successors) successor.publishPhase()
  }

  onProgress(feed: Feed): void {
    if (this.#feeds.size === 1 || !this.#feeds.has(feed) || !feed.canMerge) return
    for (const other of this.#feeds) {
      if (other === feed || !other.canMerge) continue
      const merged = isAfter(other.version, feed.version)
        ? this.#merge(feed, other)
        : this.#merge(other, feed)
      if (merged === null) continue
      merged.publishPhase()
      this.onProgress(merged)
      return
    }
  }

  /** Continues both feeds from the earlier version. If that is not possible yet, a later bookmark allows it. */
  #merge(behind: Feed, ahead: Feed): Feed | null {
    const isLevel = behind.version === ahead.version
    // A later list with a lower version means that the server was restored, so `ahead` has to relist.
    if (!isLevel && ahead.advancedAt < behind.listStartedAt) return null
    if (covers(behind.query, ahead.query)) return this.#moveAll(ahead, behind)
    if (!covers(ahead.query, behind.query)) return null
    if (isLevel) return this.#moveAll(behind, ahead)
    // Only a new watch is restarted. A busy one would otherwise restart for every narrower query.
    if (this.deps.clock.elapsed() - Math.min(ahead.listStartedAt, behind.advancedAt) > maxRewindMs)
      return null
    const rewound = new Feed(this, ahead.query, { ...ahead.getHandover(), version: behind.version })
    this.#feeds.add(rewound)
    this.#moveAll(ahead, rewound)
    return this.#moveAll(behind, rewound)
  }

  #moveAll(from: Feed, to: Feed): Feed {
    for (const subscriber of from.subscribers) {
      if (isAfter(from.version, subscriber.appliedVersion)) subscriber.appliedVersion = from.version
      to.subscribers.add(subscriber)
    }
    this.#close(from)
    return to
  }

  #close(feed: Feed): void {
    this.#feeds.delete(feed)
    feed.subscribers.clear()
    feed.close()
  }
}

/** Groups subscribers under the widest one that covers them. */
function groupByWidest(subscribers: readonly Subscriber[]): ReadonlyMap<Subscriber, readonly Subscriber[]> {
  return Map.groupBy(subscribers, subscriber =>
    subscribers.reduce(
      (widest, other) =>
        widest.canShare && other.canShare && covers(other.query, widest.query) ? other : widest,
      subscriber,
    ),
  )
}
