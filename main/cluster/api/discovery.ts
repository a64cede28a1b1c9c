import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { type Clock, Observable, type ReadonlyObservable, type Timer } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Discovery, DiscoveryFailure } from '#shared/ipc/index.ts'
import { aggregatedAccept, type Found, isAggregated, readAggregated } from './aggregated.ts'
import { apiServicesPath, withConditions } from './apiServices.ts'
import { budgetOf } from './budget.ts'
import { readGrouped } from './grouped.ts'
import { markPreferred } from './preferred.ts'

/** Polling covers servers on which the user cannot watch CRDs. */
const rereadAfter = 60_000

/** The core API and the API groups are fetched and cached separately. */
const roots = ['/api', '/apis'] as const
type Root = (typeof roots)[number]

interface Half {
  readonly found: Found
  /** Empty if the server sent no ETag, or if the result is incomplete and must be fetched again. */
  readonly etag: string
}

/** Caches API discovery. Refreshes when the session becomes ready, on demand, and periodically. */
export class FollowedDiscovery {
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #value = new Observable<Discovery>({ resources: [], failures: [], readAt: 0 })
  readonly #ended = new AbortController()
  readonly #unsubscribe: () => void
  readonly #halves = new Map<Root, Half>()
  #timer: Timer | null = null
  #running: Promise<void> | null = null
  #again = false
  #wasReady: boolean

  constructor(session: ClusterSession, clock: Clock) {
    this.#session = session
    this.#clock = clock
    this.#wasReady = session.state.get().phase === 'ready'
    this.#unsubscribe = session.state.subscribe(({ phase }) => {
      const isReady = phase === 'ready'
      if (isReady && !this.#wasReady) void this.refresh()
      this.#wasReady = isReady
    })
    if (this.#wasReady) void this.refresh()
  }

  get value(): ReadonlyObservable<Discovery> {
    return this.#value
  }

  /** Calls made during a refresh are coalesced into one more refresh. Never rejects. */
  refresh(): Promise<void> {
    if (this.#running !== null) {
      this.#again = true
      return this.#running
    }
    this.#running = this.#readUntilQuiet().finally(() => {
      this.#running = null
    })
    return this.#running
  }

  close(): void {
    this.#unsubscribe()
    this.#timer?.cancel()
    this.#ended.abort()
  }

  async #readUntilQuiet(): Promise<void> {
    do {
      this.#again = false
      await this.#read()
    } while (this.#again && !this.#ended.signal.aborted)
    this.#timer?.cancel()
    if (!this.#ended.signal.aborted)
      this.#timer = budgetOf(this.#session, this.#clock).after(
        rereadAfter,
        roots.length,
        () => void this.#reread(),
      )
  }

  async #reread(): Promise<void> {
    if (this.#session.state.get().phase === 'ready') await this.refresh()
  }

  async #read(): Promise<void> {
    const failures = (await Promise.all(roots.map(root => this.#readHalf(root)))).flat()
    await nextTurn()
    if (this.#ended.signal.aborted) return
    const halves = roots.flatMap(root => this.#halves.get(root) ?? [])
    const before = this.#value.get()
    const isComplete = failures.length === 0
    const missing = await this.#explained(halves.flatMap(half => half.found.failures))
    if (this.#ended.signal.aborted) return
    const found = {
      resources: markPreferred(halves.flatMap(half => half.found.resources)),
      failures: [...missing, ...failures],
    }
    // Skip unchanged results so that subscribers are not notified needlessly.
    if ((before.readAt > 0 || !isComplete) && isSame(found, before)) return
    this.#value.set({ ...found, readAt: isComplete ? this.#clock.now() : before.readAt })
  }

  /** Adds APIService conditions to the failures, if APIServices can be listed. */
  async #explained(failures: readonly DiscoveryFailure[]): Promise<readonly DiscoveryFailure[]> {
    if (failures.length === 0) return failures
    try {
      return withConditions(failures, (await this.#fetch(apiServicesPath, '')).document)
    } catch (error) {
      if (isAppError(error)) return failures
      throw error
    }
  }

  /**
   * Refreshes one root and returns any failure. On failure the cached result is kept, since it is probably
   * still valid.
   */
  async #readHalf(root: Root): Promise<readonly DiscoveryFailure[]> {
    try {
      const known = this.#halves.get(root)
      const { etag, document } = await this.#fetch(root, known?.etag ?? '')
      if (document === null) return []
      // Yield to I/O before processing thousands of kinds. Twice, because the first immediate runs before any
      // I/O.
      await nextTurn()
      await nextTurn()
      const found = isAggregated(document)
        ? readAggregated(document)
        : await readGrouped(
            root === '/api' ? document : null,
            root === '/apis' ? document : null,
            async path => (await this.#fetch(path, '')).document,
          )
      this.#halves.set(root, { found, etag: found.failures.length === 0 ? etag : '' })
      return []
    } catch (error) {
      if (this.#ended.signal.aborted) return []
      if (!isAppError(error)) throw error
      return [{ groupVersion: root === '/api' ? 'v1' : 'all API groups', error: error.body }]
    }
  }

  /** @returns a null document if the server responds with 304 Not Modified */
  async #fetch(path: string, etag: string): Promise<{ readonly etag: string; readonly document: unknown }> {
    const response = await this.#session.request({
      method: 'GET',
      path,
      accept: path === apiServicesPath ? 'application/json' : aggregatedAccept,
      purpose: path === apiServicesPath ? 'list apiservices' : 'read API discovery',
      signal: this.#ended.signal,
      ...(etag === '' ? {} : { headers: { 'if-none-match': etag } }),
    })
    if (response.status === 304) {
      response.dispose()
      return { etag, document: null }
    }
    return { etag: response.headers.etag ?? '', document: await response.json() }
  }
}

/** Compares kinds one at a time to avoid serializing thousands into one string. */
function isSame(found: Found, before: Found): boolean {
  return (
    found.resources.length === before.resources.length &&
    found.resources.every((kind, index) => {
      const known = before.resources[index]
      return kind === known || JSON.stringify(kind) === JSON.stringify(known)
    }) &&
    JSON.stringify(found.failures) === JSON.stringify(before.failures)
  )
}
