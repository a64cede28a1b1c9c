/**
 * Fake metrics sources for the test cluster. Two CRDs emulate `metrics.k8s.io`, so that `kubectl top` reads
 * the same values, and an HTTP server behind a Service emulates Prometheus range queries.
 */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Cluster } from '../cluster/harness/index.ts'

/** The usage of a node or container, as Kubernetes quantities. */
export interface Usage {
  readonly cpu: string
  readonly memory: string
}

export interface PodUsage {
  readonly namespace: string
  readonly name: string
  readonly containers: Readonly<Record<string, Usage>>
}

const approvalAnnotation = {
  'api-approved.kubernetes.io': 'unapproved, emulates a metrics server in tests',
}

function buildCrd(plural: string, kind: string, scope: 'Cluster' | 'Namespaced'): object {
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.metrics.k8s.io`, annotations: approvalAnnotation },
    spec: {
      group: 'metrics.k8s.io',
      names: { plural, kind, singular: kind.toLowerCase(), listKind: `${kind}List` },
      scope,
      versions: [
        {
          name: 'v1beta1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        },
      ],
    },
  }
}

/** Installs the `metrics.k8s.io/v1beta1` CRDs, without any data. */
export async function serveMetrics(cluster: Cluster): Promise<void> {
  await applyAll(cluster, [
    buildCrd('pods', 'PodMetrics', 'Namespaced'),
    buildCrd('nodes', 'NodeMetrics', 'Cluster'),
  ])
  const names = ['pods', 'nodes'].map(plural => `crd/${plural}.metrics.k8s.io`)
  const result = await cluster.kubectl(['wait', '--for=condition=Established', '--timeout=60s', ...names])
  if (result.code !== 0) throw new Error(result.stderr)
}

/** Sets the reported usage of Pods and nodes. */
export async function setMetrics(
  cluster: Cluster,
  pods: readonly PodUsage[],
  nodes: Readonly<Record<string, Usage>>,
): Promise<void> {
  const common = { apiVersion: 'metrics.k8s.io/v1beta1', timestamp: new Date().toISOString(), window: '15s' }
  await applyAll(cluster, [
    ...pods.map(({ namespace, name, containers }) => ({
      ...common,
      kind: 'PodMetrics',
      metadata: { namespace, name },
      containers: Object.entries(containers).map(([container, usage]) => ({ name: container, usage })),
    })),
    ...Object.entries(nodes).map(([name, usage]) => ({
      ...common,
      kind: 'NodeMetrics',
      metadata: { name },
      usage,
    })),
  ])
}

async function applyAll(cluster: Cluster, objects: readonly object[]): Promise<void> {
  await cluster.apply(objects.map(object => JSON.stringify(object)).join('\n---\n'))
}

export interface FakePrometheus {
  /** The requests received, as `METHOD url`. */
  readonly requests: readonly string[]
  stop(): Promise<void>
}

/**
 * Starts a fake Prometheus behind the Service `monitoring/prometheus-operated`. Every range query returns a
 * constant series for each container.
 * @throws if the host has only a loopback address, which the API server will not dial
 */
export async function startPrometheus(
  cluster: Cluster,
  values: Readonly<Record<string, number>>,
): Promise<FakePrometheus> {
  const address = cluster.webhook.serviceAddress
  if (address === '') throw new Error('this machine has no address besides loopback')
  const requests: string[] = []
  const server = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`)
    const url = new URL(request.url ?? '', 'http://x')
    const [start, end, step] = ['start', 'end', 'step'].map(name => Number(url.searchParams.get(name)))
    const times: number[] = []
    for (let time = start ?? 0; time <= (end ?? 0); time += step ?? 1) times.push(time)
    const isMemory = url.searchParams.get('query')?.includes('memory') ?? false
    const result = Object.entries(values).map(([container, value]) => ({
      metric: { container },
      values: times.map(time => [time, String(isMemory ? value * 1e9 : value)]),
    }))
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } }))
  })
  await new Promise<void>(resolve => server.listen(0, address, resolve))
  const { port } = server.address() as AddressInfo
  await createService(cluster, address, port)
  return {
    requests,
    stop: () =>
      new Promise(resolve => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}

/**
 * The API server proxies only to Pod IPs listed in Endpoints, so the Service is backed by an unscheduled Pod
 * that has the host's address.
 */
async function createService(cluster: Cluster, address: string, port: number): Promise<void> {
  const namespace = 'monitoring'
  const service = { name: 'prometheus-operated', namespace }
  const pod = { name: 'prometheus-0', namespace }
  await applyAll(cluster, [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace } },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: pod,
      spec: {
        schedulerName: 'no-such-scheduler',
        containers: [{ name: 'prometheus', image: 'prometheus:3' }],
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: service,
      spec: { ports: [{ name: 'web', port: 9090, targetPort: port }] },
    },
    {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: service,
      subsets: [
        {
          addresses: [{ ip: address, targetRef: { kind: 'Pod', ...pod } }],
          ports: [{ name: 'web', port, protocol: 'TCP' }],
        },
      ],
    },
  ])
  const status = { phase: 'Running', podIP: address, podIPs: [{ ip: address }] }
  const patch = ['--subresource=status', '--type=merge', '-p', JSON.stringify({ status })]
  const patched = await cluster.kubectl(['patch', 'pod', '-n', namespace, pod.name, ...patch])
  if (patched.code !== 0) throw new Error(patched.stderr)
}
