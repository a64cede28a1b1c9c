import type { OperationSummary, RequestTiming } from '#shared/ipc/index.ts'

/** Summarizes requests by operation, slowest first. Ignores requests canceled before a response. */
export function summarize(requests: readonly RequestTiming[]): readonly OperationSummary[] {
  const measured = requests.filter(
    ({ failure, headMillis }) => failure !== 'cancelled' || headMillis !== null,
  )
  const alike = Map.groupBy(measured, ({ operation }) => operation)
  return [...alike].map(([operation, group]) => summaryOf(operation, group)).sort((a, b) => b.p95 - a.p95)
}

function summaryOf(operation: string, group: readonly RequestTiming[]): OperationSummary {
  const millis = group
    .flatMap(({ headMillis }) => (headMillis === null ? [] : [headMillis]))
    .sort((a, b) => a - b)
  return {
    operation,
    count: group.length,
    failed: group.filter(({ failure }) => failure !== null && failure !== 'cancelled').length,
    p50: quantile(millis, 0.5),
    p95: quantile(millis, 0.95),
    slowest: millis.at(-1) ?? 0,
    bytes: group.reduce((sum, { bytes }) => sum + bytes, 0),
  }
}

/**
 * Nearest-rank quantile, or 0 for an empty list.
 * @param sorted values in ascending order
 */
export function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? 0
}
