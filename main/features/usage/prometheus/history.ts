import { type ApiClient, readUpTo } from '#main/cluster/api/index.ts'
import { parseJson } from '#main/cluster/session/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { History, HistoryRange, UsageSeries } from '#shared/ipc/index.ts'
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
export async function readHistory(request: HistoryRequest): Promise<History> {
  const queries = buildQueries(request.ref, request.range)
  if (queries === null)
    throw appError(
      'invalid',
      `Metrics history is unavailable for ${request.ref.resource.resource} because this resource type does not run Pods.`,
    )
  const span = getTimeRange(request.range, request.now)
  const read = async (query: string) =>
    parseMatrix(await queryRange(request, { query, ...span }), queries.groupBy)
  const [cpu, memory] = await Promise.all([read(queries.cpu), read(queries.memory)])
  const times: number[] = []
  for (let time = span.start; time <= span.end; time += span.step) times.push(time)
  return {
    times: times.map(time => time * 1000),
    series: toChartLines(cpu, memory, times),
    omitted: Math.max(cpu.omitted, memory.omitted),
  }
}

/** Converts CPU from cores to millicores. */
function toChartLines(cpu: Matrix, memory: Matrix, times: readonly number[]): readonly UsageSeries[] {
  const names = [...new Set([...cpu.lines.keys(), ...memory.lines.keys()])].sort()
  return names.map(name => ({
    name,
    cpu: times.map(time => {
      const cores = cpu.lines.get(name)?.get(time)
      return cores === undefined ? null : Math.round(cores * 1e6) / 1e3
    }),
    memory: times.map(time => memory.lines.get(name)?.get(time) ?? null),
  }))
}

async function queryRange(
  { api, service, signal }: HistoryRequest,
  query: Readonly<Record<string, string | number>>,
): Promise<unknown> {
  const { namespace, name, port, scheme, prefix } = service
  const target = encodeURIComponent(`${scheme}:${name}:${port}`)
  const proxyPath = ['proxy', ...prefix, 'api', 'v1', 'query_range'].join('/')
  const response = await api.session.request({
    method: 'GET',
    path: `/api/v1/namespaces/${encodeURIComponent(namespace)}/services/${target}/${proxyPath}`,
    proxyTarget: 'prometheus',
    query,
    accept: 'application/json',
    purpose: `query metrics history from ${endpointId(service)}`,
    idleTimeout: timeoutMs,
    whenThrottled: 'fail',
    signal,
  })
  const body = await readUpTo(response.body, maxResponseBytes)
  if (body.length <= maxResponseBytes) return parseJson(body.toString('utf8'))
  const message = `The response from ${endpointId(service)} exceeds the ${maxResponseBytes / 1e6} MB limit.`
  throw appError('serverFault', message)
}
