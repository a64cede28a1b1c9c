/** The sample cluster with one fault: behind a loopback proxy, or as a snapshot. */

import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { json } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import type { KubeObject } from '#shared/kube/index.ts'

export interface Fault {
  readonly type: 'forbid' | 'outage' | 'corrupt' | 'delay'
  /** A plural resource name, or an API group for an outage. A delay also accepts `/metrics` and `/apis/GROUP`. */
  readonly target: string
  readonly onDelay?: () => void
}

/** Longer than the debounce of any view, so that each view computes a value without the delayed kind. */
const delayMs = 1000

const resourcePath = /^\/(?:api|apis\/([^/]+))\/[^/?]+(?:(?:\/namespaces\/[^/?]+)?\/([^/?]+))?/

export async function startProxy(socketPath: string, fault?: Fault) {
  const delayed = fault?.type === 'delay' ? fault.target : null
  const delay = (): Promise<void> => {
    fault?.onDelay?.()
    return setTimeout(delayMs)
  }
  const server = createServer(async (incoming, response) => {
    const { url: path = '', method } = incoming
    const [, group, resource] = resourcePath.exec(path) ?? []
    if (delayed === (resource ?? (group ? `/apis/${group}` : path))) await delay()
    // The sample cluster has no metrics, so its problem list would always be incomplete.
    if (path === '/metrics') return void response.end('process_start_time_seconds 1\n')
    if (fault && delayed === null && fault.target === (fault.type === 'forbid' ? resource : group)) {
      const [code, reason] = fault.type === 'forbid' ? [403, 'Forbidden'] : [503, 'ServiceUnavailable']
      response.writeHead(code, { 'content-type': 'application/json' })
      response.end(
        JSON.stringify({
          kind: 'Status',
          status: 'Failure',
          code,
          reason,
          message: `${fault.target}: ${reason}`,
        }),
      )
      return
    }
    const headers = { ...incoming.headers, 'accept-encoding': 'identity' }
    // Aggregated discovery has no request for a single group.
    if (delayed?.startsWith('/apis/') && /^\/apis?(\?|$)/.test(path)) headers.accept = 'application/json'
    const outgoing = request({ socketPath, path, method, headers }, async upstream => {
      if (fault?.type === 'outage' && /^\/apis(\?|$)/.test(path)) {
        const discovery = (await json(upstream)) as {
          items: { metadata: { name: string }; versions: object[] }[]
        }
        for (const item of discovery.items.filter(entry => entry.metadata.name === fault.target))
          item.versions = item.versions.map(entry => ({ ...entry, resources: [], freshness: 'Stale' }))
        response
          .writeHead(200, { 'content-type': upstream.headers['content-type'] })
          .end(JSON.stringify(discovery))
        return
      }
      response.writeHead(upstream.statusCode ?? 500, upstream.headers).flushHeaders()
      if (response.destroyed) upstream.destroy()
      else pipeline(upstream, response, () => undefined)
    })
    incoming.pipe(outgoing).on('error', () => response.destroy())
  })
  // The engine shares this process. On a busy machine, it could reuse a connection that is about to time out.
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    close: () => server.close().closeAllConnections(),
  }
}

/** Writes one file for each resource. The corrupt one is cut off in the middle. */
export function writeSnapshot(
  folder: string,
  objects: ReadonlyMap<string, readonly KubeObject[]>,
  fault?: Fault,
): void {
  mkdirSync(folder)
  for (const [resource, items] of objects) {
    const text = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' })
    writeFileSync(
      join(folder, `${resource}.json`),
      resource === fault?.target ? text.slice(0, text.length / 2) : text,
    )
  }
}
