/** Direct requests to the API server, which share no connection or client code with Gatehouse. */
import { once } from 'node:events'
import { Agent, request } from 'node:https'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Cluster } from '../../cluster/harness/index.ts'

export function collectionPath({ apiVersion, kind, metadata: { namespace } }: KubeObject): string {
  const plural = `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`
  const scope = namespace ? `/namespaces/${namespace}` : ''
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${plural}`
}

export const pathOf = (object: KubeObject): string => `${collectionPath(object)}/${object.metadata.name}`

/** Repeats `attempt` until it succeeds. Throws its last error after the timeout. */
export async function retry<Result>(
  attempt: () => Result | Promise<Result>,
  timeoutMs = 90_000,
  intervalMs = 200,
): Promise<Result> {
  const deadline = performance.now() + timeoutMs
  for (;;) {
    try {
      return await attempt()
    } catch (error) {
      if (performance.now() > deadline) throw error
      await sleep(intervalMs)
    }
  }
}

export class Api {
  readonly #server: string
  readonly #agent: Agent

  constructor(cluster: Cluster) {
    this.#server = cluster.server
    this.#agent = new Agent({ ca: cluster.caPem, keepAlive: true })
  }

  /** Throws the API server's response unless the request succeeds. PATCH sends a JSON patch. */
  async send(method: string, path: string, body?: object): Promise<KubeObject> {
    const type = method === 'PATCH' ? 'application/json-patch+json' : 'application/json'
    const headers = { authorization: 'Bearer admin-token', 'content-type': type }
    const outgoing = request(this.#server + path, { method, headers, agent: this.#agent })
    const [response] = await once(outgoing.end(JSON.stringify(body)), 'response')
    const content = await text(response)
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${content}`)
    return JSON.parse(content)
  }

  create(object: KubeObject): Promise<KubeObject> {
    return this.send('POST', collectionPath(object), object)
  }

  async list(path: string): Promise<readonly KubeObject[]> {
    return (await this.send('GET', path)).items as KubeObject[]
  }
}
