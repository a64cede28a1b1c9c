/** The conversion webhook of the Database CRD. It runs in the test process. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { promisify } from 'node:util'
import type { Cluster } from '../../cluster/harness/index.ts'

export interface KeyPair {
  readonly cert: string
  readonly key: string
}

export interface Review {
  readonly request: {
    readonly uid: string
    readonly desiredAPIVersion: string
    readonly objects: readonly { readonly spec?: Readonly<Record<string, unknown>> }[]
  }
}

const service = { namespace: 'data', name: 'database-operator' }

/** A self-signed certificate, valid for ten years, for the webhook and the Gateway. */
export async function createKeyPair(
  folder: string,
  hosts: readonly string[] = [`${service.name}.${service.namespace}.svc`, 'shop.example.com'],
): Promise<KeyPair> {
  const names = [...hosts.map(host => `DNS:${host}`), 'IP:127.0.0.1'].join(',')
  const args = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=shop.example.com -addext subjectAltName=${names} -keyout tls.key -out tls.crt`
  await promisify(execFile)('openssl', args.split(' '), { cwd: folder })
  const read = (name: string): Promise<string> => readFile(join(folder, name), 'utf8')
  return { cert: await read('tls.crt'), key: await read('tls.key') }
}

export function convert({ request, ...review }: Review): object {
  const apiVersion = request.desiredAPIVersion
  const convertedObjects = request.objects.map(object => {
    const { size, replicas, ...spec } = object.spec ?? {}
    const field = apiVersion.endsWith('/v1') ? 'replicas' : 'size'
    return { ...object, apiVersion, spec: { ...spec, [field]: replicas ?? size } }
  })
  return { ...review, response: { uid: request.uid, result: { status: 'Success' }, convertedObjects } }
}

export interface ConversionWebhook {
  readonly clientConfig: object
  /** The Service and EndpointSlice that route to the webhook. */
  readonly objects: readonly object[]
}

/** The server does not keep the process alive. It is called by URL if the machine has only a loopback address. */
export async function startConversionWebhook(cluster: Cluster, tls: KeyPair): Promise<ConversionWebhook> {
  const address = cluster.webhook.serviceAddress
  const server = createServer(tls, (request, response) => {
    json(request)
      .then(review => JSON.stringify(convert(review as Review)))
      .then(
        body => response.writeHead(200, { 'content-type': 'application/json' }).end(body),
        () => response.writeHead(400).end(),
      )
  })
  server.on('connection', (socket: Socket) => socket.unref())
  await once(server.listen(0, address || '127.0.0.1').unref(), 'listening')
  const { port } = server.address() as AddressInfo
  const caBundle = btoa(tls.cert)
  if (address === '')
    return { clientConfig: { url: `https://127.0.0.1:${port}/convert`, caBundle }, objects: [] }
  return {
    clientConfig: { service: { ...service, path: '/convert' }, caBundle },
    objects: [
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: service,
        spec: { ports: [{ name: 'https', port: 443 }] },
      },
      {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: { ...service, labels: { 'kubernetes.io/service-name': service.name } },
        addressType: 'IPv4',
        endpoints: [{ addresses: [address], conditions: { ready: true } }],
        ports: [{ name: 'https', port }],
      },
    ],
  }
}
