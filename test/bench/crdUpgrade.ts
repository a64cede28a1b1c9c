/** Checks 10,000 and 1,000 HTTPRoutes against the upgrade from Gateway API v1.2.0 to v1.6.0. */
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connectClient } from '../client/index.ts'
import { sharedFolder } from '../support/sharedFolder.ts'
import { pause } from './browser.ts'
import { report } from './figures.ts'
import { readResidentBytes } from './process.ts'
import { startMeasuredApp } from './product.ts'

const archive = join(sharedFolder, 'data/crd-upgrades.tar.gz')
const crdPath = (folder: string, release: string, channel: string): string =>
  join(
    folder,
    `crd-upgrades/gateway-api-${release}/config/crd/${channel}/gateway.networking.k8s.io_httproutes.yaml`,
  )

/** Every tenth route uses an experimental field, which the standard channel drops. */
function createRoute(index: number): object {
  const apiVersion = 'gateway.networking.k8s.io/v1'
  const fieldsV1 = { 'f:spec': { 'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {} } }
  const parentRef = { group: 'gateway.networking.k8s.io', kind: 'Gateway', name: `edge-${index % 7}` }
  const time = '2026-01-01T00:00:00Z'
  const condition = {
    type: 'Accepted',
    status: 'True',
    reason: 'Accepted',
    message: '',
    lastTransitionTime: time,
  }
  return {
    apiVersion,
    kind: 'HTTPRoute',
    metadata: {
      name: `route-${index}`,
      namespace: `team-${index % 200}`,
      creationTimestamp: time,
      managedFields: [
        { manager: 'argocd', operation: 'Apply', apiVersion, time, fieldsType: 'FieldsV1', fieldsV1 },
      ],
    },
    spec: {
      parentRefs: [parentRef],
      hostnames: [`app-${index}.example.com`],
      rules: ['api', 'web'].map(name => ({
        matches: [{ path: { type: 'PathPrefix', value: `/${name}/${index}` } }],
        filters: [
          {
            type: 'RequestHeaderModifier',
            requestHeaderModifier: { set: [{ name: 'x-route', value: `${name}-${index}` }] },
          },
        ],
        backendRefs: [{ group: '', kind: 'Service', name: `${name}-${index}`, port: 8080, weight: 1 }],
        ...(index % 10 === 0 && { sessionPersistence: { type: 'Cookie', sessionName: name } }),
      })),
    },
    status: { parents: [{ parentRef, controllerName: 'example.com/gateway', conditions: [condition] }] },
  }
}

async function measure(folder: string, count: number): Promise<void> {
  const file = join(folder, 'routes.json')
  const items = Array.from({ length: count }, (_, index) => createRoute(index))
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const app = await startMeasuredApp({})
  let sampler: NodeJS.Timeout | undefined
  try {
    const client = await connectClient(app.url)
    const { context } = await client.call('snapshots.add', {
      paths: [file, crdPath(folder, 'v1.2.0', 'experimental')],
    })
    await client.call('contexts.open', { context })
    await client.open('resources.discovery', { context }).until(({ readAt }) => readAt > 0, 60_000)
    await pause(3000)
    const { rss } = await app.memory()
    const samples: number[] = []
    sampler = setInterval(async () => samples.push((await readResidentBytes(app.pid)) ?? Number.NaN), 50)
    await app.monitorEventLoop()
    const progress = new Set<number>()
    const start = performance.now()
    const result = await client
      .open('upgrade.crds', {
        context,
        namespace: '',
        input: { path: crdPath(folder, 'v1.6.0', 'standard') },
      })
      .until(({ checked, isDone }) => progress.add(checked) && isDone, 120_000)
    if (result.checked !== count || result.objects.length !== count / 10) throw new Error(result.headline)
    const id = `crd-upgrade.${count}-routes`
    report(`${id}.check`, performance.now() - start, 'ms', '5000')
    report(`${id}.peak-memory`, (Math.max(...samples) - rss) / 1e6, 'MB', '200')
    report(`${id}.longest-task`, (await app.loopStats()).longestTask, 'ms')
    report(`${id}.progress-updates`, progress.size, 'updates')
    client.close()
  } finally {
    clearInterval(sampler)
    await app.stop()
  }
}

export async function benchCrdUpgrade(): Promise<void> {
  if (!existsSync(archive)) return console.log(`crdUpgrade: skipped. ${archive} is missing.`)
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-bench-upgrade-'))
  try {
    execFileSync('tar', ['-xzf', archive, '-C', folder])
    for (const count of [1000, 10_000]) await measure(folder, count)
  } finally {
    await rm(folder, { recursive: true })
  }
}
