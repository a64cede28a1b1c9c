import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer, request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { parse } from 'yaml'
import type { Cluster } from '../cluster/harness/index.ts'
import { startNginx } from './nginx.ts'
import { type PemPair, TestCa } from './session/certificates.ts'

/** A reverse proxy in front of the test cluster. */
export interface Gateway {
  readonly kubeconfig: string
  stop(): Promise<void>
}

/** Passes a response of the API server on to the client. */
export type Relay = (upstream: IncomingMessage, response: ServerResponse, url: URL) => void

function sendHeaders(upstream: IncomingMessage, response: ServerResponse): void {
  response.writeHead(upstream.statusCode ?? 502, upstream.headers).flushHeaders()
}

export const passThrough: Relay = (upstream, response) => {
  sendHeaders(upstream, response)
  upstream.pipe(response)
}

/** Sends the headers immediately and the body when it is complete, so a watch looks healthy and quiet. */
export const bufferBody: Relay = (upstream, response) => {
  sendHeaders(upstream, response)
  upstream.toArray().then(
    chunks => response.end(Buffer.concat(chunks)),
    () => response.destroy(),
  )
}

export const dropBookmarks: Relay = (upstream, response, url) => {
  if (!url.searchParams.has('watch')) return passThrough(upstream, response, url)
  sendHeaders(upstream, response)
  createInterface(upstream)
    .on('line', line => line.includes('"BOOKMARK"') || response.write(`${line}\n`))
    .on('close', () => response.end())
    .on('error', () => response.destroy())
}

/** @param relay `nginx` starts a real nginx with only `proxy_pass` */
export async function startGateway(cluster: Cluster, relay: Relay | 'nginx'): Promise<Gateway> {
  const ca = new TestCa()
  const tls = ca.issue('IP:127.0.0.1')
  const { url, stop } = await (relay === 'nginx'
    ? startNginx({ upstream: cluster.server, tls })
    : startRelay(cluster, tls, relay))
  const config = parse(await readFile(cluster.tokenKubeconfig, 'utf8'))
  config.clusters[0].cluster = { server: url, 'certificate-authority-data': btoa(ca.pair.cert) }
  const kubeconfig = join(cluster.dir, `gateway-${new URL(url).port}.kubeconfig`)
  await writeFile(kubeconfig, JSON.stringify(config))
  return { kubeconfig, stop }
}

async function startRelay(cluster: Cluster, tls: PemPair, relay: Relay): ReturnType<typeof startNginx> {
  const server = createServer(tls, (incoming, response) => {
    const url = new URL(`${cluster.server}${incoming.url}`)
    const options = { method: incoming.method, headers: incoming.headers, ca: cluster.caPem }
    const outgoing = request(url, options, upstream => relay(upstream, response, url))
    incoming.pipe(outgoing).on('error', () => response.destroy())
    response.on('close', () => response.writableEnded || outgoing.destroy())
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: async () => {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}
