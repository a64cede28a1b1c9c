import { parseJsonFields } from '#shared/logs/fields.ts'

const openBrace = 0x7b
/** After the first `initialSampleSize` JSON lines, only every nth is sampled. */
const sampleInterval = 50
const initialSampleSize = 200
/** Logs with generated keys could otherwise add millions. */
const maxTrackedKeys = 1000
const maxTopKeys = 50
const maxKeyLength = 200
/** Only keys are needed, so values are truncated to one character. */
const parseLimits = { maxFields: 100, maxLength: 1, maxTotal: 100_000 }
const maxLineBytes = 32 * 1024

/** Samples JSON log lines to find their most common keys. */
export class JsonKeySampler {
  readonly #counts = new Map<string, number>()
  #lineCount = 0
  #cachedTopKeys: readonly string[] | null = []

  /** @param prefixLength length of the timestamp at the start of `bytes` */
  sample(bytes: Buffer, prefixLength: number): void {
    if (bytes[prefixLength] !== openBrace || bytes.length > maxLineBytes) return
    this.#lineCount++
    if (this.#lineCount > initialSampleSize && this.#lineCount % sampleInterval !== 0) return
    for (const key of Object.keys(parseJsonFields(bytes.toString('utf8', prefixLength), parseLimits) ?? {})) {
      const count = this.#counts.get(key)
      if (key.length > maxKeyLength || (count === undefined && this.#counts.size >= maxTrackedKeys)) continue
      this.#counts.set(key, (count ?? 0) + 1)
      this.#cachedTopKeys = null
    }
  }

  /** Keys in descending order of frequency. */
  get topKeys(): readonly string[] {
    this.#cachedTopKeys ??= [...this.#counts]
      .sort((a, b) => b[1] - a[1])
      .slice(0, maxTopKeys)
      .map(([key]) => key)
    return this.#cachedTopKeys
  }
}
