/** The in-memory API server must respond to writes like a real one, apart from timestamps and IDs. */
import { readFile } from 'node:fs/promises'
import { request as httpRequest } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse } from 'yaml'
import { createSnapshotServer, type SnapshotServer } from '#main/offline/simulator/server/index.ts'
import { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { type Sequence, type Step, sequences } from './sampleWriteCases.ts'
import { sharedCluster } from './sharedCluster.ts'

interface ApiResponse {
  readonly status: number
  readonly body: unknown
}
type Send = (step: Step, path: string) => Promise<ApiResponse>

let cluster: Cluster
let server: SnapshotServer
let sendToReal: Send
let sendToSimulator: Send

const namespace = {
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'writes', uid: 'writes' },
  spec: { finalizers: ['kubernetes'] },
  status: { phase: 'Active' },
}

beforeAll(async () => {
  cluster = sharedCluster()
  const { users } = parse(await readFile(cluster.tokenKubeconfig, 'utf8')) as {
    readonly users: readonly { readonly user: { readonly token: string } }[]
  }
  const { hostname, port } = new URL(cluster.server)
  const authorization = `Bearer ${users[0]?.user.token}`
  sendToReal = createSender(options => httpsRequest({ hostname, port, ca: cluster.caPem, ...options }), {
    authorization,
  })
  const socketPath = join(tmpdir(), `gatehouse-writes-${process.pid}.sock`)
  const store = new SnapshotStore()
  store.load({ group: '', resource: 'namespaces' }, namespace)
  const serviceAccount = {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default', namespace: 'writes' },
  }
  store.load({ group: '', resource: 'serviceaccounts' }, serviceAccount)
  server = createSnapshotServer(store, {
    user: { username: 'admin', groups: ['system:masters', 'system:authenticated'] },
    dryRuns: { webhooks: new Map() },
    isWritable: true,
  })
  await server.listen(socketPath)
  sendToSimulator = createSender(options => httpRequest({ socketPath, ...options }), {})
  await cluster.kubectl(['create', 'namespace', 'writes'])
  await cluster.kubectl(['wait', '--for=create', 'serviceaccount/default', '-n', 'writes', '--timeout=60s'])
})
afterAll(async () => {
  await server?.close()
})

interface RequestOptions {
  readonly path: string
  readonly method: string
  readonly headers: Record<string, string>
}

function createSender(
  createRequest: (options: RequestOptions) => ReturnType<typeof httpRequest>,
  extraHeaders: Record<string, string>,
): Send {
  return ({ method, body, type = 'application/json' }, path) =>
    new Promise((resolve, reject) => {
      const text = body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body)
      const bodyHeaders =
        body === undefined ? {} : { 'content-type': type, 'content-length': String(Buffer.byteLength(text)) }
      const headers = { 'user-agent': 'tester/1.0', ...extraHeaders, ...bodyHeaders }
      const request = createRequest({ path, method, headers })
      request.on('error', reject)
      request.on('response', response => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('error', reject)
        response.on('end', () => {
          const responseBody = Buffer.concat(chunks).toString('utf8')
          // Unknown paths return plain text.
          const parsed: unknown = responseBody.startsWith('{') ? JSON.parse(responseBody) : responseBody
          resolve({ status: response.statusCode ?? 0, body: parsed })
        })
      })
      request.end(text)
    })
}

/** Fields that differ between runs. They are replaced with null, so only their presence is compared. */
const volatileFields = new Set([
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'deletionTimestamp',
  'time',
  'lastTransitionTime',
  'batch.kubernetes.io/controller-uid',
  'controller-uid',
  'clusterIP',
])

/** Ignored field managers, because the simulated controllers do not own fields. */
const ignoredManagers = new Set(['kube-controller-manager', 'kube-apiserver', 'cluster'])

/**
 * Sorts managedFields by manager, because the server orders them by timestamp, which depends on timing. Other
 * items keep their order.
 */
function byManager(a: unknown, b: unknown): number {
  const [left, right] = [a, b].map(item => (item as { readonly manager?: string } | null)?.manager)
  if (left === undefined || right === undefined || left === right) return 0
  return left < right ? -1 : 1
}

function normalize(value: unknown, uids: ReadonlySet<string>): unknown {
  if (Array.isArray(value))
    return value
      .filter(item => !ignoredManagers.has(item?.manager))
      .map(item => normalize(item, uids))
      .sort(byManager)
  if (typeof value === 'string') {
    let text = value
    for (const uid of uids) text = text.replaceAll(uid, 'UID')
    return text
      .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
      .replace(/in record \(\d+\)/, 'in record (VERSION)')
  }
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      normalize(key, uids),
      volatileFields.has(key) && typeof item !== 'object' ? null : normalize(item, uids),
    ]),
  )
}

const uidOf = (body: unknown): string =>
  ((body as { readonly metadata?: { readonly uid?: string } } | null)?.metadata?.uid ?? '') as string

/** Runs a sequence and returns the normalized responses. */
async function runSequence(send: Send, { steps }: Sequence): Promise<readonly unknown[]> {
  const uids = new Set<string>()
  const results: unknown[] = []
  let lastBody: unknown = null
  for (const step of steps) {
    const body =
      step.buildBody === undefined
        ? step.body
        : step.buildBody(lastBody as Parameters<typeof step.buildBody>[0])
    const { untilStatus, untilContains = '' } = step
    const isDone = ({ status, body: responseBody }: ApiResponse): boolean =>
      (untilStatus === undefined || status === untilStatus) &&
      JSON.stringify(responseBody).includes(untilContains)
    let response = await send({ ...step, body }, step.path)
    for (const deadline = Date.now() + 60_000; !isDone(response) && Date.now() < deadline; ) {
      await new Promise(resolve => setTimeout(resolve, 100))
      response = await send({ ...step, body }, step.path)
    }
    if (response.status < 300) lastBody = response.body
    if (uidOf(response.body) !== '') uids.add(uidOf(response.body))
    // For objects that controllers create, compare only their existence.
    const isExistenceCheck = untilStatus !== undefined && response.status < 300
    results.push({
      step: `${step.method} ${step.path}`,
      status: response.status,
      body: isExistenceCheck ? null : normalize(response.body, uids),
    })
  }
  return results
}

let passedCount = 0
it.each(sequences)('matches the real server: $name', async sequence => {
  const [expected, actual] = [
    await runSequence(sendToReal, sequence),
    await runSequence(sendToSimulator, sequence),
  ]
  expect(actual).toEqual(expected)
  passedCount++
})

afterAll(() => {
  console.log(`figure sample-writes ${passedCount}/${sequences.length} sequences must all`)
})
