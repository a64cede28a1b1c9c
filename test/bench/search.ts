/** Benchmarks search over 50,000 objects in 150 kinds on the real control plane, compared with kubectl. */
import { Agent, request } from 'undici'
import { mapConcurrent } from '#shared/async/index.ts'
import { type Client, connectClient } from '../client/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { report, reportSpread } from './figures.ts'
import { startMeasuredApp } from './product.ts'

const kindCount = 150
const podCount = 25_000
const loadedKinds = ['configmaps', 'secrets', 'services', 'serviceaccounts', 'deployments'] as const
const objectsPerLoadedKind = 2000
const customObjectCount = 15_000
const namespaces = Array.from({ length: 20 }, (_, index) => `team-${index}`)
const queries = ['w', 'we', 'widget', 'widget-42', 'seed', 'po 1', 'app=widget-7', '!app', 'no-such-name']

export async function benchSearch(): Promise<void> {
  const cluster = await startCluster()
  try {
    await populate(cluster)
    const kinds = await listSearchableKinds(cluster)
    // The first run fills the API server's caches for both clients.
    await timeKubectl(cluster, kinds)
    const kubectl = await timeKubectl(cluster, kinds)
    report('search.kinds', kinds.length, 'kinds')
    report('search.kubectl', kubectl.ms, 'ms')
    report('search.kubectl-objects', kubectl.objectCount, 'objects')
    await measure(cluster, kubectl.ms)
  } finally {
    await cluster.stop()
  }
}

async function measure(cluster: Cluster, kubectlMs: number): Promise<void> {
  const app = await startMeasuredApp({ kubeconfig: cluster.kubeconfig })
  const client = await connectClient(app.url)
  try {
    const context = await openContext(client)
    const before = await app.memory()
    await app.monitorEventLoop()
    const start = performance.now()
    // Every object lacks this label, so the total is the size of the index.
    const params = { text: '!no-such-label', limit: 50, context, namespaces: [], kind: null }
    const stream = client.open('search.objects', params)
    await stream.until(({ hits }) => hits.length > 0, 120_000)
    report('search.first-results', performance.now() - start, 'ms')
    const { total, skipped } = await stream.until(({ pending }) => pending === 0, 120_000)
    const completeMs = performance.now() - start
    if (total < 50_000 || skipped.length > 0)
      throw new Error(`found ${total} objects, skipped ${JSON.stringify(skipped)}`)
    report('search.objects', total, 'objects')
    report('search.complete', completeMs, 'ms')
    report('search.complete-to-kubectl', completeMs / kubectlMs, 'ratio', '0.2')
    const durations: number[] = []
    for (const text of Array.from({ length: 5 }, () => queries).flat()) {
      const sentAt = performance.now()
      stream.update(text)
      await stream.until(results => results.text === text)
      durations.push(performance.now() - sentAt)
    }
    reportSpread('search.later-query', durations, '50', 'p95')
    report('search.longest-task', (await app.loopStats()).longestTask, 'ms', '20')
    report('search.index-memory', ((await app.memory()).live - before.live) / 1e6, 'MB')
  } finally {
    client.close()
    await app.stop()
  }
}

async function openContext(client: Client): Promise<string> {
  const list = await client.open('contexts.list', {}).until(({ contexts }) => contexts.length > 0)
  const context = list.contexts.find(({ origin }) => origin === 'kubeconfig')?.id ?? ''
  await client.call('contexts.open', { context })
  await client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0, 60_000)
  return context
}

async function listSearchableKinds(cluster: Cluster): Promise<readonly string[]> {
  const { stdout } = await cluster.kubectl(['api-resources', '--verbs=list', '-o', 'name'])
  return stdout.split('\n').filter(name => name !== '' && !/^(events|componentstatuses)\b/.test(name))
}

async function timeKubectl(
  cluster: Cluster,
  kinds: readonly string[],
): Promise<{ ms: number; objectCount: number }> {
  const start = performance.now()
  const { stdout, stderr, code } = await cluster.kubectl(['get', kinds.join(','), '-A', '--no-headers'])
  const ms = performance.now() - start
  if (code !== 0) throw new Error(`kubectl failed: ${stderr}`)
  return { ms, objectCount: stdout.split('\n').filter(line => line !== '').length }
}

async function populate(cluster: Cluster): Promise<void> {
  const crdCount = kindCount - (await listSearchableKinds(cluster)).length
  await cluster.apply(Array.from({ length: crdCount }, (_, index) => widgetCrd(index)).join('\n---\n'))
  await cluster.seed({ count: podCount, namespaces })
  for (const kind of loadedKinds) await cluster.load({ kind, count: objectsPerLoadedKind, namespace: 'load' })
  const dispatcher = new Agent({ connect: { ca: cluster.caPem } })
  const indexes = Array.from({ length: customObjectCount }, (_, index) => index)
  await mapConcurrent(indexes, 16, async index => {
    const kind = index % crdCount
    const path = `/apis/bench.example.com/v1/namespaces/${namespaces[index % namespaces.length]}/widget${kind}s`
    const response = await request(`${cluster.server}${path}`, {
      dispatcher,
      method: 'POST',
      headers: { authorization: 'Bearer admin-token', 'content-type': 'application/json' },
      body: JSON.stringify({
        apiVersion: 'bench.example.com/v1',
        kind: `Widget${kind}`,
        metadata: { name: `widget-${index}`, labels: { app: `widget-${index % 500}`, tier: 'backend' } },
        spec: {
          replicas: 2,
          image: 'registry.example.com/widget:1.4.2',
          ports: [{ name: 'http', port: 8080 }],
        },
      }),
    })
    const text = await response.body.text()
    if (response.statusCode !== 201) throw new Error(`cannot create an object at ${path}: ${text}`)
  })
  await dispatcher.close()
}

function widgetCrd(index: number): string {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `widget${index}s.bench.example.com` },
    spec: {
      group: 'bench.example.com',
      scope: 'Namespaced',
      names: { kind: `Widget${index}`, plural: `widget${index}s` },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
}
