import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { request } from 'node:https'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Cluster, type FaultProxy, startCluster, startProxy } from './index.ts'

let cluster: Cluster
let proxy: FaultProxy

beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 })
  proxy = await startProxy(cluster)
})
afterAll(async () => {
  await proxy?.stop()
  await cluster?.stop()
  expect(existsSync(cluster.dir)).toBe(false)
})

const splitLines = (text: string): readonly string[] => text.trim().split('\n')

/** Reads a response through the proxy to its end. Returns the body, status and any error. */
function readThroughProxy(path: string): Promise<{ text: string; status: number; error?: string }> {
  return new Promise(resolve => {
    let text = ''
    let status = 0
    const finish = (error?: Error): void =>
      resolve({ text, status, ...(error === undefined ? {} : { error: error.message }) })
    request(
      proxy.server + path,
      { ca: cluster.caPem, agent: false, headers: { authorization: 'Bearer admin-token' } },
      response => {
        status = response.statusCode ?? 0
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk
        })
        response.once('end', () => finish()).once('error', finish)
      },
    )
      .once('error', finish)
      .end()
  })
}

it('runs kubectl as a given user and returns failures without throwing', async () => {
  expect(splitLines((await cluster.kubectl(['get', 'nodes', '-o', 'name'])).stdout)).toEqual(['node/node-1'])
  const denied = await cluster.kubectl(['get', 'pods'], { user: 'viewer' })
  expect(denied.code).toBe(1)
  expect(denied.stderr).toContain('User "viewer" cannot list resource "pods"')
  expect((await cluster.kubectl(['get', 'pods'], { as: 'alice' })).stderr).toContain('User "alice" cannot')
  expect(await readFile(cluster.userKubeconfig('team'), 'utf8')).toContain('team-token')
})

it.each([
  ['get namespace default -o yaml', ''],
  ['get pod absent', ''],
  ['get pods --no-such-flag', ''],
  ['get endpoints -n kube-system', ''],
  ['create --dry-run=server -o name -f -', '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}'],
])('a pooled kubectl process matches a fresh one: %s', async (command, input) => {
  const args = command.split(' ')
  // Passing a signal makes the pool start a new process.
  const freshResult = await cluster.kubectl(args, { input, signal: new AbortController().signal })
  expect(freshResult.stdout + freshResult.stderr).not.toBe('')
  expect(await cluster.kubectl(args, { input })).toEqual(freshResult)
})

it('rejects an unknown field in applied objects', async () => {
  await expect(
    cluster.apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, dat: {}}'),
  ).rejects.toThrow('field not declared in schema')
})

it('records and responds to webhook calls by URL or Service', async () => {
  const transport = cluster.webhook.serviceAddress === '' ? 'url' : 'service'
  const path = '/records/validate'
  const clientConfig =
    transport === 'url'
      ? cluster.webhook.clientConfig(path)
      : await cluster.webhook.createService('hooks', 'recorder', path)
  await cluster.webhook.setResponse(path, {
    allowed: false,
    status: { code: 418, message: 'denied by the test webhook' },
  })
  await cluster.apply(
    JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'records' },
      webhooks: [
        {
          name: 'records.example.com',
          clientConfig,
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
          rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
        },
      ],
    }),
  )
  await expect
    .poll(
      async () => (await cluster.kubectl(['create', 'secret', 'generic', 's', '--dry-run=server'])).stderr,
    )
    .toContain('denied by the test webhook')
  const [record] = await cluster.webhook.requests(path)
  expect(record?.review.request).toMatchObject({ operation: 'CREATE', dryRun: true, namespace: 'default' })
  if (transport === 'service') expect(record?.host).toBe('recorder.hooks.svc:443')
  await cluster.webhook.clear()
  expect(await cluster.webhook.requests()).toEqual([])
})

it('seeds, loads and churns objects', async () => {
  await cluster.seed({ count: 200, namespaces: ['a', 'b'], prefix: 'p-' })
  await cluster.load({ kind: 'configmaps', count: 10, namespace: 'loaded' })
  await expect
    .poll(
      async () => splitLines((await cluster.kubectl(['get', 'pods', '-A', '--no-headers'])).stdout).length,
    )
    .toBe(200)
  const counts = await cluster.churn({ kind: 'configmaps', rate: 50, seconds: 1 })
  expect(counts.failed).toBe(0)
  expect(counts.created).toBeGreaterThan(0)
})

it('injects faults into watches and other requests', async () => {
  const watchPath = '/api/v1/namespaces?watch=true'
  await proxy.addFault({ action: 'gone-event', afterEvents: 2, count: 1, match: { watch: true } })
  const goneResponse = await readThroughProxy(watchPath)
  expect(splitLines(goneResponse.text)).toHaveLength(3)
  expect(JSON.parse(splitLines(goneResponse.text)[2] ?? '')).toMatchObject({
    type: 'ERROR',
    object: { code: 410 },
  })

  await proxy.addFault({ action: 'cut', afterEvents: 1, count: 1 })
  expect(await readThroughProxy(watchPath)).toMatchObject({ status: 200, error: 'aborted' })

  await proxy.addFault({ action: 'status', status: 429, retryAfterSeconds: 3, count: 1 })
  expect((await readThroughProxy('/api/v1/nodes')).status).toBe(429)
  expect((await readThroughProxy('/api/v1/nodes')).status).toBe(200)

  const openWatch = readThroughProxy(watchPath)
  await expect.poll(async () => (await proxy.stats()).openWatches).toBe(1)
  expect(await proxy.cut()).toBeGreaterThan(0)
  expect((await openWatch).error).toBe('aborted')
  await proxy.clearFaults()
  expect((await proxy.stats()).faults).toEqual([])
  await expect(proxy.addFault({ action: 'status', status: 200 })).rejects.toThrow('from 400 to 599')
})

it('keeps objects and accepts the same kubeconfig after a restart or a crash', async () => {
  await cluster.kubectl(['create', 'configmap', 'persistent'])
  for (const shutDown of [() => cluster.takeDown(), () => cluster.crash()]) {
    await shutDown()
    expect((await cluster.kubectl(['get', 'configmap', 'persistent'])).code).toBe(1)
    await cluster.bringUp()
    expect((await cluster.kubectl(['get', 'configmap', 'persistent', '-o', 'name'])).stdout).toBe(
      'configmap/persistent\n',
    )
    expect(await cluster.webhook.requests()).toEqual([])
  }
})
