/**
 * Runs every API operation through the API explorer, then checks that a read-only context blocks all mutating
 * ones. Outside soak runs, only the core group and a sixth of the other resources are tested.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type ApiRequest, type ClusterSession, createConsent } from '#main/cluster/session/index.ts'
import { createEngine, type Engine } from '#main/engine/engine.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ApiCall, ApiCatalog, ApiOperationSummary } from '#shared/ipc/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { referenceOperations } from './apiReference.ts'
import { reportFigure } from './figures.ts'
import { portOf } from './forwarding.ts'
import { generateName } from './minimalObjects.ts'
import { buildObject, expandPath, type OperationFixture, prepareOperation } from './operationInputs.ts'
import { type Outcome, runCall } from './operationRun.ts'

const namespace = 'every-operation'
const home = mkdtempSync(join(tmpdir(), 'every-operation-'))
let cluster: Cluster
let engine: Engine
let backend: Server
let context: string
let session: ClusterSession
let fixture: OperationFixture
let catalog: ApiCatalog
let lastId = 0
/** Recorded for replay in the read-only test. */
const mutatingCalls: ApiCall[] = []

beforeAll(async () => {
  backend = createServer((request, response) => response.end(`${request.method} ${request.url}`))
  await new Promise<void>(resolve => backend.listen(0, resolve))
  cluster = await startCluster({ profile: 'all' })
  engine = await createEngine({
    ...{ host: 'serve', version: 'test', kubeconfig: cluster.kubeconfig },
    env: { PATH: process.env.PATH ?? '', HOME: home, XDG_CONFIG_HOME: home },
  })
  const [entry] = engine.kubeconfig.list.get().contexts.filter(({ origin }) => origin === 'kubeconfig')
  context = entry?.id ?? ''
  const api = await engine.contexts.open(context)
  session = api.session
  await waitFor(() => api.discovery.get().readAt > 0)
  fixture = await createFixture()
  catalog = await readCatalog()
})
afterAll(async () => {
  await engine?.close()
  await cluster?.stop()
  backend?.close()
  rmSync(home, { recursive: true, force: true })
})

/** Sends a setup request directly, bypassing the explorer. */
async function send(request: Omit<ApiRequest, 'purpose'>): Promise<Record<string, unknown>> {
  const consent = request.method === 'GET' ? {} : { consent: createConsent(request, 'prepare') }
  const response = await session.request({ ...request, ...consent, purpose: 'prepare' })
  return (await response.json()) as Record<string, unknown>
}

const createObject = (path: string, object: object): Promise<Record<string, unknown>> =>
  send({ method: 'POST', path, contentType: 'application/json', body: JSON.stringify(object) })

const podsPath = `/api/v1/namespaces/${namespace}/pods`

async function createFixture(): Promise<OperationFixture> {
  await createObject('/api/v1/namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace },
  })
  const serviceAccount = await waitFor(() =>
    send({ method: 'GET', path: `/api/v1/namespaces/${namespace}/serviceaccounts/default` }).catch(
      () => null,
    ),
  )
  await createObject(podsPath, buildPod('running', false))
  await createObject(podsPath, buildPod('proxied', true))
  const runningPod = await waitForRunning('running')
  const proxiedPod = await waitForRunning('proxied')
  const nodeName = (runningPod.spec as { nodeName: string }).nodeName
  const node = await send({ method: 'GET', path: `/api/v1/nodes/${nodeName}` })
  await createService()
  await createNode((proxiedPod.status as { podIP: string }).podIP)
  const uidOf = (object: Record<string, unknown>): string => (object.metadata as { uid: string }).uid
  return {
    context: {
      namespace,
      caCert: readFileSync(cluster.caFile).toString('base64'),
      pod: {
        ...{ name: 'running', uid: uidOf(runningPod), node: { name: nodeName, uid: uidOf(node) } },
        account: { name: 'default', uid: uidOf(serviceAccount) },
      },
    },
    proxyTargets: {
      pod: `proxied:${portOf(backend)}`,
      service: 'backend:web',
      node: `http:backend:${portOf(backend)}`,
    },
    create: async (path, object) => void (await createObject(path, object)),
    read: path => send({ method: 'GET', path }),
    nextId: () => ++lastId,
  }
}

const buildPod = (name: string, hostNetwork: boolean): object => ({
  ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, labels: { app: name } } },
  spec: {
    ...{ hostNetwork, terminationGracePeriodSeconds: 0 },
    containers: [
      {
        name: 'main',
        image: 'example.com/any',
        command: ['/bin/sh', '-c', 'echo up; sleep 3600'],
        ports: [{ containerPort: 8080 }],
      },
    ],
  },
})

function waitForRunning(name: string): Promise<Record<string, unknown>> {
  return waitFor(async () => {
    const pod = await send({ method: 'GET', path: `${podsPath}/${name}` })
    return (pod.status as { phase?: string } | undefined)?.phase === 'Running' ? pod : null
  })
}

/** Polls until `condition` returns a truthy value. Throws after 90 s. */
async function waitFor<T>(condition: () => T | Promise<T>): Promise<NonNullable<T>> {
  for (const deadline = Date.now() + 90_000; Date.now() < deadline; await sleep(50)) {
    const result = await condition()
    if (result) return result
  }
  throw new Error(`Timed out waiting for ${condition}`)
}

/** Creates a Service for the host-network Pod, which leads to the test backend. */
async function createService(): Promise<void> {
  await createObject(`/api/v1/namespaces/${namespace}/services`, {
    ...{ apiVersion: 'v1', kind: 'Service', metadata: { name: 'backend' } },
    spec: { ports: [{ name: 'web', port: 80, targetPort: portOf(backend) }], selector: { app: 'proxied' } },
  })
  await waitFor(async () => {
    const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`
    const { items } = await send({ method: 'GET', path })
    return (items as readonly { endpoints: readonly unknown[] | null }[]).some(
      slice => (slice.endpoints ?? []).length > 0,
    )
  })
}

/** Creates a Node with the host-network Pod's IP. The API server does not proxy to loopback node IPs. */
async function createNode(address: string): Promise<void> {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'backend' } }
  await createObject('/api/v1/nodes', node)
  await send({
    ...{ method: 'PATCH', path: '/api/v1/nodes/backend/status', contentType: 'application/merge-patch+json' },
    body: JSON.stringify({ status: { addresses: [{ type: 'InternalIP', address }] } }),
  })
}

async function readCatalog(): Promise<ApiCatalog> {
  const stream = engine.handlers['explorer.catalog']({ context }, () => undefined)
  try {
    return await waitFor(() => {
      const value = stream.nextValue()
      return value?.pendingCount === 0 ? value : null
    })
  } finally {
    stream.close()
  }
}

/** An object must be created before it is used, and deleted last. */
const actionOrder = [
  'create',
  'get',
  'list',
  'watch',
  'replace',
  'patch',
  'read',
  'connect',
  'delete',
  'deletecollection',
]

/** Returns one batch of operations per resource, in the order in which they must run. */
function groupByResource(): readonly (readonly ApiOperationSummary[])[] {
  const batches = Map.groupBy(
    catalog.operations,
    ({ group, version, resource }) => `${group}/${version}/${resource}`,
  )
  return [...batches.values()].map(operations =>
    [...operations].sort(
      (a, b) =>
        actionOrder.indexOf(a.action) - actionOrder.indexOf(b.action) ||
        a.subresource.length - b.subresource.length,
    ),
  )
}

interface Failure {
  readonly id: string
  readonly reason: string
}

async function runBatch(operations: readonly ApiOperationSummary[]): Promise<readonly Failure[]> {
  const failures: Failure[] = []
  const [first] = operations
  const name = first === undefined || first.resource === '' ? '' : generateName(first, fixture.nextId())
  await ensureTarget(operations, name)
  for (const operation of operations) {
    const outcome = await runOperation(operation, name).catch(
      (error: unknown): Outcome => ({
        ...{ isDone: false, route: 'read' },
        reason: `setup failed: ${isAppError(error) ? `${error.body.resource}: ${error.body.message}` : String(error)}`,
      }),
    )
    if (!outcome.isDone) failures.push({ id: operation.id, reason: outcome.reason })
  }
  return failures
}

/** Creates the target object if the batch has no create operation. */
async function ensureTarget(operations: readonly ApiOperationSummary[], name: string): Promise<void> {
  const create = operations.find(({ action, subresource }) => action === 'create' && subresource === '')
  if (create !== undefined || !operations.some(({ path }) => path.includes('{name}'))) return
  const list = operations.find(({ action }) => action === 'list')
  if (list === undefined || list.resource === 'componentstatuses') return
  await createObject(expandPath(list.path, [['namespace', namespace]]), buildObject(list, fixture, name))
}

async function runOperation(operation: ApiOperationSummary, name: string): Promise<Outcome> {
  for (let attempt = 1; ; attempt++) {
    const input = await prepareOperation(operation, fixture, name)
    const call: ApiCall = {
      context,
      operation: operation.id,
      accept: '',
      ...input,
      values: [...input.values],
    }
    const outcome = await runCall(engine.handlers, call)
    // Retry on conflict, because controllers write to the same objects.
    if (/: 409 /.test(outcome.reason) && attempt < 4) continue
    // The explorer sends writes as a `plan`, and exec, attach and port-forward over a `channel`.
    if (outcome.route === 'plan' || outcome.route === 'channel') mutatingCalls.push(call)
    // The POST variant uses SPDY. The equivalent WebSocket request is sent instead.
    if (outcome.route === 'channel' && operation.method === 'POST')
      console.log(`sent as a WebSocket GET request: ${operation.id}`)
    return outcome
  }
}

/** Operations that cannot succeed on the test cluster, with the expected error. */
const expectedFailures: readonly { readonly id: RegExp; readonly reason: RegExp }[] = [
  // The server runs without --enable-logs-handler.
  { id: /^GET \/logs\//, reason: /^404/ },
]

it('every operation succeeds, except for the expected failures', async () => {
  // The core group has all the special cases: proxies, streams, tokens and evictions.
  const isCore = ([first]: readonly ApiOperationSummary[]): boolean => first?.group === ''
  const allBatches = groupByResource()
  const nonCoreBatches = allBatches.filter(batch => !isCore(batch))
  const selected = new Set([...allBatches.filter(isCore), ...sampled(nonCoreBatches, 6)])
  const batches = allBatches.filter(batch => selected.has(batch))
  const total = batches.flat().length
  const failures: Failure[] = []
  const runWorker = async (): Promise<void> => {
    for (let batch = batches.shift(); batch !== undefined; batch = batches.shift())
      failures.push(...(await runBatch(batch)))
  }
  await Promise.all(Array.from({ length: 4 }, runWorker))
  const isExpected = ({ id, reason }: Failure): boolean =>
    expectedFailures.some(expected => expected.id.test(id) && expected.reason.test(reason))
  for (const { id, reason } of failures) console.log(`failed: ${id}: ${reason}`)
  const unexpected = failures.filter(failure => !isExpected(failure))
  reportFigure('operations', `${total - unexpected.length}/${total}`, 'operations', 'all')
  expect(unexpected).toEqual([])
}, 300_000)

it.skipIf(referenceOperations.length === 0)('offers every operation of the API reference', () => {
  const normalize = (method: string, path: string): string =>
    `${method} ${path.replace(/\{[^}]+\}/g, '{}').replace(/\/$/, '')}`
  const offered = new Set(catalog.operations.map(({ method, path }) => normalize(method, path)))
  const missing = referenceOperations.filter(
    ([, , , , method = '', , path = '']) => !offered.has(normalize(method, path)),
  )
  reportFigure(
    'operations.reference',
    `${referenceOperations.length - missing.length}/${referenceOperations.length}`,
    'operations',
    'all',
  )
  expect(missing).toEqual([])
})

it('a read-only context blocks every mutating operation, even with consent', async () => {
  // `protectedIds` is the settings key for read-only contexts.
  const { protectedIds } = await engine.handlers['settings.change'](
    { protectedIds: [context] },
    new AbortController().signal,
  ).then(() => engine.settings.get())
  expect(protectedIds).toContain(context)
  const unblocked: string[] = []
  for (const call of mutatingCalls) {
    if (!(await isRejected(call))) unblocked.push(call.operation)
  }
  reportFigure(
    'operations.protected',
    `${mutatingCalls.length - unblocked.length}/${mutatingCalls.length}`,
    'operations rejected',
    'all',
  )
  expect(unblocked).toEqual([])
  expect(mutatingCalls.length).toBeGreaterThan(isSoak ? 500 : 150)
})

/** Whether both the explorer and the session reject the call. */
async function isRejected(call: ApiCall): Promise<boolean> {
  const outcome = await runCall(engine.handlers, call)
  if (outcome.isDone || !/ProtectedContext/.test(outcome.reason)) return false
  if (outcome.route === 'channel') return true
  const [method = '', template = ''] = call.operation.split(' ')
  const request = {
    method: method as ApiRequest['method'],
    path: expandPath(template, call.values),
    ...(call.body === '' ? {} : { body: call.body, contentType: call.contentType }),
  }
  return session
    .request({ ...request, consent: createConsent(request, 'test write'), purpose: 'test write' })
    .then(
      () => false,
      (error: unknown) => isAppError(error) && error.body.reason === 'ProtectedContext',
    )
}
