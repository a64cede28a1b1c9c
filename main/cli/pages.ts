import type { ApiResponse } from '#main/cluster/session/index.ts'

/** The API server writes the list metadata before the items. */
const continuePattern = /^[^[]*"continue":"([\w=+/-]+)"/

/** Reads the pages of one list. Requests the next page early, so that the server and the parser work in parallel. */
export class PageReader {
  readonly #fetchPage: (token: string) => Promise<ApiResponse>
  #prefetched: { readonly token: string; readonly response: Promise<ApiResponse> } | null = null

  constructor(fetchPage: (token: string) => Promise<ApiResponse>) {
    this.#fetchPage = fetchPage
  }

  async read(
    token: string,
    shouldPrefetch: boolean,
  ): Promise<{ readonly text: string; readonly warnings: readonly string[] }> {
    if (this.#prefetched?.token !== token) this.close()
    const { body, warnings } = await (this.#prefetched?.response ?? this.#fetchPage(token))
    this.#prefetched = null
    const chunks: Uint8Array[] = []
    for await (const chunk of body) {
      if (shouldPrefetch && chunks.length === 0) this.#prefetch(chunk)
      chunks.push(chunk)
    }
    return { text: Buffer.concat(chunks).toString('utf8'), warnings }
  }

  #prefetch(firstChunk: Uint8Array): void {
    const token = continuePattern.exec(Buffer.from(firstChunk.subarray(0, 4096)).toString('latin1'))?.[1]
    if (token === undefined) return
    const response = this.#fetchPage(token)
    // `read` reports the failure if the page is needed.
    response.catch(() => undefined)
    this.#prefetched = { token, response }
  }

  close(): void {
    this.#prefetched?.response.then(response => response.dispose()).catch(() => undefined)
    this.#prefetched = null
  }
}
