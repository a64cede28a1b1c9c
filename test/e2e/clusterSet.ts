/** Starts a mix of healthy and failing fake clusters on loopback, for e2e and live tests. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer as createHttpServer, request, type Server, type ServerResponse } from 'node:http'
import { createServer, type Server as NetServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startFakeCluster } from '../bench/product.ts'

export type FailureMode =
  /** Accepts connections but never responds. */
  | 'silent'
  /** Refuses connections. */
  | 'refusing'
  /** Responds with 401 to every request. */
  | 'unauthorized'
  /** The exec plugin hangs without returning credentials. */
  | 'hungPlugin'
  /** Responds with 403 for pods and serves everything else. */
  | 'denying'
  /** Responds with 404 for pods and serves everything else. */
  | 'notFound'

/** A context backed by a healthy fake cluster, a failing one, or a custom server. */
export type ClusterSpec = { readonly name: string } & (
  | { readonly pods: number }
  | { readonly failure: FailureMode }
  | { readonly cluster: object; readonly user: object }
)

export interface ClusterSet {
  /** For `KUBECONFIG`. */
  readonly kubeconfig: string
  /** Rewrites the kubeconfig to contain only these contexts. */
  retainContexts(names: readonly string[]): Promise<void>
  stop(): Promise<void>
}

export async function startClusterSet(specs: readonly ClusterSpec[]): Promise<ClusterSet> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-clusters-'))
  const cleanups: (() => Promise<void>)[] = []
  const pool = new ServerPool(folder, cleanups)
  const entries: KubeconfigEntry[] = []
  for (const spec of specs) entries.push({ name: spec.name, ...(await pool.createEntry(spec)) })
  const kubeconfig = join(folder, 'config')
  const write = (selected: readonly KubeconfigEntry[]) => writeFile(kubeconfig, kubeconfigText(selected))
  await write(entries)
  return {
    kubeconfig,
    retainContexts: names => write(entries.filter(({ name }) => names.includes(name))),
    stop: async () => {
      for (const stop of cleanups) await stop()
      await rm(folder, { recursive: true, force: true })
    },
  }
}

interface KubeconfigEntry {
  readonly name: string
  readonly cluster: object
  readonly user: object
}

function kubeconfigText(entries: readonly KubeconfigEntry[]): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: entries.map(({ name, cluster }) => ({ name, cluster })),
    users: entries.map(({ name, user }) => ({ name, user })),
    contexts: entries.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
  })
}

/** Starts the servers behind the contexts, sharing one per failure mode. */
class ServerPool {
  readonly #folder: string
  readonly #cleanups: (() => Promise<void>)[]
  readonly #ports = new Map<FailureMode, Promise<number>>()

  constructor(folder: string, cleanups: (() => Promise<void>)[]) {
    this.#folder = folder
    this.#cleanups = cleanups
  }

  async createEntry(spec: ClusterSpec): Promise<Omit<KubeconfigEntry, 'name'>> {
    if ('cluster' in spec) return { cluster: spec.cluster, user: spec.user }
    if ('pods' in spec) return { cluster: { server: await this.#startHealthy(spec.pods) }, user: {} }
    switch (spec.failure) {
      case 'refusing':
        return { cluster: { server: 'http://127.0.0.1:1' }, user: {} }
      case 'hungPlugin':
        return {
          cluster: { server: `https://127.0.0.1:${await this.#getPort('silent')}` },
          user: { exec: await this.#writePlugin() },
        }
      default:
        return { cluster: { server: `http://127.0.0.1:${await this.#getPort(spec.failure)}` }, user: {} }
    }
  }

  async #startHealthy(podCount: number): Promise<string> {
    const backend = await startFakeCluster(podCount)
    this.#cleanups.push(() => backend.stop())
    return backend.server
  }

  async #writePlugin(): Promise<object> {
    const command = join(this.#folder, 'sleeping-plugin')
    await writeFile(command, '#!/bin/sh\nexec sleep 600\n', { mode: 0o755 })
    return { apiVersion: 'client.authentication.k8s.io/v1', command, interactiveMode: 'Never' }
  }

  #getPort(failure: FailureMode): Promise<number> {
    const port = this.#ports.get(failure) ?? this.#startFailing(failure)
    this.#ports.set(failure, port)
    return port
  }

  async #startFailing(failure: FailureMode): Promise<number> {
    if (failure === 'silent') return this.#listenOnFreePort(createServer())
    if (failure === 'unauthorized')
      return this.#listenOnFreePort(
        createHttpServer((_request, response) => sendError(response, 401, 'Unauthorized')),
      )
    const backend = new URL(await this.#startHealthy(20))
    const [status, reason] = failure === 'denying' ? [403, 'Forbidden'] : [404, 'NotFound']
    return this.#listenOnFreePort(
      createHttpServer((incoming, response) => {
        if (/^\/api\/v1\/(namespaces\/[^/]+\/)?pods/.test(incoming.url ?? '')) {
          sendError(response, status as number, reason as string)
          return
        }
        const upstream = request(
          {
            host: backend.hostname,
            port: backend.port,
            path: incoming.url,
            method: incoming.method,
            headers: incoming.headers,
          },
          upstreamResponse => {
            response.writeHead(upstreamResponse.statusCode ?? 500, upstreamResponse.headers)
            upstreamResponse.pipe(response)
          },
        )
        // Either side can disconnect first.
        upstream.on('error', () => response.destroy())
        response.on('close', () => upstream.destroy())
        incoming.pipe(upstream)
      }),
    )
  }

  async #listenOnFreePort(server: NetServer | Server): Promise<number> {
    const sockets = new Set<Socket>()
    server.on('connection', (socket: Socket) => {
      sockets.add(socket)
      socket.on('error', () => undefined)
      socket.on('close', () => sockets.delete(socket))
      if (server.listenerCount('request') === 0) socket.resume()
    })
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    this.#cleanups.push(
      () =>
        new Promise(resolve => {
          for (const socket of sockets) socket.destroy()
          server.close(() => resolve())
        }),
    )
    const address = server.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  }
}

function sendError(response: ServerResponse, code: number, reason: string): void {
  response.writeHead(code, { 'content-type': 'application/json' })
  response.end(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Status',
      status: 'Failure',
      code,
      reason,
      message: reason === 'Forbidden' ? 'pods is forbidden' : `the server responded with ${code}`,
    }),
  )
}
