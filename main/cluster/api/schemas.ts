import { LRUCache } from 'lru-cache'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { KindSchema } from '#shared/ipc/index.ts'
import { apiVersionOf, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

type Schemas = Readonly<Record<string, unknown>>

/** Each document is a few MB, and only a few group versions are in use at a time. */
const keptDocuments = 6

/**
 * Subresource kinds (Scale, Eviction, TokenRequest) are defined in their parent resource's document instead
 * of their own group's. The core document contains all of them.
 */
const coreDocument = 'api/v1'

/** Lazily loads a server's OpenAPI v3 documents, one per group version. */
export class OpenApiSchemas {
  readonly #session: ClusterSession
  /** Keyed by URL, which includes the document's hash, so a changed document is a cache miss. */
  readonly #documents = new LRUCache<string, Promise<Schemas>>({ max: keptDocuments })

  constructor(session: ClusterSession) {
    this.#session = session
  }

  /** @throws AppError `gone` when the server has no schema for the kind. */
  async schema(group: string, version: string, kind: string): Promise<KindSchema> {
    const own = `${group === '' ? 'api' : `apis/${group}`}/${version}`
    const index = fieldsOf(fieldsOf(await this.#json('/openapi/v3')).paths)
    const isServed = Object.hasOwn(index, own)
    for (const key of isServed ? new Set([own, coreDocument]) : []) {
      const url = stringOf(fieldsOf(index[key]).serverRelativeURL)
      const schemas = url === '' ? {} : await this.#document(url)
      const root = Object.keys(schemas).find(name => describes(schemas[name], group, version, kind))
      if (root !== undefined) return { root, schemas: withReferences(schemas, root) }
    }
    throw noSchema(group, version, kind)
  }

  #document(url: string): Promise<Schemas> {
    const known = this.#documents.get(url)
    if (known !== undefined) return known
    const reading = this.#json(url).then(document =>
      fieldsOf(fieldsOf(fieldsOf(document).components).schemas),
    )
    this.#documents.set(url, reading)
    reading.catch(() => this.#documents.delete(url))
    return reading
  }

  async #json(url: string): Promise<unknown> {
    const [path = '', search = ''] = url.split('?')
    const response = await this.#session.request({
      method: 'GET',
      path,
      query: Object.fromEntries(new URLSearchParams(search)),
      accept: 'application/json',
      purpose: 'read the OpenAPI schemas',
    })
    return response.json()
  }
}

function noSchema(group: string, version: string, kind: string): AppError {
  return new AppError({
    kind: 'gone',
    message: `The API server has no OpenAPI schema for ${kind} in ${apiVersionOf({ group, version })}.`,
  })
}

function describes(schema: unknown, group: string, version: string, kind: string): boolean {
  return listOf(fieldsOf(schema)['x-kubernetes-group-version-kind']).some(entry => {
    const fields = fieldsOf(entry)
    return fields.group === group && fields.version === version && fields.kind === kind
  })
}

const prefix = '#/components/schemas/'

/** Returns the root schema and all schemas that it references transitively. */
function withReferences(schemas: Schemas, root: string): Schemas {
  const found: Record<string, unknown> = Object.create(null) as Record<string, unknown>
  const waiting = [root]
  for (let name = waiting.pop(); name !== undefined; name = waiting.pop()) {
    if (name in found || !Object.hasOwn(schemas, name)) continue
    found[name] = schemas[name]
    collectReferences(schemas[name], waiting)
  }
  return { ...found }
}

function collectReferences(value: unknown, into: string[]): void {
  if (Array.isArray(value)) {
    for (const item of value) collectReferences(item, into)
  } else if (typeof value === 'object' && value !== null) {
    for (const [key, item] of Object.entries(value)) {
      if (key === '$ref' && typeof item === 'string' && item.startsWith(prefix))
        into.push(item.slice(prefix.length))
      else collectReferences(item, into)
    }
  }
}
