import { type Clock, Observable, type ReadonlyObservable, type Timer } from '#shared/async/index.ts'
import { type AppErrorBody, assertNever } from '#shared/errors/index.ts'
import type { SessionState, SourcePhase, WatchFallback } from '#shared/ipc/index.ts'
import type { StatusUpdate } from './decisions.ts'

/** A watch that reconnects within this time is not reported as stale. */
const staleGraceMs = 1500
const progressIntervalMs = 50

/** Derives the displayed phase of a watch from its events. */
export class PhaseTracker {
  readonly #clock: Clock
  readonly #phase = new Observable<SourcePhase>({ phase: 'waiting' })
  #staleTimer: Timer | null = null
  #pendingStale: StatusUpdate | null = null
  #lastProgressAt = Number.NEGATIVE_INFINITY
  #receivedCount = 0
  #total: number | null = null
  /** When the rows were last known to be up to date. */
  #upToDateAt: number
  /** True once the first list has completed. */
  isSynced = false

  /** @param previous the tracker of the watch that this one continues */
  constructor(clock: Clock, previous?: PhaseTracker) {
    this.#clock = clock
    this.#upToDateAt = clock.now()
    if (previous === undefined) return
    this.#upToDateAt = previous.#upToDateAt
    this.isSynced = previous.isSynced
    this.#phase.set(previous.#phase.get())
    if (previous.#pendingStale !== null) this.apply(previous.#pendingStale, null)
  }

  get observable(): ReadonlyObservable<SourcePhase> {
    return this.#phase
  }

  setSessionUnavailable({ phase, reason }: SessionState): void {
    if (phase === 'loginNeeded')
      this.#set({ phase, error: reason ?? defaultReason('loginNeeded'), ...this.#getSinceField() })
    else if (this.isSynced) this.#setStale(reason ?? defaultReason('unreachable'), null)
    else this.#set({ phase: 'waiting' })
  }

  startList(): void {
    this.#receivedCount = 0
    this.#total = null
    const current = this.#phase.get().phase
    // Keep showing any error until data arrives.
    if (current === 'waiting') this.#set({ phase: 'loading', received: 0, total: null })
    else if (this.isSynced && current === 'live') this.#setRelisting(undefined)
  }

  /** @param total null if the server does not report it */
  reportProgress(received: number, total: number | null): void {
    this.#receivedCount = received
    this.#total = total ?? this.#total
    const now = this.#clock.elapsed()
    if (now - this.#lastProgressAt < progressIntervalMs && received > 1) return
    this.#lastProgressAt = now
    const current = this.#phase.get()
    if (current.phase === 'relisting') this.#setRelisting(current.reason)
    else if (this.isSynced) this.#setRelisting(current.phase === 'stale' ? current.reason : undefined)
    else this.#set({ phase: 'loading', received, total: this.#total })
  }

  setLive(fallback: WatchFallback | undefined, partialListError?: AppErrorBody): void {
    this.isSynced = true
    this.#upToDateAt = this.#clock.now()
    const current = this.#phase.get()
    if (current.phase !== 'live' || current.fallback !== fallback || this.#staleTimer !== null)
      this.#set({
        phase: 'live',
        ...(fallback && { fallback }),
        ...(partialListError && { partialError: partialListError }),
      })
  }

  markUpToDate(): void {
    this.#upToDateAt = this.#clock.now()
  }

  /** @param lostAt when the server last responded, if all of its watches stalled */
  setStalled(error: AppErrorBody, lostAt = this.#upToDateAt): void {
    if (this.#phase.get().phase !== 'live') return
    this.#upToDateAt = lostAt
    this.#setStale(error, null)
  }

  /** @param retryAt when the next attempt starts, or null if unknown */
  apply(update: StatusUpdate, retryAt: number | null, readableNamespaces: readonly string[] = []): void {
    switch (update.type) {
      case 'keep':
        return
      case 'pendingStale':
        this.#pendingStale = update
        this.#staleTimer?.cancel()
        this.#staleTimer = this.#clock.after(staleGraceMs, () => this.#setStale(update.error, null))
        return
      case 'stale':
        this.#setStale(update.error, retryAt)
        return
      case 'relisting':
        if (this.isSynced) this.#setRelisting(update.reason)
        return
      case 'denied':
        this.#set({ phase: 'denied', error: update.error, readableNamespaces, ...this.#getSinceField() })
        return
      case 'kindNotFound':
        this.isSynced = false
        this.#set({ phase: 'kindNotFound', error: update.error })
        return
      case 'loginNeeded':
      case 'failed':
        this.#set({ phase: update.type, error: update.error, ...this.#getSinceField() })
        return
      default:
        assertNever(update)
    }
  }

  /** Adds to the namespaces that can be read although the cluster-wide list is forbidden. */
  addReadableNamespaces(namespaces: readonly string[]): void {
    const current = this.#phase.get()
    if (current.phase !== 'denied' || namespaces.length === 0) return
    const readableNamespaces = [...new Set([...current.readableNamespaces, ...namespaces])]
    this.#set({ ...current, readableNamespaces })
  }

  close(): void {
    this.#staleTimer?.cancel()
    this.#staleTimer = null
    this.#pendingStale = null
  }

  /** Before the first list completes there are no stale rows, so report a failure. */
  #setStale(reason: AppErrorBody, retryAt: number | null): void {
    if (this.isSynced) this.#set({ phase: 'stale', since: this.#upToDateAt, reason, retryAt })
    else this.#set({ phase: 'failed', error: reason })
  }

  /** When the rows were last up to date, if there are any. */
  #getSinceField(): { readonly since?: number } {
    return this.isSynced ? { since: this.#upToDateAt } : {}
  }

  #setRelisting(reason: AppErrorBody | undefined): void {
    this.#set({
      phase: 'relisting',
      since: this.#upToDateAt,
      received: this.#receivedCount,
      total: this.#total,
      ...(reason === undefined ? {} : { reason }),
    })
  }

  #set(phase: SourcePhase): void {
    this.close()
    this.#phase.set(phase)
  }
}

function defaultReason(kind: 'loginNeeded' | 'unreachable'): AppErrorBody {
  const message = kind === 'loginNeeded' ? 'Sign in again to continue.' : 'The connection is not ready.'
  return { kind, message }
}
