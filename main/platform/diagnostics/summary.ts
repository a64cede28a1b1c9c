import type { OperationSummary, RequestTiming } from '#shared/ipc/index.ts'

/** Summarizes requests by operation, slowest first. Ignores requests canceled before a response. */
export function summarizeRequests(requests: readonly RequestTiming[]): readonly OperationSummary[] {
  const measured = requests.filter(({ failure, headersMs }) => failure !== 'cancelled' || headersMs !== null)
  const byOperation = Map.groupBy(measured, ({ operation }) => operation)
  return [...byOperation]
    .map(([operation, group]) => summarizeOperation(operation, group))
    .sort((a, b) => b.p95 - a.p95)
}

function summarizeOperation(operation: string, group: readonly RequestTiming[]): OperationSummary {
  const latenciesMs = group
    .flatMap(({ headersMs }) => (headersMs === null ? [] : [headersMs]))
    .sort((a, b) => a - b)
  return {
    operation,
    count: group.length,
    failed: group.filter(({ failure }) => failure !== null && failure !== 'cancelled').length,
    p50: quantile(latenciesMs, 0.5),
    p95: quantile(latenciesMs, 0.95),
    slowest: latenciesMs.at(-1) ?? 0,
    bytes: group.reduce((sum, { bytes }) => sum + bytes, 0),
  }
}

/**
 * Nearest-rank quantile, or 0 for an empty list.
 * @param sorted values in ascending order
 */
export function quantile(sorted: readonly number[], fraction: number): number {
  return sorted[Math.max(0, Math.ceil(sorted.length * fraction) - 1)] ?? 0
}
