/** An API server proxy that records writes and injects network faults. */
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'

export interface AnswerThief {
  readonly kubeconfig: string
  /** Writes that reached the server, excluding dry runs, as `METHOD path`. */
  readonly writes: string[]
  /** Forwards the next write whose URL contains `path`, then disconnects without responding. */
  stealNext(path: string): void
  /** Disconnects the next write whose URL contains `path` without forwarding it. */
  dropNext(path: string): void
  /** Leaves the next matching write pending without forwarding it. */
  holdNext(path: string, held: () => void): void
  stop(): void
}

export async function startThief(cluster: Cluster): Promise<AnswerThief> {
  const { users } = parse(readFileSync(cluster.tokenKubeconfig, 'utf8')) as {
    users: [{ user: { token: string } }]
  }
  const target = new URL(cluster.server)
  const writes: string[] = []
  let next: {
    readonly path: string
    readonly act: 'steal' | 'drop' | 'hold'
    readonly held?: () => void
  } | null = null
  const handle = (incoming: IncomingMessage, answer: ServerResponse): void => {
    const { method = 'GET', url = '/', headers } = incoming
    const isWrite = method !== 'GET' && !url.includes('dryRun=All') && !url.includes('reviews')
    const fault = isWrite && next !== null && url.includes(next.path) ? next : null
    if (fault !== null) next = null
    if (fault?.act === 'drop') {
      incoming.socket.destroy()
      return
    }
    if (fault?.act === 'hold') {
      fault.held?.()
      return
    }
    if (isWrite) writes.push(`${method} ${url.split('?')[0]}`)
    const upstream = request(
      {
        ...{ host: target.hostname, port: target.port, method, path: url, ca: cluster.caPem },
        headers: { ...headers, host: target.host, authorization: `Bearer ${users[0].user.token}` },
      },
      response => {
        if (fault?.act === 'steal') {
          response.resume()
          response.on('end', () => incoming.socket.destroy())
          return
        }
        answer.writeHead(response.statusCode ?? 500, response.headers)
        response.pipe(answer)
      },
    )
    upstream.on('error', () => incoming.socket.destroy())
    incoming.on('close', () => {
      if (!incoming.complete) upstream.destroy()
    })
    answer.on('close', () => upstream.destroy())
    incoming.pipe(upstream)
  }
  const server = createServer(handle)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  const kubeconfig = `${cluster.dir}/thief-${port}.kubeconfig`
  writeFileSync(kubeconfig, kubeconfigOf(port), { mode: 0o600 })
  return {
    ...{ kubeconfig, writes },
    stealNext: path => {
      next = { path, act: 'steal' }
    },
    dropNext: path => {
      next = { path, act: 'drop' }
    },
    holdNext: (path, held) => {
      next = { path, act: 'hold', held }
    },
    stop: () => {
      server.closeAllConnections()
      server.close()
    },
  }
}

function kubeconfigOf(port: number): string {
  return JSON.stringify({
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'thief' },
    clusters: [{ name: 'thief', cluster: { server: `http://127.0.0.1:${port}` } }],
    users: [{ name: 'thief', user: {} }],
    contexts: [{ name: 'thief', context: { cluster: 'thief', user: 'thief', namespace: 'default' } }],
  })
}
