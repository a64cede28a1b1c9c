import { describe, expect, test, vi } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { Observable } from '#shared/async/index.ts'
import { readHistory } from './history.ts'
import { parseMatrix } from './matrix.ts'
import { detectEndpoint, endpointId, sortEndpoints } from './products.ts'
import { buildQueries, getTimeRange } from './queries.ts'
import { PrometheusSearch } from './search.ts'

const service = (
  name: string,
  ports: readonly object[],
  labels: Record<string, string> = {},
  overrides: object = {},
) => ({
  metadata: { namespace: 'monitoring', name, labels },
  spec: { ports, ...overrides },
})
const appLabels = (name: string, component?: string) => ({
  'app.kubernetes.io/name': name,
  ...(component === undefined ? {} : { 'app.kubernetes.io/component': component }),
})

describe('detectEndpoint', () => {
  test.each([
    [
      service('prometheus-operated', [{ name: 'web', port: 9090 }]),
      'Prometheus',
      'http:prometheus-operated:9090',
    ],
    [
      service(
        'kube-prometheus-stack-prometheus',
        [
          { name: 'http-web', port: 9090 },
          { name: 'reloader-web', port: 8080 },
        ],
        {
          app: 'kube-prometheus-stack-prometheus',
        },
      ),
      'Prometheus',
      'http:kube-prometheus-stack-prometheus:9090',
    ],
    [
      service('prometheus-k8s', [{ name: 'web', port: 9090 }], appLabels('prometheus', 'prometheus')),
      'Prometheus',
      'http:prometheus-k8s:9090',
    ],
    [
      service('my-prometheus-server', [{ name: 'http', port: 80 }], appLabels('prometheus', 'server')),
      'Prometheus',
      'http:my-prometheus-server:80',
    ],
    [
      service('vmsingle-main', [{ name: 'http', port: 8429 }], appLabels('vmsingle')),
      'VictoriaMetrics',
      'http:vmsingle-main:8429',
    ],
    [service('vmselect-main', [{ name: 'http', port: 8481 }]), 'VictoriaMetrics', 'http:vmselect-main:8481'],
    [
      service('thanos-query', [{ name: 'http', port: 10902 }], appLabels('thanos', 'query')),
      'Thanos',
      'http:thanos-query:10902',
    ],
    [
      service('thanos-querier', [{ name: 'web', port: 9091, appProtocol: 'https' }]),
      'Thanos',
      'https:thanos-querier:9091',
    ],
    [
      service('mimir-nginx', [{ name: 'http-metrics', port: 80 }], appLabels('mimir', 'nginx')),
      'Mimir',
      'http:mimir-nginx:80',
    ],
  ])('detects Service $0.metadata.name', (object, product, id) => {
    const detected = detectEndpoint(object)
    expect(detected?.product).toBe(product)
    expect(detected && endpointId(detected)).toBe(`monitoring/${id}`)
  })

  test.each([
    service('web', [{ name: 'http', port: 80 }]),
    service('prometheus-adapter', [{ name: 'https', port: 443 }], appLabels('prometheus-adapter')),
    service('prometheus-node-exporter', [{ name: 'metrics', port: 9100 }]),
    service('prometheus', [{ name: 'web', port: 9090 }], {}, { type: 'ExternalName' }),
    service('prometheus', [{ name: 'web', port: 9090, protocol: 'UDP' }]),
    {},
    { metadata: null, spec: 'x' },
  ])('ignores an unrelated or unusable Service: %j', object => expect(detectEndpoint(object)).toBeNull())

  test('prefers aggregators to single servers', () => {
    const detected = [
      detectEndpoint(service('prometheus-operated', [{ name: 'web', port: 9090 }])),
      detectEndpoint(service('thanos-query', [{ name: 'http', port: 10902 }], appLabels('thanos', 'query'))),
    ].filter(endpoint => endpoint !== null)
    expect(sortEndpoints(detected).map(({ product }) => product)).toEqual(['Thanos', 'Prometheus'])
  })
})

describe('queries', () => {
  const ref = (resource: string, name: string, group = '') => ({
    resource: { group, version: 'v1', resource },
    namespace: 'shop',
    name,
  })

  test('match Pods by name, workloads by pattern and nodes by any known label', () => {
    expect(buildQueries(ref('pods', 'web-1'), '1h')?.cpu).toContain('pod="web-1"')
    expect(buildQueries(ref('statefulsets', 'db', 'apps'), '1h')?.memory).toContain('pod=~"db-[0-9]+"')
    expect(buildQueries(ref('deployments', 'a.b', 'apps'), '1h')?.memory).toContain('pod=~"a\\\\.b-')
    expect(buildQueries(ref('nodes', 'n1'), '7d')?.cpu.match(/="n1"/g)).toHaveLength(3)
    expect(buildQueries(ref('namespaces', 'shop'), '6h')?.groupBy).toBe('')
    expect(buildQueries(ref('configmaps', 'x'), '1h')).toBeNull()
  })

  test('escape names to prevent injection', () => {
    expect(buildQueries(ref('pods', 'a"} or vector(1) #\\'), '1h')?.cpu).toContain(
      'pod="a\\"} or vector(1) #\\\\"',
    )
  })

  test('use 240 steps for every range', () => {
    for (const range of ['1h', '6h', '24h', '7d'] as const) {
      const { start, end, step } = getTimeRange(range, Date.parse('2026-12-01T10:00:07Z'))
      expect((end - start) / step).toBe(240)
      expect(end % step).toBe(0)
    }
  })
})

describe('responses', () => {
  const matrixResponse = (result: unknown) => ({ status: 'success', data: { resultType: 'matrix', result } })

  test('groups series by label and skips invalid points', () => {
    const { series } = parseMatrix(
      matrixResponse([
        { metric: { container: 'web' }, values: [[10, '0.5'], [25, 'NaN'], [40.2, '1'], 'x', [1]] },
      ]),
      'container',
    )
    expect([...(series.get('web') ?? [])]).toEqual([
      [10, 0.5],
      [40, 1],
    ])
  })

  test.each([
    null,
    'x',
    { status: 'error', error: 'parse error' },
    { status: 'success', data: { resultType: 'vector' } },
  ])('rejects the non-matrix response %o', value =>
    expect(() => parseMatrix(value, '')).toThrow(/did not return a range query result/),
  )

  test('rejects invalid JSON without including the body in the error', async () => {
    const body = (async function* () {
      yield Buffer.from('upstream unavailable')
    })()
    const api = { session: { request: async () => ({ body }) } } as unknown as ApiClient
    const endpoint = detectEndpoint(service('prometheus-operated', [{ name: 'web', port: 9090 }]))
    if (endpoint === null) throw new Error('expected the Service to be detected')
    const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'shop', name: 'web' }
    const { signal } = new AbortController()
    await expect(
      readHistory({ api, service: endpoint, ref, range: '1h', now: 0, signal }),
    ).rejects.toMatchObject({
      body: { kind: 'serverFault', message: expect.not.stringContaining('upstream') },
    })
  })
})

test('reports an internal error while searching for a Prometheus Service', async () => {
  const onRejection = vi.fn<(error: unknown) => void>()
  const originalListeners = process.listeners('unhandledRejection')
  process.removeAllListeners('unhandledRejection')
  process.on('unhandledRejection', onRejection)
  const api = {
    session: { state: new Observable({ phase: 'ready' }) },
    list: async () => {
      throw new TypeError('unexpected error')
    },
  } as unknown as ApiClient
  const search = new PrometheusSearch(api, {
    now: () => 0,
    elapsed: () => 0,
    after: () => ({ cancel: () => undefined }),
  })
  try {
    search.subscribe(() => undefined)
    await expect.poll(() => onRejection).toHaveBeenCalledTimes(1)
    expect(search.state).toMatchObject({ state: 'unreadable', error: { kind: 'internal' } })
  } finally {
    search.close()
    process.off('unhandledRejection', onRejection)
    for (const listener of originalListeners) process.on('unhandledRejection', listener)
  }
})
