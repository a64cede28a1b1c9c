import { readServerMetrics } from '#main/cluster/api/index.ts'
import { parseSample } from '#shared/admission/health/metrics.ts'
import { type Resource, resourceKey } from '#shared/kube/index.ts'
import { type Check, recordFailure } from './check.ts'

/** One series of the API server's request metrics, which name no client. */
export interface RequestSeries {
  /** `watch` counts the watches that are open now. The others count requests since the API server started. */
  readonly type: 'read' | 'write' | 'watch'
  readonly isClusterWide: boolean
  readonly count: number
}

const readVerbs: readonly string[] = ['GET', 'LIST', 'WATCH']
const metricPattern = /^apiserver_(request_total|longrunning_requests)\{/

/**
 * Dry runs do not count, which excludes Gatehouse's finished reads (see `OwnReads`). A failure marks the check
 * as incomplete.
 * @param subject what cannot be checked without the metrics
 */
export async function readRequestMetrics<Api extends Resource>(
  check: Check,
  apis: readonly Api[],
  subject: string,
): Promise<ReadonlyMap<Api, readonly RequestSeries[]>> {
  const byKey = new Map<string, RequestSeries[]>(apis.map(api => [resourceKey(api), []]))
  let hasRequestMetrics = false
  const addLine = (line: string): void => {
    const sample = metricPattern.test(line) ? parseSample(line) : null
    if (sample === null) return
    const isFinished = sample.name === 'apiserver_request_total'
    hasRequestMetrics ||= isFinished
    const {
      group = '',
      version = '',
      resource = '',
      verb = '',
      scope,
      dry_run: dryRun,
    } = Object.fromEntries(sample.labels)
    if (dryRun) return
    const finishedType = readVerbs.includes(verb) ? 'read' : 'write'
    byKey.get(resourceKey({ group, version, resource }))?.push({
      type: isFinished ? finishedType : 'watch',
      isClusterWide: scope === 'cluster',
      count: sample.value,
    })
  }
  try {
    await readServerMetrics(check.api.session, check.signal, addLine)
    if (!hasRequestMetrics)
      check.incomplete.add('The API server’s metrics do not include apiserver_request_total.')
  } catch (error) {
    recordFailure(check, subject, error)
  }
  return new Map(apis.map(api => [api, byKey.get(resourceKey(api)) ?? []]))
}

export function countRequests(series: readonly RequestSeries[], type: RequestSeries['type']): number {
  return series.reduce((sum, item) => sum + (item.type === type ? item.count : 0), 0)
}

/** The open watches of clients other than this session. */
export function countOtherWatches(
  { api }: Check,
  resource: Resource,
  series: readonly RequestSeries[],
): number {
  return Math.max(0, countRequests(series, 'watch') - api.session.ownReads.countWatches(resource))
}
