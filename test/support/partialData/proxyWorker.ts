/** The thread behind `startProxy`. Posts its port, and then a message for each delayed request. */

import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { pipeline } from 'node:stream'
import { json } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import type { Fault } from './faults.ts'

/** Longer than the debounce of any view, so that each view computes a value without the delayed kind. */
const delayMs = 1000

const resourcePath = /^\/(?:api|apis\/([^/]+))\/[^/?]+(?:(?:\/namespaces\/[^/?]+)?\/([^/?]+))?/

const { socketPath, fault } = workerData as { socketPath: string; fault?: Fault }
const delayed = fault?.type === 'delay' ? fault.target : null
const delay = (): Promise<void> => {
  parentPort?.postMessage('delay')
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
// On a busy machine, the engine could reuse a connection that is about to time out.
server.keepAliveTimeout = 0
await once(server.listen(0, '127.0.0.1'), 'listening')
parentPort?.postMessage((server.address() as AddressInfo).port)
