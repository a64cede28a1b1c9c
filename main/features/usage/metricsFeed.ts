import { type ApiClient, getRequestBudget, resourcePath } from '#main/cluster/api/index.ts'
import { maxFallbackNamespaces, missingKindState } from '#main/cluster/live/index.ts'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import type { Clock, Timer, Unsubscribe } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { MetricsState } from '#shared/ipc/index.ts'
import { MetricsStore } from './metricsStore.ts'
import { Timeline } from './series.ts'

/** Metrics servers scrape about every 15 seconds. */
const pollIntervalMs = 15_000
/** With many Pods, each response is megabytes. */
const largePollIntervalMs = 30_000
const largePodCount = 2000
/** Minimum delay before polling for a newly subscribed scope. */
const minPollIntervalMs = 1000
const timeoutMs = 20_000
const fallbackTtlMs = 300_000
const metricsGroup = 'metrics.k8s.io'
const internalError: AppErrorBody = {
  kind: 'internal',
  message: 'Could not load metrics because of an internal error. See the log in Diagnostics.',
}

/** An empty namespace means all namespaces. */
export interface Scope {
  readonly kind: 'pods' | 'nodes'
  readonly namespace: string
}

interface NamespaceFallback {
  readonly namespaces: readonly string[]
  /** Milliseconds since the epoch. */
  readonly expiresAt: number
  readonly forbiddenError: AppErrorBody
}

interface ScopeEntry {
  readonly scope: Scope
  refCount: number
  state: Exclude<MetricsState['state'], 'absent'>
  error: AppErrorBody | null
  updatedAt: number
  /** Set if the cluster-wide list is forbidden and individual namespaces are read instead. */
  fallback: NamespaceFallback | null
}

/** Metrics are polled only while a subscription is open. */
export interface MetricsSubscription {
  state(): MetricsState
  close(): void
}

/** Polls `metrics.k8s.io` for all subscribers of one context and keeps an hour of history. */
export class MetricsFeed {
  readonly timeline = new Timeline()
  readonly pods = new MetricsStore(this.timeline)
  readonly nodes = new MetricsStore(this.timeline)
  readonly #api: ApiClient
  readonly #clock: Clock
  readonly #slicer = new TimeSlicer()
  readonly #entries = new Map<string, ScopeEntry>()
  readonly #listeners = new Set<() => void>()
  readonly #subscriptions: readonly Unsubscribe[]
  readonly #abortController = new AbortController()
  #timer: Timer | null = null
  #isPolling = false
  #polledAt = Number.NEGATIVE_INFINITY

  constructor(api: ApiClient, clock: Clock) {
    this.#api = api
    this.#clock = clock
    const refresh = (): void => {
      this.#schedulePoll()
      this.#notify()
    }
    this.#subscriptions = [api.session.state.subscribe(refresh), api.discovery.subscribe(refresh)]
  }

  /** @param onChange called after each poll, and when the session state or discovery changes */
  subscribe(scopes: readonly Scope[], onChange: () => void): MetricsSubscription {
    const entries = scopes.map(scope => this.#retain(scope))
    const listener = (): void => onChange()
    this.#listeners.add(listener)
    this.#schedulePoll()
    return {
      state: () => this.#getState(entries),
      close: () => {
        if (!this.#listeners.delete(listener)) return
        for (const entry of entries) entry.refCount--
        this.#schedulePoll()
      },
    }
  }

  close(): void {
    this.#abortController.abort()
    this.#timer?.cancel()
    this.#timer = null
    this.#listeners.clear()
    for (const unsubscribe of this.#subscriptions) unsubscribe()
  }

  get #activeEntries(): readonly ScopeEntry[] {
    return [...this.#entries.values()].filter(
      entry => entry.refCount > 0 && this.#getCoveringEntry(entry) === entry,
    )
  }

  /** A cluster-wide Pod scope covers every namespace, so those need no separate request. */
  #getCoveringEntry(entry: ScopeEntry): ScopeEntry {
    const allPods = this.#entries.get('pods/')
    const isCovered =
      entry.scope.kind === 'pods' &&
      allPods !== undefined &&
      allPods.refCount > 0 &&
      allPods.state !== 'denied' &&
      allPods.fallback === null
    return isCovered ? allPods : entry
  }

  #retain(scope: Scope): ScopeEntry {
    const key = `${scope.kind}/${scope.namespace}`
    const entry = this.#entries.get(key) ?? {
      scope,
      refCount: 0,
      state: 'loading',
      error: null,
      updatedAt: 0,
      fallback: null,
    }
    this.#entries.set(key, entry)
    entry.refCount++
    return entry
  }

  #getState(entries: readonly ScopeEntry[]): MetricsState {
    const defaults = { error: null, sampledAt: 0, namespaces: [] }
    const unavailable = this.#getUnavailableState(entries[0]?.scope.kind ?? 'pods')
    if (unavailable !== null) {
      const sampledAt = Math.max(0, ...entries.map(({ updatedAt }) => updatedAt))
      return { ...defaults, ...unavailable, sampledAt }
    }
    const coveringEntries = entries.map(entry => this.#getCoveringEntry(entry))
    const findByState = (state: ScopeEntry['state']) => coveringEntries.find(entry => entry.state === state)
    const entry =
      findByState('failing') ?? findByState('denied') ?? findByState('loading') ?? coveringEntries[0]
    if (entry === undefined) return { ...defaults, state: 'loading' }
    const namespaces = entry.state === 'live' ? (entry.fallback?.namespaces ?? []) : []
    return { state: entry.state, error: entry.error, sampledAt: entry.updatedAt, namespaces }
  }

  /** Returns null if the metrics API is available. */
  #getUnavailableState(kind: Scope['kind']): Pick<MetricsState, 'state' | 'error'> | null {
    if (this.#findResource(kind) !== null) return null
    const missing = missingKindState(this.#api.discovery.get(), metricsGroup)
    if (missing.state === 'unreadable') return { state: 'failing', error: missing.error }
    return { state: missing.state === 'loading' ? 'loading' : 'absent', error: null }
  }

  #findResource(kind: Scope['kind']) {
    return this.#api.findKind(metricsGroup, kind === 'pods' ? 'PodMetrics' : 'NodeMetrics')
  }

  /** Polls early for a new scope, otherwise at the regular interval. Stops without subscribers. */
  #schedulePoll(): void {
    const wasScheduled = this.#timer !== null
    this.#timer?.cancel()
    this.#timer = null
    const entries = this.#activeEntries
    const isReady = this.#api.session.state.get().phase === 'ready'
    if (entries.length === 0 || !isReady || this.#isPolling || this.#abortController.signal.aborted) return
    if (entries.every(({ scope }) => this.#findResource(scope.kind) === null)) return
    const intervalMs = this.pods.histories.size > largePodCount ? largePollIntervalMs : pollIntervalMs
    const hasNewScope = entries.some(({ updatedAt, state }) => updatedAt === 0 && state === 'loading')
    const dueAt = this.#polledAt + (hasNewScope ? minPollIntervalMs : intervalMs)
    const delayMs = dueAt - this.#clock.elapsed()
    const poll = (): void => void this.#poll(entries)
    const requestCount = entries.reduce((sum, { fallback }) => sum + (fallback?.namespaces.length ?? 1), 0)
    // Skip the shared rate limit for the first poll, so that a newly opened view loads quickly.
    this.#timer =
      hasNewScope || (delayMs <= 0 && !wasScheduled)
        ? this.#clock.after(Math.max(0, delayMs), poll)
        : getRequestBudget(this.#api.session, this.#clock).after(delayMs, requestCount, poll)
  }

  async #poll(entries: readonly ScopeEntry[]): Promise<void> {
    this.#isPolling = true
    this.#timer = null
    this.#polledAt = this.#clock.elapsed()
    const tick = this.timeline.add(this.#clock.now())
    try {
      await Promise.all(entries.map(entry => this.#pollScope(entry, tick)))
    } finally {
      this.#isPolling = false
      if (!this.#abortController.signal.aborted) {
        this.#notify()
        this.#schedulePoll()
      }
    }
  }

  /** If the cluster-wide list is forbidden, tries the allowed namespaces once per poll. */
  async #pollScope(entry: ScopeEntry, tick: number): Promise<void> {
    if ((await this.#tryFetchScope(entry, tick)) || entry.state !== 'denied') return
    const { scope, error } = entry
    entry.fallback = null
    if (error === null || scope.kind !== 'pods' || scope.namespace !== '') return
    const namespaces = await this.#fetchAllowedNamespaces()
    if (namespaces.length === 0 || this.#abortController.signal.aborted) return
    entry.fallback = { namespaces, expiresAt: this.#clock.now() + fallbackTtlMs, forbiddenError: error }
    if (!(await this.#tryFetchScope(entry, tick))) entry.fallback = null
  }

  /** On failure, records the error and returns false. */
  async #tryFetchScope(entry: ScopeEntry, tick: number): Promise<boolean> {
    const { kind, namespace } = entry.scope
    if (entry.fallback !== null && entry.fallback.expiresAt <= this.#clock.now()) entry.fallback = null
    try {
      for (const target of entry.fallback?.namespaces ?? [namespace]) await this.#fetch(kind, target, tick)
      entry.error = entry.fallback?.forbiddenError ?? null
      entry.state = 'live'
      entry.updatedAt = this.#clock.now()
      return true
    } catch (error) {
      if (!this.#abortController.signal.aborted) recordFailure(entry, error)
      return false
    }
  }

  async #fetchAllowedNamespaces(): Promise<readonly string[]> {
    const resource = this.#findResource('pods')
    if (resource === null) return []
    const candidates = this.#api.session.knownNamespaces().slice(0, maxFallbackNamespaces)
    try {
      return await this.#api.allowedNamespaces('list', resource, candidates)
    } catch (error) {
      if (isAppError(error)) return []
      throw error
    }
  }

  async #fetch(kind: Scope['kind'], namespace: string, tick: number): Promise<void> {
    const resource = this.#findResource(kind)
    if (resource === null) return
    const suffix = namespace === '' ? '' : ` in namespace ${namespace}`
    const response = await this.#api.session.request({
      method: 'GET',
      path: resourcePath(resource, { namespace }),
      accept: 'application/json',
      purpose: `list the metrics of ${kind}${suffix}`,
      idleTimeoutMs: timeoutMs,
      whenThrottled: 'fail',
      signal: this.#abortController.signal,
    })
    const body = (await response.json()) as { readonly items?: unknown } | null
    const store = this[kind]
    for (const item of Array.isArray(body?.items) ? body.items : []) {
      store.record(tick, item)
      if (this.#slicer.shouldYield()) await this.#slicer.pause()
    }
    store.prune(namespace)
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener()
  }
}

/** Rethrows unexpected errors after recording them, so that subscribers stop waiting. */
function recordFailure(entry: ScopeEntry, error: unknown): void {
  entry.error = isAppError(error) ? error.body : internalError
  entry.state = entry.error.kind === 'denied' ? 'denied' : 'failing'
  if (!isAppError(error)) throw error
}
