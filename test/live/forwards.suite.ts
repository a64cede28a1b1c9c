/** Port forwarding on a real control plane: data integrity, Pod failover and lost connections. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import type { Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer as createTlsServer } from 'node:tls'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Forward, ForwardList } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import type { OpenStream } from '../client/index.ts'
import { type Cluster, type FaultProxy, startProxy } from '../cluster/harness/index.ts'
import { runCli } from '../support/cli.ts'
import { TestCa } from '../support/session/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { countSockets, getJson, portOf, randomBytes, sendEcho, startEchoServer } from './forwarding.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let proxy: FaultProxy
let app: RunningApp
let home: string
let forwardsStream: OpenStream<'forwards.list'>
let directContext: string
let proxiedContext: string
let echoServer: Server

beforeAll(async () => {
  cluster = sharedCluster()
  proxy = await startProxy(cluster)
  await cluster.apply(manifests)
  await cluster.kubectl(['rollout', 'status', 'deployment/web', '--timeout=90s'])
  home = mkdtempSync(join(tmpdir(), 'gatehouse-forwards-'))
  await launchApp()
  echoServer = await startEchoServer()
})
afterAll(async () => {
  await app?.stop()
  await proxy?.stop()
  echoServer?.close()
  if (home !== undefined) rmSync(home, { recursive: true, force: true })
})

const manifests = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: main, image: web, ports: [{name: http, containerPort: 8080}]}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec:
  selector: {app: web}
  ports: [{name: page, port: 80, targetPort: http}]
---
apiVersion: v1
kind: Service
metadata: {name: external, namespace: default}
spec: {type: ExternalName, externalName: db.example.org}
---
apiVersion: v1
kind: Service
metadata: {name: no-selector, namespace: default}
spec: {ports: [{name: page, port: 80}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, namespace: default}
spec:
  schedule: "0 0 1 1 *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: x}]}}}}
`

async function launchApp(): Promise<void> {
  const kubeconfig = `${cluster.kubeconfig}:${proxy.kubeconfig}`
  app = await startGatehouse({ kubeconfig, dataFolder: home })
  forwardsStream = app.client.open('forwards.list', {})
  const idOf = (file: string): string => app.contexts.find(({ source }) => source === file)?.id ?? ''
  directContext = idOf(cluster.kubeconfig)
  proxiedContext = idOf(proxy.kubeconfig)
}

async function openContext(context: string): Promise<void> {
  await app.client.call('contexts.open', { context })
  const sessions = app.client.open('contexts.sessions', {})
  await sessions.until(states =>
    states.some(session => session.context === context && session.phase === 'ready'),
  )
  sessions.close()
}

const ref = (group: string, resource: string, name: string): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace: 'default',
  name,
})
const web = ref('apps', 'deployments', 'web')
const service = ref('', 'services', 'web')

async function startForward(context: string, target: ObjectRef, port: string, local = 0): Promise<Forward> {
  // `asked` is the requested remote port, as a number or a name.
  const ports = [{ asked: port, local }]
  return app.client.call('forwards.start', { context, ref: target, ports, address: '127.0.0.1' })
}

const removeForward = (id: string) => app.client.call('forwards.remove', { id })
const waitForForward = (id: string, predicate: (forward: Forward) => boolean): Promise<ForwardList> =>
  forwardsStream.until(({ forwards }) => forwards.some(item => item.id === id && predicate(item)), 60_000)
const findForward = (id: string): Forward | undefined =>
  forwardsStream.value?.forwards.find(item => item.id === id)
const localPortOf = (forward: Forward): number => forward.ports[0]?.local ?? 0

describe('forward targets', () => {
  beforeAll(() => openContext(directContext))

  it('resolves a Service to a ready Pod and its named port', async () => {
    const choices = await app.client.call('forwards.choices', { context: directContext, ref: service })
    expect(choices).toMatchObject({
      ports: [{ requested: '80', remote: 8080, name: 'page', scheme: 'http' }],
      pods: [{ isReady: true }, { isReady: true }],
    })
    const forward = await startForward(directContext, service, '80')
    expect(await getJson(localPortOf(forward))).toMatchObject({
      port: 8080,
      pod: expect.stringMatching(/^default\/web-/),
    })
    await waitForForward(forward.id, ({ phase, pod }) => phase === 'open' && pod !== '')
    await removeForward(forward.id)
  })

  it('resolves a Service without a selector through its EndpointSlices', async () => {
    const { stdout } = await cluster.kubectl([
      'get',
      'pods',
      '-l',
      'app=web',
      '-o',
      'jsonpath={.items[0].metadata.name}',
    ])
    await cluster.apply(`
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: no-selector-1, namespace: default, labels: {kubernetes.io/service-name: no-selector}}
addressType: IPv4
ports: [{name: page, port: 8080, protocol: TCP}]
endpoints: [{addresses: [10.9.9.9], targetRef: {kind: Pod, name: ${stdout}, namespace: default}}]
`)
    const forward = await startForward(directContext, ref('', 'services', 'no-selector'), '80')
    expect(await getJson(localPortOf(forward))).toMatchObject({ port: 8080, pod: `default/${stdout}` })
    await removeForward(forward.id)
  })

  it.each([
    ['an ExternalName Service', ref('', 'services', 'external'), /ExternalName for db\.example\.org/],
    ['a CronJob', ref('batch', 'cronjobs', 'nightly'), /does not run Pods directly/],
    ['an object without a selector', ref('', 'serviceaccounts', 'default'), /has no Pod selector/],
    ['a port that a Service does not have', service, /has no port 81\. Available ports: 80 \(page\)/],
  ])('rejects %s with an explanation', async (_title, target, message) => {
    await expect(startForward(directContext, target, '81')).rejects.toMatchObject({
      body: { kind: 'invalid', message: expect.stringMatching(message) },
    })
  })

  it('closes the connection and reports an error if nothing listens on the remote port', async () => {
    const tempServer = await startEchoServer()
    const unusedPort = portOf(tempServer)
    await new Promise(resolve => tempServer.close(resolve))
    const forward = await startForward(directContext, web, String(unusedPort))
    await expect(getJson(localPortOf(forward))).rejects.toThrow()
    const { forwards } = await waitForForward(forward.id, ({ lastFailure }) => lastFailure !== undefined)
    expect(forwards.find(({ id }) => id === forward.id)).toMatchObject({
      connections: { open: 0, total: 1, failed: 1 },
      lastFailure: {
        error: { message: expect.stringContaining(`no process is listening on port ${unusedPort}`) },
      },
    })
    await removeForward(forward.id)
  })

  it('reports what is using a busy local port', async () => {
    const forward = await startForward(directContext, web, 'http')
    await expect(startForward(directContext, service, '80', localPortOf(forward))).rejects.toMatchObject({
      body: {
        kind: 'conflict',
        message: expect.stringContaining('by the port forward to Deployment default/web in'),
      },
    })
    const portOwner = process.platform === 'linux' ? `(process ${process.pid})` : 'by another program'
    await expect(startForward(directContext, service, '80', portOf(echoServer))).rejects.toMatchObject({
      body: { kind: 'conflict', message: expect.stringContaining(portOwner) },
    })
    expect(forwardsStream.value?.forwards).toHaveLength(1)
    await removeForward(forward.id)
  })
})

describe('when a Pod terminates', () => {
  it('closes its connections and routes new ones to another Pod without corrupting data', async () => {
    const connections = Number(process.env.GATEHOUSE_FORWARD_CONNECTIONS ?? 10)
    const megabytes = Number(process.env.GATEHOUSE_FORWARD_MEGABYTES ?? (isSoak ? 100 : 6))
    // Each client echoes half of its data before the Pod is deleted, and all of it afterward.
    const size = 2 * Math.ceil((megabytes * 1e6) / (6 * connections))
    const forward = await startForward(directContext, web, String(portOf(echoServer)))
    const { forwards } = await waitForForward(forward.id, ({ pod }) => pod !== '')
    const firstPod = forwards.find(({ id }) => id === forward.id)?.pod ?? ''
    const podDeleted = Promise.withResolvers<void>()
    const halfwaySignals = Array.from({ length: connections }, () => Promise.withResolvers<void>())
    const clients = halfwaySignals.map(async (halfwaySignal, index) => {
      const bytes = randomBytes(size, index)
      const interrupted = sendEcho(localPortOf(forward), bytes.subarray(0, size / 2), { stayOpen: true })
      await interrupted.response
      halfwaySignal.resolve()
      await podDeleted.promise
      await interrupted.closed
      const complete = sendEcho(localPortOf(forward), bytes)
      const digest = (chunks: Buffer): string => createHash('sha256').update(chunks).digest('hex')
      return digest(await complete.response) === digest(bytes)
    })
    await Promise.all(halfwaySignals.map(({ promise }) => promise))
    await cluster.kubectl(['delete', 'pod', firstPod, '--grace-period=0', '--force', '--wait=false'])
    await waitForForward(
      forward.id,
      ({ podChanges, pod }) => podChanges === 1 && pod !== '' && pod !== firstPod,
    )
    podDeleted.resolve()
    const intactCount = (await Promise.all(clients)).filter(isIntact => isIntact).length
    await waitForForward(
      forward.id,
      item => item.connections.open === 0 && item.connections.total >= 2 * connections,
    )
    const { bytes, connections: connectionStats } = findForward(forward.id) ?? forward
    reportFigure('forwards.connections', `${intactCount}/${connections}`, 'connections', 'all')
    reportFigure('forwards.bytes', Math.round((bytes.sent + bytes.received) / 1e6), 'MB', `>=${megabytes}`)
    expect(intactCount).toBe(connections)
    expect(bytes.sent + bytes.received).toBeGreaterThanOrEqual(megabytes * 1e6)
    expect(connectionStats).toEqual({ open: 0, total: 2 * connections, failed: connections })
    await removeForward(forward.id)
  })

  it('queues a connection and reports the waiting phase while no Pod is ready', async () => {
    const forward = await startForward(directContext, web, 'http')
    await waitForForward(forward.id, ({ phase }) => phase === 'open')
    await cluster.kubectl(['scale', 'deployment/web', '--replicas=0'])
    const { forwards } = await waitForForward(forward.id, ({ phase }) => phase === 'waiting')
    const waiting = forwards.find(({ id }) => id === forward.id) as Forward
    expect(waiting).toMatchObject({
      pod: '',
      reason: { message: expect.stringMatching(/is (not )?ready|has no Pods/) },
    })
    const response = getJson(localPortOf(forward))
    await waitForForward(forward.id, ({ connections }) => connections.open === 1)
    await cluster.kubectl(['scale', 'deployment/web', '--replicas=2'])
    expect(await response).toMatchObject({ port: 8080 })
    // The Pods are deleted one by one, so the forward may have moved once before it began to wait.
    await waitForForward(
      forward.id,
      ({ phase, podChanges }) => phase === 'open' && podChanges === waiting.podChanges + 1,
    )
    await removeForward(forward.id)
  })
})

it('randomly dropped connections neither hang nor leak', async () => {
  await openContext(proxiedContext)
  const forward = await startForward(proxiedContext, web, String(portOf(echoServer)))
  await waitForForward(forward.id, ({ pod }) => pod !== '')
  const outcomes = { intact: 0, dropped: 0, corrupted: 0 }
  const controller = new AbortController()
  const rounds = Number(process.env.GATEHOUSE_FORWARD_CUTS ?? (isSoak ? 8 : 4))
  const jitterMs = randomBytes(rounds, Number(process.env.GATEHOUSE_STREAM_SEED ?? 1))
  const disconnectLoop = (async () => {
    for (let round = 0; round < rounds; round++) {
      await new Promise(resolve => setTimeout(resolve, 100 + (jitterMs[round] ?? 0)))
      await proxy.cut()
    }
    controller.abort()
  })()
  const runClient = async (seed: number): Promise<void> => {
    while (!controller.signal.aborted) {
      const bytes = randomBytes(300_000, seed)
      const received = await sendEcho(localPortOf(forward), bytes).response.catch(() => null)
      outcomes[received === null ? 'dropped' : received.equals(bytes) ? 'intact' : 'corrupted'] += 1
      if (received === null) await new Promise(resolve => setTimeout(resolve, 20))
    }
  }
  await Promise.all([disconnectLoop, ...[1, 2, 3, 4, 5].map(runClient)])
  expect(outcomes.corrupted).toBe(0)
  expect(outcomes.dropped).toBeGreaterThan(0)
  const bytes = randomBytes(300_000, 9)
  const echoSucceeds = async (): Promise<boolean> =>
    (await sendEcho(localPortOf(forward), bytes).response.catch(() => null))?.equals(bytes) === true
  await expect.poll(echoSucceeds, { timeout: 40_000 }).toBe(true)
  await waitForForward(forward.id, ({ connections }) => connections.open === 0)
  await removeForward(forward.id)
  // Closing the context also closes its idle API server connections.
  await app.client.call('contexts.close', { context: proxiedContext })
  const countLeaks = async (): Promise<number> =>
    (await proxy.stats()).connections.open + countSockets(localPortOf(forward))
  await expect.poll(countLeaks, { timeout: 30_000 }).toBe(0)
  reportFigure('forwards.cut.left', await countLeaks(), 'connections', '0')
})

it('a forward stops with its context, persists across a restart and resumes only on request', async () => {
  await openContext(proxiedContext)
  const forward = await startForward(proxiedContext, service, '80')
  await waitForForward(forward.id, ({ phase }) => phase === 'open')
  await app.client.call('contexts.close', { context: proxiedContext })
  await waitForForward(forward.id, ({ phase, reason }) => phase === 'stopped' && reason?.kind === 'notOpen')
  await expect(getJson(localPortOf(forward))).rejects.toThrow()
  await app.stop()
  const connectionsBefore = (await proxy.stats()).connections.total
  await launchApp()
  const { forwards } = await waitForForward(forward.id, ({ phase }) => phase === 'stopped')
  expect(forwards.filter(({ id }) => id === forward.id)).toMatchObject([
    {
      id: forward.id,
      phase: 'stopped',
      kind: 'Service',
      ref: service,
      ports: [{ requested: '80', remote: 8080 }],
    },
  ])
  expect((await proxy.stats()).connections.total).toBe(connectionsBefore)
  await app.client.call('forwards.restart', { id: forward.id })
  await waitForForward(forward.id, ({ phase }) => phase === 'open')
  expect(await getJson(localPortOf(forward))).toMatchObject({ port: 8080 })
})

describe('a webhook’s serving certificate', () => {
  it('is fetched by TLS handshake after consent, and verified against the name and CA bundle', async () => {
    const ca = new TestCa('hooks')
    const { cert, key } = ca.issue('DNS:hook.default.svc')
    let bytes = 0
    const server = createTlsServer({ cert, key }, socket =>
      socket.on('data', chunk => (bytes += chunk.length)),
    )
    server.on('tlsClientError', () => undefined)
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    const bundle = (pem: string): string => Buffer.from(pem).toString('base64')
    await cluster.apply(
      webhookManifests(portOf(server), bundle(ca.pair.cert), bundle(new TestCa('x').pair.cert)),
    )
    await cluster.kubectl(['rollout', 'status', 'deployment/hook', '--timeout=60s'])
    // The EndpointSlice can lag behind the Deployment, and a failed handshake is not repeated for minutes.
    const readinessArgs = [
      'get',
      'endpointslices',
      '-l',
      'kubernetes.io/service-name=hook',
      '-o',
      'jsonpath={..ready}',
    ]
    await expect.poll(async () => (await cluster.kubectl(readinessArgs)).stdout).toBe('true')
    await openContext(directContext)
    const findings = app.client.open('admission.findings', { context: directContext })
    const servingStates = ({
      webhooks,
    }: {
      readonly webhooks: readonly { readonly serving: { readonly state: string } }[]
    }) => webhooks.map(item => item.serving.state)
    await findings.until(
      view => servingStates(view).length === 2 && servingStates(view).every(state => state === 'notChecked'),
    )
    findings.update({ probeServers: true })
    const view = await findings.until(next => servingStates(next).every(state => state === 'known'), 60_000)
    expect(view.webhooks.map(item => item.serving)).toMatchObject([
      {
        certificate: { names: ['hook.default.svc'] },
        errors: [],
        source: { kind: 'Pod' },
        foundBy: expect.stringMatching(
          /^Presented by Pod hook-\S+ in a TLS handshake for hook\.default\.svc\.$/,
        ),
      },
      { errors: [{ type: 'untrusted' }] },
    ])
    findings.close()
    expect(bytes).toBe(0)
    const args = ['findings', '--kubeconfig', cluster.kubeconfig, '--handshake', '-o', 'json']
    const { stdout } = await runCli(args, { home: cluster.dir })
    expect(stdout).toContain('serving-certificate-untrusted')
    server.close()
  })
})

it('a read-only context stops its forwards and rejects new ones', async () => {
  const forward = await startForward(directContext, web, 'http')
  await waitForForward(forward.id, ({ phase }) => phase === 'open')
  // `protectedIds` and `ProtectedContext` are the released names for read-only contexts.
  await app.client.call('settings.change', { protectedIds: [directContext] })
  await waitForForward(
    forward.id,
    ({ phase, reason }) => phase === 'stopped' && reason?.reason === 'ProtectedContext',
  )
  await expect(getJson(localPortOf(forward))).rejects.toThrow()
  const expectedError = { body: { kind: 'invalid', reason: 'ProtectedContext' } }
  await expect(startForward(directContext, web, 'http')).rejects.toMatchObject(expectedError)
  await expect(app.client.call('forwards.restart', { id: forward.id })).rejects.toMatchObject(expectedError)
})

function webhookManifests(port: number, bundle: string, otherBundle: string): string {
  return `
apiVersion: apps/v1
kind: Deployment
metadata: {name: hook, namespace: default}
spec:
  selector: {matchLabels: {app: hook}}
  template:
    metadata: {labels: {app: hook}}
    spec: {containers: [{name: main, image: hook}]}
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: default}
spec: {selector: {app: hook}, ports: [{port: 443, targetPort: ${port}}]}
${[bundle, otherBundle]
  .map(
    (caBundle, index) => `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook-${index}}
webhooks:
- name: hook.acme.example
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  rules: [{apiGroups: [acme.example], apiVersions: [v1], operations: [CREATE], resources: [things]}]
  clientConfig: {service: {name: hook, namespace: default}, caBundle: ${caBundle}}
`,
  )
  .join('')}`
}
