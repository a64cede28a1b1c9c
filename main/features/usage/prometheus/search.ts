import { type ApiClient, listObjectPages } from '#main/cluster/api/index.ts'
import type { Clock, Unsubscribe } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { detectEndpoint, type PrometheusEndpoint, sortEndpoints } from './products.ts'

const serviceResource = { group: '', version: 'v1', resource: 'services' }
const pageSize = 500
const maxPages = 20
/** Searched if listing Services cluster-wide is forbidden. */
const commonNamespaces = [
  'monitoring',
  'prometheus',
  'observability',
  'openshift-monitoring',
  'victoria-metrics',
]
const cacheTtlMs = 300_000
const internalError: AppErrorBody = {
  kind: 'internal',
  message: 'Could not list Services because of an internal error. See the log in Diagnostics.',
}

export type SearchState =
  | { readonly state: 'searching' }
  | { readonly state: 'found'; readonly endpoints: readonly PrometheusEndpoint[] }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }

/** Searches a context's Services for Prometheus, on demand. */
export class PrometheusSearch {
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #listeners = new Set<() => void>()
  readonly #abortController = new AbortController()
  readonly #unsubscribe: Unsubscribe
  state: SearchState = { state: 'searching' }
  #isSearching = false
  #searchedAt = Number.NEGATIVE_INFINITY

  constructor(api: ApiClient, clock: Clock) {
    this.#api = api
    this.#clock = clock
    this.#unsubscribe = api.session.state.subscribe(() => {
      if (this.#listeners.size > 0) this.#searchIfStale()
    })
  }

  subscribe(listener: () => void): Unsubscribe {
    this.#listeners.add(listener)
    this.#searchIfStale()
    return () => this.#listeners.delete(listener)
  }

  close(): void {
    this.#abortController.abort()
    this.#unsubscribe()
    this.#listeners.clear()
  }

  #searchIfStale(): void {
    const isFresh = this.#clock.elapsed() - this.#searchedAt < cacheTtlMs
    if (this.#isSearching || isFresh || this.#api.session.state.get().phase !== 'ready') return
    void this.#search()
  }

  async #search(): Promise<void> {
    this.#isSearching = true
    try {
      this.state = await this.#findEndpoints()
    } catch (error) {
      this.state = { state: 'unreadable', error: internalError }
      throw error
    } finally {
      this.#isSearching = false
      this.#searchedAt = this.#clock.elapsed()
      if (!this.#abortController.signal.aborted) for (const listener of [...this.#listeners]) listener()
    }
  }

  async #findEndpoints(): Promise<SearchState> {
    try {
      return { state: 'found', endpoints: sortEndpoints(await this.#listEndpoints('')) }
    } catch (error) {
      if (!isAppError(error)) throw error
      if (error.body.kind !== 'denied') return { state: 'unreadable', error: error.body }
      const endpoints = await this.#searchCommonNamespaces()
      return endpoints.length === 0
        ? { state: 'unreadable', error: error.body }
        : { state: 'found', endpoints: sortEndpoints(endpoints) }
    }
  }

  async #searchCommonNamespaces(): Promise<readonly PrometheusEndpoint[]> {
    const candidates = new Set([...commonNamespaces, ...this.#api.session.knownNamespaces()])
    const namespaces = [...candidates].slice(0, 20)
    const lists = await Promise.allSettled(namespaces.map(namespace => this.#listEndpoints(namespace)))
    return lists.flatMap(list => (list.status === 'fulfilled' ? list.value : []))
  }

  async #listEndpoints(namespace: string): Promise<readonly PrometheusEndpoint[]> {
    const endpoints: PrometheusEndpoint[] = []
    const options = { namespace, limit: pageSize, signal: this.#abortController.signal }
    let pageCount = 0
    for await (const list of listObjectPages(this.#api, serviceResource, options)) {
      endpoints.push(...list.items.map(detectEndpoint).filter(endpoint => endpoint !== null))
      pageCount++
      if (pageCount === maxPages) break
    }
    return endpoints
  }
}
