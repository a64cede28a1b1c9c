/** Benchmarks the connection matrix for 10,000 Pods, 1,000 workloads and 500 policies, and a tenth of each. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connectClient } from '../client/index.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'
import { startMeasuredApp } from './product.ts'

/** Every workload is isolated in both directions, with named ports and address blocks. */
function generateObjects(workloadCount: number): readonly object[] {
  const namespaceOf = (index: number): string => `team-${index % (workloadCount / 20)}`
  const tier = (index: number) => ({ matchLabels: { tier: `tier-${index}` } })
  const pods = Array.from({ length: workloadCount * 10 }, (_, index) => {
    const owner = index % workloadCount
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name: `app-${owner}-${index}`,
        namespace: namespaceOf(owner),
        labels: { app: `app-${owner}`, tier: `tier-${owner % 7}` },
        ownerReferences: [
          {
            apiVersion: 'apps/v1',
            kind: 'StatefulSet',
            name: `app-${owner}`,
            uid: `${owner}`,
            controller: true,
          },
        ],
      },
      spec: {
        containers: [
          { name: 'main', image: 'app:1', ports: [{ name: 'http', containerPort: 8000 + (owner % 5) }] },
        ],
      },
      status: { phase: 'Running', podIP: `10.0.${index >> 8}.${index & 255}` },
    }
  })
  const policies = Array.from({ length: workloadCount / 2 }, (_, index) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: `policy-${index}`, namespace: namespaceOf(index) },
    spec: {
      podSelector: index < workloadCount / 20 ? {} : tier(index % 7),
      ingress: [
        {
          from: [{ namespaceSelector: {}, podSelector: tier(index % 5) }],
          ports: [{ port: 8000 + (index % 5) }],
        },
      ],
      egress: [
        {
          to: [{ podSelector: {} }, { ipBlock: { cidr: `198.18.${index % 40}.0/24` } }],
          ports: [{ port: 'http' }, { port: 443 }],
        },
      ],
    },
  }))
  return [...pods, ...policies]
}

async function measure(workloadCount: number): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-bench-network-'))
  const file = join(folder, 'cluster.json')
  await writeFile(
    file,
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: generateObjects(workloadCount) }),
  )
  const app = await startMeasuredApp({})
  try {
    const client = await connectClient(app.url)
    const { context } = await client.call('snapshots.add', { paths: [file] })
    await client.call('contexts.open', { context })
    await client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0, 60_000)
    await pause(3000)
    const before = await app.memory()
    await app.monitorEventLoop()
    const id = `network.${workloadCount * 10}-pods`
    const start = performance.now()
    const stream = client.open('network.view', { context, query: { matrix: true } })
    await stream.until(({ sources }) => sources.every(({ state }) => state !== 'loading'), 60_000)
    const loadedAt = performance.now()
    const { result } = await stream.until(state => state.result !== null, 60_000)
    if (result?.workloads.length !== workloadCount)
      throw new Error(`found ${result?.workloads.length} workloads`)
    report(`${id}.matrix`, performance.now() - loadedAt, 'ms', '2000')
    report(`${id}.with-loading`, performance.now() - start, 'ms')
    report(`${id}.longest-task`, (await app.loopStats()).longestTask, 'ms')
    report(`${id}.memory`, ((await app.memory()).rss - before.rss) / 1e6, 'MB', '150')
    client.close()
  } finally {
    await app.stop()
    await rm(folder, { recursive: true })
  }
}

export async function benchNetwork(): Promise<void> {
  for (const workloadCount of [100, 1000]) await measure(workloadCount)
}
