import type { ConnectionStats } from '#shared/ipc/index.ts'

/** Small enough to track recent latency and to sort on every read. */
const maxSamples = 50

/** Tracks in-flight requests and response latency. */
export class RequestStats {
  #watchCount = 0
  #requestCount = 0
  readonly #latencies: number[] = []

  /** Counts a request as in flight until the returned function is called. Repeated calls are ignored. */
  begin(isWatch: boolean): () => void {
    let isInFlight = true
    if (isWatch) this.#watchCount++
    else this.#requestCount++
    return () => {
      if (!isInFlight) return
      isInFlight = false
      if (isWatch) this.#watchCount--
      else this.#requestCount--
    }
  }

  /** @param latencyMs time from sending the request to receiving the response headers */
  recordLatency(latencyMs: number): void {
    this.#latencies.push(latencyMs)
    if (this.#latencies.length > maxSamples) this.#latencies.shift()
  }

  read(context: string): ConnectionStats {
    const sorted = [...this.#latencies].sort((a, b) => a - b)
    return {
      context,
      watches: this.#watchCount,
      requestsInFlight: this.#requestCount,
      medianMs: sorted[Math.floor(sorted.length / 2)] ?? null,
    }
  }
}
