import type { ConnectionFigures } from '#shared/ipc/index.ts'

/** Small enough to track recent latency and to sort on every read. */
const remembered = 50

/** Tracks in-flight requests and response latency. */
export class RequestFigures {
  #watches = 0
  #requests = 0
  readonly #millis: number[] = []

  /** Counts a request as in flight until the returned function is called. Repeated calls are ignored. */
  begin(isWatch: boolean): () => void {
    let isUnderWay = true
    if (isWatch) this.#watches++
    else this.#requests++
    return () => {
      if (!isUnderWay) return
      isUnderWay = false
      if (isWatch) this.#watches--
      else this.#requests--
    }
  }

  /** @param latencyMs time from sending the request to receiving the response headers */
  answered(millis: number): void {
    this.#millis.push(millis)
    if (this.#millis.length > remembered) this.#millis.shift()
  }

  read(context: string): ConnectionFigures {
    const sorted = [...this.#millis].sort((a, b) => a - b)
    return {
      context,
      watches: this.#watches,
      requestsUnderWay: this.#requests,
      medianMillis: sorted[Math.floor(sorted.length / 2)] ?? null,
    }
  }
}
