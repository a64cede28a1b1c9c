import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { type Clock, Observable, type ReadonlyObservable, type Timer } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { Discovery, DiscoveryFailure } from '#shared/ipc/index.ts'
import { aggregatedAccept, type DiscoveryResult, isAggregated, readAggregated } from './aggregated.ts'
import { apiServicesPath, withApiServiceDetails } from './apiServices.ts'
import { getRequestBudget } from './budget.ts'
import { readLegacyDiscovery } from './legacyDiscovery.ts'
import { markPreferred } from './preferred.ts'

/** Polling covers servers on which the user cannot watch CRDs. */
const refreshIntervalMs = 60_000

/** The core API and the API groups are fetched and cached separately. */
const roots = ['/api', '/apis'] as const
type Root = (typeof roots)[number]

interface CacheEntry {
  readonly result: DiscoveryResult
  /** Empty if the server sent no ETag, or if the result is incomplete and must be fetched again. */
  readonly etag: string
}

/** Caches API discovery. Refreshes when the session becomes ready, on demand, and periodically. */
export class DiscoveryCache {
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #value = new Observable<Discovery>({ resources: [], failures: [], readAt: 0 })
  readonly #abortController = new AbortController()
  readonly #unsubscribe: () => void
  readonly #entries = new Map<Root, CacheEntry>()
  #timer: Timer | null = null
  #activeRefresh: Promise<void> | null = null
  #isRefreshQueued = false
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

  /** Calls made during a refresh are coalesced into one more refresh. API errors do not reject. */
  refresh(): Promise<void> {
    if (this.#activeRefresh !== null) {
      this.#isRefreshQueued = true
      return this.#activeRefresh
    }
    this.#activeRefresh = this.#refreshLoop().finally(() => {
      this.#activeRefresh = null
    })
    return this.#activeRefresh
  }

  close(): void {
    this.#unsubscribe()
    this.#timer?.cancel()
    this.#abortController.abort()
  }

  async #refreshLoop(): Promise<void> {
    do {
      this.#isRefreshQueued = false
      await this.#refreshOnce()
    } while (this.#isRefreshQueued && !this.#abortController.signal.aborted)
    this.#timer?.cancel()
    if (this.#abortController.signal.aborted) return
    this.#timer = getRequestBudget(this.#session, this.#clock).after(refreshIntervalMs, roots.length, () => {
      if (this.#session.state.get().phase === 'ready') void this.refresh()
    })
  }

  async #refreshOnce(): Promise<void> {
    const failures = (await Promise.all(roots.map(root => this.#refreshRoot(root)))).flat()
    await yieldToEventLoop()
    if (this.#abortController.signal.aborted) return
    const entries = roots.flatMap(root => this.#entries.get(root) ?? [])
    const previous = this.#value.get()
    const isComplete = failures.length === 0
    const groupFailures = await this.#explainFailures(entries.flatMap(entry => entry.result.failures))
    if (this.#abortController.signal.aborted) return
    const result = {
      resources: markPreferred(entries.flatMap(entry => entry.result.resources)),
      failures: [...groupFailures, ...failures],
    }
    // Skip unchanged results so that subscribers are not notified needlessly.
    if ((previous.readAt > 0 || !isComplete) && isSameResult(result, previous)) return
    this.#value.set({ ...result, readAt: isComplete ? this.#clock.now() : previous.readAt })
  }

  /** Adds APIService conditions to the failures, if APIServices can be listed. */
  async #explainFailures(failures: readonly DiscoveryFailure[]): Promise<readonly DiscoveryFailure[]> {
    if (failures.length === 0) return failures
    try {
      return withApiServiceDetails(failures, (await this.#fetch(apiServicesPath, '')).document)
    } catch (error) {
      if (isAppError(error)) return failures
      throw error
    }
  }

  /** Returns any failure. The cached result is then kept, since it is probably still valid. */
  async #refreshRoot(root: Root): Promise<readonly DiscoveryFailure[]> {
    try {
      const cached = this.#entries.get(root)
      const { etag, document } = await this.#fetch(root, cached?.etag ?? '')
      if (document === null) return []
      // Yield to I/O before processing thousands of kinds. The first immediate runs before any I/O.
      await yieldToEventLoop()
      await yieldToEventLoop()
      const result = isAggregated(document)
        ? readAggregated(document)
        : await readLegacyDiscovery(
            root === '/api' ? document : null,
            root === '/apis' ? document : null,
            async path => (await this.#fetch(path, '')).document,
          )
      this.#entries.set(root, { result, etag: result.failures.length === 0 ? etag : '' })
      return []
    } catch (error) {
      if (this.#abortController.signal.aborted) return []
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
      signal: this.#abortController.signal,
      ...(etag === '' ? {} : { headers: { 'if-none-match': etag } }),
    })
    if (response.status === 304) {
      response.dispose()
      return { etag, document: null }
    }
    return { etag: response.headers.etag ?? '', document: await response.json() }
  }
}

/** Compares resources one at a time to avoid serializing thousands into one string. */
function isSameResult(result: DiscoveryResult, previous: DiscoveryResult): boolean {
  return (
    result.resources.length === previous.resources.length &&
    result.resources.every((resource, index) => {
      const cached = previous.resources[index]
      return resource === cached || JSON.stringify(resource) === JSON.stringify(cached)
    }) &&
    JSON.stringify(result.failures) === JSON.stringify(previous.failures)
  )
}
