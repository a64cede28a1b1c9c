import { jsonFields } from '#shared/logs/fields.ts'

const openBrace = 0x7b
/** After the first `initialSampleSize` JSON lines, only every nth is sampled. */
const everyOther = 50
const firstLines = 200
/** Logs with generated keys could otherwise add millions. */
const mostKeys = 1000
const mostTold = 50
const longestKey = 200
const bounds = { members: 100, length: 1, total: 100_000 }
/** Longer lines are not sampled. */
const longestLine = 32 * 1024

/** Samples JSON log lines to find their most common keys. */
export class LineKeys {
  readonly #counts = new Map<string, number>()
  #lines = 0
  #told: readonly string[] | null = []

  /** @param prefix length of the timestamp at the start of `bytes` */
  see(bytes: Buffer, prefix: number): void {
    if (bytes[prefix] !== openBrace || bytes.length > longestLine) return
    this.#lines++
    if (this.#lines > firstLines && this.#lines % everyOther !== 0) return
    for (const key of Object.keys(jsonFields(bytes.toString('utf8', prefix), bounds) ?? {})) {
      const count = this.#counts.get(key)
      if (key.length > longestKey || (count === undefined && this.#counts.size >= mostKeys)) continue
      this.#counts.set(key, (count ?? 0) + 1)
      this.#told = null
    }
  }

  /** Keys in descending order of frequency. */
  get top(): readonly string[] {
    this.#told ??= [...this.#counts]
      .sort((a, b) => b[1] - a[1])
      .slice(0, mostTold)
      .map(([key]) => key)
    return this.#told
  }
}
