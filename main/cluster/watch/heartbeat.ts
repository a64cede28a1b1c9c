import { getRequestBudget } from '#main/cluster/api/index.ts'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'

/** A watched or polled collection. */
export interface MonitoredStream {
  /** When the watch last received data, in milliseconds on the monotonic clock. */
  readonly lastByteAt: number
  readonly isWatching: boolean
  /** True if no view displays the collection. Foreground watches are checked first. */
  readonly isBackground: boolean
  /** Checks whether the watch has missed an event. Returns `unresponsive` if the request times out. */
  check(timeoutMs: number): Promise<'alive' | 'unresponsive'>
  /** Called when this watch stops responding, or with `lostAt` (epoch ms) when the whole server does. */
  onStall(error: AppErrorBody, lostAt?: number): void
}

/** `maxSilenceMs` plus `responseTimeoutMs` bounds the time to detect an unresponsive server at 12 seconds. */
const maxSilenceMs = 8500
const responseTimeoutMs = 3000
/** Bookmarks arrive once a minute, so a watch that is silent for longer needs a check. */
const overdueMs = 65_000
const tickMs = 3000
/** A timer that fires this late means that the process or the machine slept. */
const sleepThresholdMs = 4000
/** Spreads out the reconnects of contexts that wake together. */
const wakeJitterMs = 800

/**
 * Detects when a context's server, or one of its watches, stops responding. Any response or event shows that
 * the server is up, so a heartbeat is sent only when there is no other traffic.
 */
export class Heartbeat {
  readonly #session: ClusterSession
  readonly #clock: Clock
  readonly #random: () => number
  readonly #streams = new Set<MonitoredStream>()
  readonly #checkedAt = new WeakMap<MonitoredStream, number>()
  #timer: Timer | null = null
  #queuedCheck: Timer | null = null
  #lastCheckAt = 0

  constructor(session: ClusterSession, clock: Clock, random: () => number) {
    this.#session = session
    this.#clock = clock
    this.#random = random
  }

  add(stream: MonitoredStream): void {
    const isRunning = this.#streams.size > 0
    this.#streams.add(stream)
    if (isRunning) return
    this.#lastCheckAt = this.#clock.elapsed()
    this.#schedule()
  }

  remove(stream: MonitoredStream): void {
    this.#streams.delete(stream)
    if (this.#streams.size > 0) return
    this.#timer?.cancel()
    this.#queuedCheck?.cancel()
    this.#queuedCheck = null
  }

  get #lastTrafficAt(): number {
    return Math.max(this.#session.lastResponseAt, ...[...this.#streams].map(({ lastByteAt }) => lastByteAt))
  }

  get #heartbeatDelayMs(): number {
    return Math.max(this.#lastTrafficAt, this.#lastCheckAt) + maxSilenceMs - this.#clock.elapsed()
  }

  #schedule(): void {
    const clock = this.#clock
    const delayMs = Math.max(0, Math.min(tickMs, this.#heartbeatDelayMs))
    const [elapsed, wallTime] = [clock.elapsed(), clock.now()]
    this.#timer = clock.after(delayMs, () => {
      // On some systems the monotonic clock stops during sleep, so compare wall-clock time too.
      const lateMs = Math.max(clock.elapsed() - elapsed, clock.now() - wallTime) - delayMs
      if (lateMs > sleepThresholdMs) this.#resumeAfterSleep()
      else this.#tick()
    })
  }

  #resumeAfterSleep(): void {
    this.#timer = this.#clock.after(this.#random() * wakeJitterMs, () => {
      this.#lastCheckAt = this.#clock.elapsed()
      this.#schedule()
      this.#session.wake()
    })
  }

  #tick(): void {
    const budget = getRequestBudget(this.#session, this.#clock)
    if (this.#heartbeatDelayMs <= 0) {
      budget.spend(1)
      void this.#check()
    }
    if ([...this.#streams].some(stream => this.#isOverdue(stream))) {
      this.#queuedCheck ??= budget.after(0, 1, () => {
        this.#queuedCheck = null
        void this.#check()
      })
    }
    this.#schedule()
  }

  async #check(): Promise<void> {
    const sentAt = this.#clock.elapsed()
    this.#lastCheckAt = sentAt
    if (this.#session.state.get().phase !== 'ready') return
    const stream = this.#nextToCheck()
    if (stream !== undefined) this.#checkedAt.set(stream, sentAt)
    const result = await (stream?.check(responseTimeoutMs) ?? this.#ping())
    if (result === 'alive') return
    const error: AppErrorBody = {
      kind: 'unreachable',
      message: `The API server has not responded for ${responseTimeoutMs / 1000} seconds.`,
      context: this.#session.context,
    }
    if (this.#lastTrafficAt > sentAt) {
      stream?.onStall(error)
      return
    }
    // Idle watches were still current at the server's last response, so use that as `lostAt`.
    const lostAt = Math.round(this.#clock.now() - (this.#clock.elapsed() - this.#lastTrafficAt))
    for (const affected of this.#streams) affected.onStall(error, lostAt)
    this.#session.reportUnresponsive(error, lostAt)
  }

  /** Pings /version when no watch is open. Any HTTP response counts as alive. */
  async #ping(): Promise<'alive' | 'unresponsive'> {
    const timeout = new AbortController()
    const timer = this.#clock.after(responseTimeoutMs, () => timeout.abort())
    try {
      const response = await this.#session.request({
        method: 'GET',
        path: '/version',
        purpose: 'check that the API server responds',
        whenThrottled: 'fail',
        signal: timeout.signal,
      })
      await response.text()
      return 'alive'
    } catch (error) {
      const isUnresponsive =
        timeout.signal.aborted || (isAppError(error) && error.body.kind === 'unreachable')
      return isUnresponsive ? 'unresponsive' : 'alive'
    } finally {
      timer.cancel()
    }
  }

  #nextToCheck(): MonitoredStream | undefined {
    const watching = [...this.#streams]
      .filter(({ isWatching }) => isWatching)
      .sort((a, b) => this.#verifiedAt(a) - this.#verifiedAt(b))
    return watching.find(stream => !stream.isBackground || this.#isOverdue(stream)) ?? watching[0]
  }

  #isOverdue(stream: MonitoredStream): boolean {
    return stream.isWatching && this.#clock.elapsed() - this.#verifiedAt(stream) > overdueMs
  }

  #verifiedAt(stream: MonitoredStream): number {
    return Math.max(stream.lastByteAt, this.#checkedAt.get(stream) ?? Number.NEGATIVE_INFINITY)
  }
}
