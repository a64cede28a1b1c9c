import { type Clock, Observable, type Timer } from '#shared/async/index.ts'

/** Whether a proxy buffers watch events. `buffered` is also assumed when a probe times out. */
export type BufferingState = 'unknown' | 'direct' | 'buffered'

export interface ProbeSource {
  /** True when the collection has an object to watch. */
  readonly canProbe: boolean
  /** Watches one object. Resolves to true if its event arrives while the response is still open. */
  probe(signal: AbortSignal): Promise<boolean>
}

const firstDeadlineMs = 1200
/** A connection that has worked gets more time before every watch switches to polling. */
const recheckDeadlineMs = 5000
/** Longer than the deadline, so that a slow server can still be confirmed as direct. */
const probeTimeoutMs = 25_000
const probeRetryMs = 500
const retryStreamingAfterMs = 300_000

/** Detects buffering proxies between Gatehouse and one context's API server. */
export class BufferingDetector {
  readonly state = new Observable<BufferingState>('unknown')
  readonly #clock: Clock
  readonly #sources = new Set<ProbeSource>()
  #probe: AbortController | null = null
  #probeSource: ProbeSource | null = null
  #deadline: Timer | null = null
  #nextProbe: Timer | null = null
  #streamFailedAt = Number.NEGATIVE_INFINITY
  #hasStreamed = false
  #failureCount = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** True once a streaming list has completed. */
  get hasStreamed(): boolean {
    return this.#hasStreamed
  }

  /** False while a streaming list would probably hang. */
  get shouldStream(): boolean {
    if (this.state.get() === 'buffered') return false
    return this.#hasStreamed || this.#clock.elapsed() - this.#streamFailedAt > retryStreamingAfterMs
  }

  add(source: ProbeSource): void {
    this.#sources.add(source)
  }

  remove(source: ProbeSource): void {
    this.#sources.delete(source)
    if (this.#sources.size === 0) this.stop()
    if (source !== this.#probeSource) return
    // A closed source cannot report that its probe object was deleted, and the silence would look like buffering.
    this.stop()
    this.verify()
  }

  recordStreamSuccess(): void {
    this.#hasStreamed = true
    this.#markDirect()
  }

  recordStreamTimeout(): void {
    this.#streamFailedAt = this.#clock.elapsed()
  }

  /** Probes until an event arrives. Switches to `buffered` if none arrives before the deadline. */
  verify(): void {
    if (this.#probe !== null || this.#sources.size === 0) return
    const source = [...this.#sources].find(({ canProbe }) => canProbe)
    const isRecheck = this.state.get() === 'direct'
    if (isRecheck && source === undefined) return
    this.#deadline ??= this.#clock.after(isRecheck ? recheckDeadlineMs : firstDeadlineMs, () => {
      this.#hasStreamed = false
      this.state.set('buffered')
    })
    if (source !== undefined) void this.#runProbe(source)
  }

  async #runProbe(source: ProbeSource): Promise<void> {
    // Rotate the sources, in case one collection cannot be watched.
    this.#sources.delete(source)
    this.#sources.add(source)
    const probe = new AbortController()
    this.#probe = probe
    this.#probeSource = source
    this.#scheduleProbe(probeTimeoutMs)
    const isDirect = await source.probe(probe.signal)
    if (probe.signal.aborted) return
    if (isDirect) this.#markDirect()
    // An error response does not indicate buffering, so keep watching.
    else if (this.state.get() === 'direct') this.stop()
    else this.#scheduleProbe(Math.min(probeRetryMs * 2 ** this.#failureCount++, probeTimeoutMs))
  }

  #scheduleProbe(delayMs: number): void {
    this.#nextProbe?.cancel()
    this.#nextProbe = this.#clock.after(delayMs, () => {
      this.#probe?.abort()
      this.#probe = null
      this.verify()
    })
  }

  #markDirect(): void {
    this.stop()
    this.state.set('direct')
  }

  /** Abandons the running probe, for example because the server itself is unreachable. */
  stop(): void {
    this.#probe?.abort()
    this.#deadline?.cancel()
    this.#nextProbe?.cancel()
    this.#probe = null
    this.#probeSource = null
    this.#deadline = null
    this.#failureCount = 0
  }
}
