import { type ApiClient, readUpTo } from '#main/cluster/api/index.ts'
import { parseJson } from '#main/cluster/session/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HistoryRange, UsageHistory, UsageSeries } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { type Matrix, parseMatrix } from './matrix.ts'
import { endpointId, type PrometheusEndpoint } from './products.ts'
import { buildQueries, getTimeRange } from './queries.ts'

const timeoutMs = 30_000
/** A response with 60 series of 240 points is about 1 MB. */
const maxResponseBytes = 8_000_000

interface HistoryRequest {
  readonly api: ApiClient
  readonly service: PrometheusEndpoint
  readonly ref: ObjectRef
  readonly range: HistoryRange
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly signal: AbortSignal
}

/**
 * Queries an object's usage history through the API server's Service proxy.
 * @throws AppError
 */
export async function readHistory(request: HistoryRequest): Promise<UsageHistory> {
  const queries = buildQueries(request.ref, request.range)
  if (queries === null)
    throw appError(
      'invalid',
      `Metrics history is unavailable for ${request.ref.resource.resource} because this resource type does not run Pods.`,
    )
  const timeRange = getTimeRange(request.range, request.now)
  const read = async (query: string) =>
    parseMatrix(await queryRange(request, { query, ...timeRange }), queries.groupBy)
  const [cpu, memory] = await Promise.all([read(queries.cpu), read(queries.memory)])
  const timesSeconds: number[] = []
  for (let time = timeRange.start; time <= timeRange.end; time += timeRange.step) timesSeconds.push(time)
  return {
    times: timesSeconds.map(time => time * 1000),
    series: toUsageSeries(cpu, memory, timesSeconds),
  }
}

/** Converts CPU from cores to millicores. */
function toUsageSeries(cpu: Matrix, memory: Matrix, timesSeconds: readonly number[]): readonly UsageSeries[] {
  const names = [...new Set([...cpu.series.keys(), ...memory.series.keys()])].sort()
  return names.map(name => ({
    name,
    cpu: timesSeconds.map(time => {
      const cores = cpu.series.get(name)?.get(time)
      return cores === undefined ? null : Math.round(cores * 1e6) / 1e3
    }),
    memory: timesSeconds.map(time => memory.series.get(name)?.get(time) ?? null),
  }))
}

async function queryRange(
  { api, service, signal }: HistoryRequest,
  params: Readonly<Record<string, string | number>>,
): Promise<unknown> {
  const { namespace, name, port, scheme, prefix } = service
  const target = encodeURIComponent(`${scheme}:${name}:${port}`)
  const proxyPath = ['proxy', ...prefix, 'api', 'v1', 'query_range'].join('/')
  const response = await api.session.request({
    method: 'GET',
    path: `/api/v1/namespaces/${encodeURIComponent(namespace)}/services/${target}/${proxyPath}`,
    proxyTarget: 'prometheus',
    query: params,
    accept: 'application/json',
    purpose: `query metrics history from ${endpointId(service)}`,
    idleTimeoutMs: timeoutMs,
    whenThrottled: 'fail',
    signal,
  })
  const body = await readUpTo(response.body, maxResponseBytes)
  if (body.length <= maxResponseBytes) return parseJson(body.toString('utf8'))
  const message = `The response from ${endpointId(service)} exceeds the ${maxResponseBytes / 1e6} MB limit.`
  throw appError('serverFault', message)
}
