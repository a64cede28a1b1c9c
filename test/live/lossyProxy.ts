/** An API server proxy that records writes and injects network faults. */
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'

export interface LossyProxy {
  readonly kubeconfig: string
  /** Writes that reached the server, excluding dry runs, as `METHOD path`. */
  readonly writes: string[]
  /** Forwards the next write whose URL contains `path`, then disconnects without responding. */
  dropNextResponse(path: string): void
  /** Disconnects the next write whose URL contains `path` without forwarding it. */
  dropNextRequest(path: string): void
  /** Leaves the next matching write pending without forwarding it. */
  stallNextRequest(path: string, onStalled: () => void): void
  stop(): void
}

export async function startLossyProxy(cluster: Cluster): Promise<LossyProxy> {
  const { users } = parse(readFileSync(cluster.tokenKubeconfig, 'utf8')) as {
    users: [{ user: { token: string } }]
  }
  const target = new URL(cluster.server)
  const writes: string[] = []
  let nextFault: {
    readonly path: string
    readonly action: 'dropResponse' | 'dropRequest' | 'stall'
    readonly onStalled?: () => void
  } | null = null
  const handle = (incoming: IncomingMessage, outgoing: ServerResponse): void => {
    const { method = 'GET', url = '/', headers } = incoming
    const isWrite = method !== 'GET' && !url.includes('dryRun=All') && !url.includes('reviews')
    const fault = isWrite && nextFault !== null && url.includes(nextFault.path) ? nextFault : null
    if (fault !== null) nextFault = null
    if (fault?.action === 'dropRequest') {
      incoming.socket.destroy()
      return
    }
    if (fault?.action === 'stall') {
      fault.onStalled?.()
      return
    }
    if (isWrite) writes.push(`${method} ${url.split('?')[0]}`)
    const upstream = request(
      {
        host: target.hostname,
        port: target.port,
        method,
        path: url,
        ca: cluster.caPem,
        headers: { ...headers, host: target.host, authorization: `Bearer ${users[0].user.token}` },
      },
      response => {
        if (fault?.action === 'dropResponse') {
          response.resume()
          response.on('end', () => incoming.socket.destroy())
          return
        }
        outgoing.writeHead(response.statusCode ?? 500, response.headers)
        response.pipe(outgoing)
      },
    )
    upstream.on('error', () => incoming.socket.destroy())
    incoming.on('close', () => {
      if (!incoming.complete) upstream.destroy()
    })
    outgoing.on('close', () => upstream.destroy())
    incoming.pipe(upstream)
  }
  const server = createServer(handle)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  const kubeconfig = `${cluster.dir}/lossy-proxy-${port}.kubeconfig`
  writeFileSync(kubeconfig, buildKubeconfig(port), { mode: 0o600 })
  return {
    kubeconfig,
    writes,
    dropNextResponse: path => {
      nextFault = { path, action: 'dropResponse' }
    },
    dropNextRequest: path => {
      nextFault = { path, action: 'dropRequest' }
    },
    stallNextRequest: (path, onStalled) => {
      nextFault = { path, action: 'stall', onStalled }
    },
    stop: () => {
      server.closeAllConnections()
      server.close()
    },
  }
}

function buildKubeconfig(port: number): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'lossy-proxy',
    clusters: [{ name: 'lossy-proxy', cluster: { server: `http://127.0.0.1:${port}` } }],
    users: [{ name: 'lossy-proxy', user: {} }],
    contexts: [
      { name: 'lossy-proxy', context: { cluster: 'lossy-proxy', user: 'lossy-proxy', namespace: 'default' } },
    ],
  })
}
