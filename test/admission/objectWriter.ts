import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { customResources, locateObject, toApiPath } from './apiPath.ts'
import { fieldsOf, listOf, textOf } from './json.ts'
import type { ApiServer, ApiServerResponse } from './server.ts'

const timeoutMs = 30_000

/** Maps items with at most `limit` calls in flight. Results keep the input order. */
export async function inParallel<T, R>(
  items: readonly T[],
  limit: number,
  run: (item: T) => Promise<R>,
): Promise<readonly R[]> {
  const results = new Map<number, R>()
  const queue = items.entries()
  const worker = async (): Promise<void> => {
    for (const [index, item] of queue) results.set(index, await run(item))
  }
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, worker))
  return items.map((_, index) => results.get(index) as R)
}

/** Polls until `isDone`. On timeout, throws with the description and the last result. */
export async function until<T>(
  description: string,
  poll: () => Promise<T>,
  isDone: (result: T) => boolean,
): Promise<T> {
  const deadline = performance.now() + timeoutMs
  for (;;) {
    const result = await poll()
    if (isDone(result)) return result
    if (performance.now() > deadline)
      throw new Error(`${description}: ${JSON.stringify(result).slice(0, 1000)}`)
    await sleep(50)
  }
}

/** Creates or replaces objects on a test API server. */
export class ObjectWriter {
  readonly #server: ApiServer
  #resources: readonly ResourceInfo[]

  constructor(server: ApiServer, resources: readonly ResourceInfo[]) {
    this.#server = server
    this.#resources = resources
  }

  /** The initially served resources, plus those of CRDs written since. */
  get resources(): readonly ResourceInfo[] {
    return this.#resources
  }

  /** @throws if the object is invalid, or is still rejected after the timeout */
  async put(object: KubeObject): Promise<void> {
    if (object.kind === 'CustomResourceDefinition')
      this.#resources = [...this.#resources, ...customResources([object])]
    const location = locateObject(object, this.#resources)
    if (location === null)
      throw new Error(`the API server does not serve ${object.apiVersion} ${object.kind}`)
    const { name, ...collection } = location
    const write = async (): Promise<ApiServerResponse> => {
      const created = await this.#server.call('POST', toApiPath(collection), { body: object })
      if (created.code !== 409) return created
      const stored = await this.#server.read(toApiPath(location))
      const { resourceVersion } = stored?.metadata ?? {}
      return await this.#server.call('PUT', toApiPath(location), {
        body: { ...object, metadata: { ...object.metadata, resourceVersion } },
      })
    }
    // New CRDs and namespaces take a moment to become usable.
    const { code, body } = await until(
      `${object.kind} ${name}`,
      write,
      result => result.code < 400 || result.code === 400 || result.code === 422,
    )
    if (code >= 400) throw new Error(`${object.kind} ${name}: ${textOf(fieldsOf(body).message)}`)
    if (object.kind === 'CustomResourceDefinition') await this.#waitUntilEstablished(toApiPath(location))
  }

  async remove(object: KubeObject): Promise<void> {
    const location = locateObject(object, this.#resources)
    if (location !== null) await this.#server.call('DELETE', toApiPath(location))
  }

  async #waitUntilEstablished(path: string): Promise<void> {
    await until(
      `${path} is established`,
      () => this.#server.read(path),
      crd =>
        listOf(fieldsOf(crd?.status).conditions).some(
          condition =>
            textOf(fieldsOf(condition).type) === 'Established' &&
            textOf(fieldsOf(condition).status) === 'True',
        ),
    )
  }
}
