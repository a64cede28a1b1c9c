import { appError } from '#shared/errors/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'

const maxSeries = 60
const maxPoints = 1000

/** Maps each series name to its values, keyed by epoch seconds. */
export interface Matrix {
  readonly series: ReadonlyMap<string, ReadonlyMap<number, number>>
}

/**
 * Parses an untrusted `query_range` response.
 * @throws AppError `serverFault` if it is not a matrix result
 */
export function parseMatrix(response: unknown, groupLabel: string): Matrix {
  if (textAt(response, 'status') !== 'success' || textAt(response, 'data', 'resultType') !== 'matrix')
    throw appError(
      'serverFault',
      `Prometheus did not return a range query result${formatErrorSuffix(response)}.`,
    )
  const results = listAt(response, 'data', 'result')
  const series = new Map<string, Map<number, number>>()
  for (const item of results.slice(0, maxSeries)) {
    const name = groupLabel === '' ? '' : textAt(item, 'metric', groupLabel)
    const points = series.get(name) ?? new Map<number, number>()
    series.set(name, points)
    for (const point of listAt(item, 'values').slice(0, maxPoints)) {
      const [time, text] = Array.isArray(point) ? point : []
      const value = Number(text)
      if (typeof time === 'number' && typeof text === 'string' && Number.isFinite(value))
        points.set(Math.round(time), value)
    }
  }
  return { series }
}

function formatErrorSuffix(response: unknown): string {
  const error = at(response, 'error')
  return typeof error === 'string' && error !== '' ? `: ${error.slice(0, 300)}` : ''
}
