/** Direct requests to the API server, which share no connection or client code with Gatehouse. */
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { Agent, request } from 'node:https'
import { createInterface } from 'node:readline'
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

type PatchType = 'json-patch+json' | 'merge-patch+json' | 'apply-patch+yaml'

interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'ERROR'
  readonly object: KubeObject
}

class ResponseError extends Error {}

/** Returns the API server's error response, or undefined on success. Connection errors are thrown. */
export async function rejectionOf(response: Promise<unknown>): Promise<string | undefined> {
  try {
    await response
    return undefined
  } catch (error) {
    if (error instanceof ResponseError) return error.message
    throw error
  }
}

export class Api {
  readonly #server: string
  readonly #agent: Agent

  constructor(cluster: Cluster) {
    this.#server = cluster.server
    this.#agent = new Agent({ ca: cluster.caPem, keepAlive: true })
  }

  async #open(method: string, path: string, type: string, body?: object): Promise<IncomingMessage> {
    const headers = { authorization: 'Bearer admin-token', 'content-type': type }
    const outgoing = request(this.#server + path, { method, headers, agent: this.#agent })
    const [response] = await once(outgoing.end(JSON.stringify(body)), 'response')
    if (response.statusCode >= 300) throw new ResponseError(`${method} ${path}: ${await text(response)}`)
    return response
  }

  /** Throws the API server's response unless the request succeeds. */
  async send(
    method: string,
    path: string,
    body?: object,
    patchType: PatchType = 'json-patch+json',
  ): Promise<KubeObject> {
    const type = `application/${method === 'PATCH' ? patchType : 'json'}`
    return JSON.parse(await text(await this.#open(method, path, type, body)))
  }

  async *watch(path: string, resourceVersion: string): AsyncGenerator<WatchEvent> {
    const input = await this.#open(
      'GET',
      `${path}?watch=true&resourceVersion=${resourceVersion}`,
      'application/json',
    )
    for await (const line of createInterface({ input })) yield JSON.parse(line)
  }

  /** Ends open watches, which would delay the API server's shutdown. */
  close(): void {
    this.#agent.destroy()
  }

  create(object: KubeObject): Promise<KubeObject> {
    return this.send('POST', collectionPath(object), object)
  }

  dryRun(object: KubeObject): Promise<KubeObject> {
    return this.send('POST', `${collectionPath(object)}?dryRun=All`, object)
  }

  async list(path: string): Promise<readonly KubeObject[]> {
    return (await this.send('GET', path)).items as KubeObject[]
  }
}
