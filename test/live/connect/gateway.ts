import { once } from 'node:events'
import http, { type IncomingMessage, type ServerResponse } from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import type { Cluster } from '../../cluster/harness/index.ts'
import type { PemPair } from '../../support/session/certificates.ts'

/** Forwards the request as the cluster admin. `respond` may take over the response. */
type Forward = (respond?: (upstream: IncomingMessage) => void) => void
export type Route = (request: IncomingMessage, response: ServerResponse, forward: Forward) => unknown

/** A scriptable reverse proxy on loopback. Without `tls`, it serves plain HTTP. */
export async function startGateway(
  cluster: Cluster,
  tls: PemPair | null,
  route: Route,
): Promise<{ readonly url: string; stop(): void }> {
  const handle = (request: IncomingMessage, response: ServerResponse): unknown =>
    route(request, response, respond => {
      const { host: _host, 'accept-encoding': _encoding, ...headers } = request.headers
      const options = {
        method: request.method,
        ca: cluster.caPem,
        headers: { ...headers, authorization: 'Bearer admin-token' },
      }
      const outgoing = https.request(cluster.server + request.url, options, upstream => {
        upstream.on('error', () => response.destroy())
        if (respond) return respond(upstream)
        response.writeHead(upstream.statusCode ?? 502, upstream.headers).flushHeaders()
        upstream.pipe(response)
      })
      response.on('close', () => response.writableEnded || outgoing.destroy())
      request.pipe(outgoing.on('error', () => response.destroy()))
    })
  const server = tls ? https.createServer(tls, handle) : http.createServer(handle)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `${tls ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => server.close().closeAllConnections(),
  }
}
