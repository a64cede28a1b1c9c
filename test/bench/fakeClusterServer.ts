/**
 * Runs the in-memory API server in its own process and exposes its socket on a loopback port, so a kubeconfig
 * can point to it. This is safe because all data is synthetic. Prints the URL as one JSON line and exits when
 * stdin closes.
 */
import { readFileSync } from 'node:fs'
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { connect, createServer as createTcpServer, type Server, type Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { parseArgs } from 'node:util'
import { parse } from 'yaml'
import type { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { admissionObjects, largeCrds } from './admissionObjects.ts'
import { applicationObjects, withNodes } from './applications.ts'
import { startBench } from './changingCluster.ts'
import { createDiscoveryGroups, ownedObjects, ownedPodRef, podMetrics } from './objects.ts'

const { values } = parseArgs({
  options: {
    pods: { type: 'string', default: '1000' },
    churn: { type: 'string', default: '0' },
    /** The number of additional objects owned by one Deployment. */
    owned: { type: 'string', default: '0' },
    /** The number of application objects to create in one namespace. */
    applications: { type: 'string', default: '0' },
    /** Set to 1 to add webhooks and admission policies. */
    admission: { type: 'string', default: '0' },
    /** The number of webhook configurations that call a missing Service. */
    missingBackends: { type: 'string', default: '2' },
    /** The number of nodes for the Pods of the applications. */
    nodes: { type: 'string', default: '0' },
    /** Set to 1 to serve pod metrics. */
    metrics: { type: 'string', default: '0' },
    /** The number of extra kinds in discovery. */
    kinds: { type: 'string', default: '0' },
    /** The number of CRDs to add, of about 50 KB each. */
    crds: { type: 'string', default: '0' },
    /** The path of a CRD manifest to serve. */
    definition: { type: 'string', default: '' },
  },
})
const podResource = { group: '', resource: 'pods' }
let activeStore: SnapshotStore | null = null
const bench = await startBench({
  pods: Number(values.pods),
  changesPerSecond: Number(values.churn),
  prepare: store => {
    activeStore = store
    const seedObjects = [
      ...ownedObjects(Number(values.owned)),
      ...withNodes(applicationObjects(Number(values.applications)), Number(values.nodes)),
    ]
    if (values.admission === '1') seedObjects.push(...admissionObjects(Number(values.missingBackends)))
    seedObjects.push(...largeCrds(Number(values.crds)))
    for (const { resource, object } of seedObjects) store.load(resource, object)
    const podsWithMetrics = values.metrics === '1' ? store.collection(podResource).list() : []
    for (const { resource, object } of podMetrics(podsWithMetrics)) store.load(resource, object)
    if (values.definition !== '')
      store.load(
        { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
        parse(readFileSync(values.definition, 'utf8')) as KubeObject,
      )
  },
})
const sockets = new Set<Socket>()
const extraKindCount = Number(values.kinds)
const proxy: Server = extraKindCount > 0 ? createDiscoveryProxy() : createTcpProxy()
proxy.listen(0, '127.0.0.1', () => {
  const address = proxy.address()
  if (typeof address !== 'object' || address === null) throw new Error('the proxy is not listening on a port')
  console.log(JSON.stringify({ server: `http://127.0.0.1:${address.port}` }))
})

// Each stdin line sets the phase of `ownedPodRef`.
createInterface({ input: process.stdin }).on('line', phase => {
  const pod = activeStore?.get(ownedPodRef.resource, ownedPodRef.namespace, ownedPodRef.name)
  if (pod) activeStore?.put(ownedPodRef.resource, { ...pod, status: { phase } })
})
process.stdin.on('end', () => {
  for (const socket of sockets) socket.destroy()
  proxy.close()
  void bench.stop().then(() => process.exit(0))
})

function createTcpProxy(): Server {
  return createTcpServer(client => {
    const server = connect(bench.socketPath)
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      sockets.add(from)
      // The process on either side can exit at any time.
      from.on('error', () => to.destroy())
      from.on('close', () => sockets.delete(from))
      from.pipe(to)
    }
    client.setNoDelay(true)
  })
}

/** Proxies the server, adding extra kinds to discovery. */
function createDiscoveryProxy(): Server {
  const server = createServer((incoming, outgoing) => forwardRequest(incoming, outgoing))
  server.on('connection', socket => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
  })
  return server
}

function forwardRequest(incoming: IncomingMessage, outgoing: ServerResponse): void {
  const { url: path = '/', method, headers } = incoming
  const upstream = request({ socketPath: bench.socketPath, path, method, headers }, response => {
    const isDiscovery = path.split('?')[0] === '/apis' && response.statusCode === 200
    if (!isDiscovery) {
      outgoing.writeHead(response.statusCode ?? 500, response.headers)
      response.pipe(outgoing)
      return
    }
    const chunks: Buffer[] = []
    response.on('data', (chunk: Buffer) => chunks.push(chunk))
    response.on('end', () => {
      const list = JSON.parse(Buffer.concat(chunks).toString()) as { items?: unknown[]; groups?: unknown[] }
      list.items?.push(...createDiscoveryGroups(extraKindCount))
      const { 'content-length': _length, ...rest } = response.headers
      outgoing.writeHead(200, rest)
      outgoing.end(JSON.stringify(list))
    })
  })
  upstream.on('error', () => outgoing.destroy())
  incoming.pipe(upstream)
}
