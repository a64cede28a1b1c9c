import { type Clock, Observable, type ReadonlyObservable, type Timer } from '#shared/async/index.ts'
import { type AppErrorBody, assertNever } from '#shared/errors/index.ts'
import type { SessionState, SourcePhase, WatchFallback } from '#shared/ipc/index.ts'
import type { Show } from './decisions.ts'

/** A watch that reconnects within this time is not reported as stale. */
const quietReconnect = 1500
const progressEvery = 50

/** Derives the displayed phase of a watch from its events. */
export class Phases {
  readonly #clock: Clock
  readonly #phase = new Observable<SourcePhase>({ phase: 'waiting' })
  #pending: Timer | null = null
  #toldAt = Number.NEGATIVE_INFINITY
  #received = 0
  #total: number | null = null
  /** When the rows were last known to be up to date. */
  #currentAt: number
  /** True once the first list has completed. */
  isSynced = false

  constructor(clock: Clock) {
    this.#clock = clock
    this.#currentAt = clock.now()
  }

  get observable(): ReadonlyObservable<SourcePhase> {
    return this.#phase
  }

  sessionAway({ phase, reason }: SessionState): void {
    if (phase === 'loginNeeded')
      this.#set({ phase: 'loginNeeded', error: reason ?? noReason('loginNeeded'), ...this.#age() })
    else if (this.isSynced) this.#stale(reason ?? noReason('unreachable'), null)
    else this.#set({ phase: 'waiting' })
  }

  listing(): void {
    this.#received = 0
    this.#total = null
    const shown = this.#phase.get().phase
    // Keep showing any error until data arrives.
    if (shown === 'waiting') this.#set({ phase: 'loading', received: 0, total: null })
    else if (this.isSynced && shown === 'live') this.#relisting(undefined)
  }

  /** @param total null if the server does not report it */
  progress(received: number, total: number | null): void {
    this.#received = received
    this.#total = total ?? this.#total
    const now = this.#clock.elapsed()
    if (now - this.#toldAt < progressEvery && received > 1) return
    this.#toldAt = now
    const shown = this.#phase.get()
    if (shown.phase === 'relisting') this.#relisting(shown.reason)
    else if (this.isSynced) this.#relisting(shown.phase === 'stale' ? shown.reason : undefined)
    else this.#set({ phase: 'loading', received, total: this.#total })
  }

  live(fallback: WatchFallback | undefined, partial?: AppErrorBody): void {
    this.isSynced = true
    this.#currentAt = this.#clock.now()
    const shown = this.#phase.get()
    if (shown.phase !== 'live' || shown.fallback !== fallback || this.#pending !== null)
      this.#set({ phase: 'live', ...(fallback && { fallback }), ...(partial && { partial }) })
  }

  /** Records that the rows are up to date as of now. */
  seen(): void {
    this.#currentAt = this.#clock.now()
  }

  /** @param lostAt when the server last responded, if all of its watches stalled */
  stalled(error: AppErrorBody, lostAt = this.#currentAt): void {
    if (this.#phase.get().phase !== 'live') return
    this.#currentAt = lostAt
    this.#stale(error, null)
  }

  /** @param retryAt when the next step starts, or null if unknown */
  show(show: Show, retryAt: number | null): void {
    switch (show.type) {
      case 'keep':
        return
      case 'staleSoon':
        this.#pending?.cancel()
        this.#pending = this.#clock.after(quietReconnect, () => this.#stale(show.error, null))
        return
      case 'stale':
        this.#stale(show.error, retryAt)
        return
      case 'relisting':
        if (this.isSynced) this.#relisting(show.reason)
        return
      case 'denied':
        this.#set({ phase: 'denied', error: show.error, readableNamespaces: [], ...this.#age() })
        return
      case 'kindGone':
        this.isSynced = false
        this.#set({ phase: 'kindGone', error: show.error })
        return
      case 'loginNeeded':
      case 'failed':
        this.#set({ phase: show.type, error: show.error, ...this.#age() })
        return
      default:
        assertNever(show)
    }
  }

  /** Adds to the namespaces that can be read although the cluster-wide list is forbidden. */
  addReadable(namespaces: readonly string[]): void {
    const shown = this.#phase.get()
    if (shown.phase === 'denied' && namespaces.length > 0)
      this.#set({ ...shown, readableNamespaces: [...new Set([...shown.readableNamespaces, ...namespaces])] })
  }

  close(): void {
    this.#pending?.cancel()
    this.#pending = null
  }

  /** Before the first list completes there are no stale rows, so report a failure. */
  #stale(reason: AppErrorBody, retryAt: number | null): void {
    if (this.isSynced) this.#set({ phase: 'stale', since: this.#currentAt, reason, retryAt })
    else this.#set({ phase: 'failed', error: reason })
  }

  /** When the rows were last up to date, if there are any. */
  #age(): { readonly since?: number } {
    return this.isSynced ? { since: this.#currentAt } : {}
  }

  #relisting(reason: AppErrorBody | undefined): void {
    this.#set({
      phase: 'relisting',
      since: this.#currentAt,
      received: this.#received,
      total: this.#total,
      ...(reason === undefined ? {} : { reason }),
    })
  }

  #set(phase: SourcePhase): void {
    this.close()
    this.#phase.set(phase)
  }
}

function noReason(kind: 'loginNeeded' | 'unreachable'): AppErrorBody {
  return {
    kind,
    message: kind === 'loginNeeded' ? 'Sign in again to continue.' : 'The connection is not ready.',
  }
}
