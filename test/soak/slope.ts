/** Memory use at time `at`, in milliseconds since the epoch. */
export interface MemorySample {
  readonly at: number
  readonly bytes: number
}

export const mebibyte = 1024 * 1024

/** Least-squares growth in MiB per hour. Skips the first quarter, during which caches fill. */
export function computeSlope(samples: readonly MemorySample[]): number {
  const steadySamples = samples.slice(Math.floor(samples.length / 4))
  const mean = (value: (sample: MemorySample) => number): number =>
    steadySamples.reduce((sum, sample) => sum + value(sample), 0) / steadySamples.length
  const [meanAt, meanBytes] = [mean(({ at }) => at), mean(({ bytes }) => bytes)]
  let covariance = 0
  let variance = 0
  for (const { at, bytes } of steadySamples) {
    covariance += (at - meanAt) * (bytes - meanBytes)
    variance += (at - meanAt) ** 2
  }
  return ((covariance / variance) * 3_600_000) / mebibyte
}

/** Mean MiB for each of `parts` equal intervals, to distinguish steady growth from a single jump. */
export function computeTrend(samples: readonly MemorySample[], parts: number): readonly number[] {
  const size = Math.ceil(samples.length / parts)
  return Array.from({ length: Math.ceil(samples.length / size) }, (_, part) => {
    const bytes = samples.slice(part * size, (part + 1) * size).map(sample => sample.bytes)
    return bytes.reduce((sum, value) => sum + value, 0) / bytes.length / mebibyte
  })
}
