/**
 * Simulates the Pod network. The API server resolves a Service to a ready Pod, then connects through this
 * egress proxy, which responds on behalf of the Pod. No connection leaves the process.
 */
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer, type IncomingMessage } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { createSecureContext } from 'node:tls'
import { convert, createKeyPair, type KeyPair, type Review } from '../realistic/conversion.ts'
import { servePortForward } from './portForward.ts'

export const hosts = {
  ingress: 'ingress-nginx-controller-admission.ingress-nginx.svc',
  gatekeeper: 'gatekeeper-webhook-service.gatekeeper-system.svc',
  injector: 'injector.mesh-system.svc',
  conversion: 'database-operator.data.svc',
} as const

export type Malfunction = 'http500' | 'invalidResponse' | 'untrustedCertificate'

type PodCheck = (ip: string) => Promise<boolean>

type WebhookHandler = (review: unknown, request: IncomingMessage) => object | Promise<object>

export const patchResponse = (patch: readonly object[]): object =>
  patch.length === 0 ? {} : { patchType: 'JSONPatch', patch: btoa(JSON.stringify(patch)) }

const sidecar = { name: 'mesh-proxy', image: 'registry.example.com/proxy:1' }
const injectSidecar: WebhookHandler = () =>
  patchResponse([{ op: 'add', path: '/spec/containers/-', value: sidecar }])

export interface Backends {
  readonly apiServerFlags: readonly string[]
  /** The fields of each webhook's response, by URL path. Other paths allow the request. */
  readonly webhooks: Map<string, WebhookHandler>
  /** The responses of aggregated APIs, by URL path. */
  readonly apiResponses: Map<string, () => object>
  readonly tls: KeyPair
  /** A valid certificate that did not sign the serving certificate. */
  readonly otherCa: string
  /** A URL whose server closes every connection. */
  readonly deadUrl: string
  /** By host name. */
  readonly malfunctions: Map<string, Malfunction>
  /** Refuses connections to a Pod IP that fails the check, even while an EndpointSlice still lists it. */
  setPodCheck(check: PodCheck): void
  close(): void
}

const listeningPorts = /:(8443|6443)$/
const nodeAddress = '127.0.0.1'
const groupVersion = 'metrics.k8s.io/v1beta1'
const metricsKinds = [
  { name: 'nodes', kind: 'NodeMetrics', namespaced: false, verbs: ['get', 'list'] },
  { name: 'pods', kind: 'PodMetrics', namespaced: true, verbs: ['get', 'list'] },
]

async function respond(
  request: IncomingMessage,
  webhooks: Backends['webhooks'],
  apiResponses: Backends['apiResponses'],
): Promise<object | undefined> {
  const [path = ''] = (request.url ?? '').split('?')
  if (apiResponses.has(path)) return apiResponses.get(path)?.()
  if (path === `/apis/${groupVersion}`)
    return { apiVersion: 'v1', kind: 'APIResourceList', groupVersion, resources: metricsKinds }
  if (request.method === 'GET') {
    const resource = metricsKinds.find(({ name }) => path.endsWith(`/${name}`))
    return resource && { apiVersion: groupVersion, kind: `${resource.kind}List`, metadata: {}, items: [] }
  }
  const review = (await json(request)) as Review
  if (path === '/convert') return convert(review)
  return {
    ...review,
    request: undefined,
    response: { uid: review.request.uid, allowed: true, ...(await webhooks.get(path)?.(review, request)) },
  }
}

export async function startBackends(
  folder: string,
  hostNames: readonly string[] = Object.values(hosts),
): Promise<Backends> {
  const untrustedPair = await createKeyPair(folder, hostNames)
  const tls = await createKeyPair(folder, hostNames)
  const malfunctions = new Map<string, Malfunction>()
  const webhooks = new Map([['/inject', injectSidecar]])
  const apiResponses = new Map<string, () => object>()
  const podServer = createTlsServer({
    ...tls,
    SNICallback: (host, done) =>
      done(
        null,
        malfunctions.get(host) === 'untrustedCertificate' ? createSecureContext(untrustedPair) : undefined,
      ),
  })
  podServer.on('request', async (request, response) => {
    const malfunction = malfunctions.get(request.headers.host?.split(':')[0] ?? '')
    const body = await respond(request, webhooks, apiResponses).catch(() => undefined)
    const code = malfunction === 'http500' ? 500 : body ? 200 : 404
    // A reused connection would outlive its Pod.
    response.writeHead(code, { 'content-type': 'application/json', connection: 'close' })
    response.end(malfunction ? 'unavailable' : JSON.stringify(body))
  })
  // The same server also responds in the kubelet's place, but only to port forwards.
  podServer.on('upgrade', (request, socket, head) => {
    if (!request.url?.startsWith('/portForward/')) socket.destroy()
    else
      servePortForward(
        request,
        socket,
        head,
        (port, stream) => listeningPorts.test(`:${port}`) && podServer.emit('connection', stream),
      )
  })
  let isPodRunning: PodCheck = () => Promise.resolve(true)
  const proxy = createServer().on('connect', async (request, socket) => {
    socket.on('error', () => socket.destroy())
    const [ip = '', port] = (request.url ?? '').split(':')
    if (ip === nodeAddress || (listeningPorts.test(`:${port}`) && (await isPodRunning(ip))))
      socket.write('HTTP/1.1 200 OK\r\n\r\n', () => podServer.emit('connection', socket))
    else socket.end('HTTP/1.1 502 connection refused\r\n\r\n')
  })
  const deadServer = createServer().on('connection', socket => socket.destroy())
  await once(deadServer.listen(0, '127.0.0.1'), 'listening')
  const udsName = join(folder, 'egress')
  await once(proxy.listen(udsName), 'listening')
  const connection = { proxyProtocol: 'HTTPConnect', transport: { uds: { udsName } } }
  const configuration = {
    apiVersion: 'apiserver.k8s.io/v1beta1',
    kind: 'EgressSelectorConfiguration',
    egressSelections: [{ name: 'cluster', connection }],
  }
  await writeFile(`${udsName}.json`, JSON.stringify(configuration))
  const kubeletCa = join(folder, 'kubelet-ca.crt')
  await writeFile(kubeletCa, tls.cert)
  return {
    apiServerFlags: [
      `--egress-selector-config-file=${udsName}.json`,
      `--kubelet-certificate-authority=${kubeletCa}`,
    ],
    webhooks,
    apiResponses,
    tls,
    otherCa: untrustedPair.cert,
    malfunctions,
    deadUrl: `https://127.0.0.1:${(deadServer.address() as AddressInfo).port}`,
    setPodCheck: check => {
      isPodRunning = check
    },
    close: () => {
      proxy.close()
      deadServer.close()
    },
  }
}
