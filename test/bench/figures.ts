/** A benchmark result. `must` is its limit on an idle machine, or `report` for no limit. */
export interface Figure {
  readonly id: string
  readonly value: number
  readonly unit: string
  readonly must: string
}

const figures: Figure[] = []

/** Prints a result and records it for the JSON report. */
export function report(id: string, value: number, unit: string, must = 'report'): void {
  const rounded = Number(value.toPrecision(4))
  figures.push({ id, value: rounded, unit, must })
  console.log(`figure ${id} ${rounded} ${unit} must ${must}`)
}

export function getFigures(): readonly Figure[] {
  return figures
}

/** Replaces the figures of repeated runs with their medians. */
export function reportMedians(): void {
  for (const [id, runs] of Map.groupBy(figures.splice(0), figure => figure.id)) {
    const values = runs.map(({ value }) => value)
    report(id, percentile(values, 0.5), runs[0]?.unit ?? '', runs[0]?.must)
  }
}

/** Returns the nearest-rank percentile. `fraction` ranges from 0 to 1. */
export function percentile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  return (
    sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(fraction * sorted.length) - 1))] ?? Number.NaN
  )
}

/** Reports p50, p95 and p99 of repeated measurements in milliseconds; `must` limits one of them. */
export function reportSpread(
  id: string,
  values: readonly number[],
  must = 'report',
  limitedPercentile: 'p50' | 'p95' = 'p50',
): void {
  report(`${id}.p50`, percentile(values, 0.5), 'ms', limitedPercentile === 'p50' ? must : 'report')
  report(`${id}.p95`, percentile(values, 0.95), 'ms', limitedPercentile === 'p95' ? must : 'report')
  report(`${id}.p99`, percentile(values, 0.99), 'ms')
}
