import { LRUCache } from 'lru-cache'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { KindSchema } from '#shared/ipc/index.ts'
import { apiVersionOf, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'
import { getJson } from './getJson.ts'

type Schemas = Readonly<Record<string, unknown>>

/** Each document is a few MB, and only a few group versions are in use at a time. */
const maxCachedDocuments = 6

/**
 * Subresource kinds (Scale, Eviction, TokenRequest) are defined in their parent resource's document instead
 * of their own group's. The core document contains all of them.
 */
const coreGroupPath = 'api/v1'
const purpose = 'read the OpenAPI schemas'

/** Lazily loads a server's OpenAPI v3 documents, one per group version. */
export class OpenApiSchemas {
  readonly #session: ClusterSession
  /** Keyed by URL, which includes the document's hash, so a changed document is a cache miss. */
  readonly #documents = new LRUCache<string, Promise<Schemas>>({ max: maxCachedDocuments })

  constructor(session: ClusterSession) {
    this.#session = session
  }

  /** @throws AppError `gone` when the server has no schema for the kind. */
  async getSchema(group: string, version: string, kind: string): Promise<KindSchema> {
    const groupPath = `${group === '' ? 'api' : `apis/${group}`}/${version}`
    const index = fieldsOf(fieldsOf(await getJson({ session: this.#session }, '/openapi/v3', purpose)).paths)
    const isServed = Object.hasOwn(index, groupPath)
    for (const key of isServed ? new Set([groupPath, coreGroupPath]) : []) {
      const url = stringOf(fieldsOf(index[key]).serverRelativeURL)
      const schemas = url === '' ? {} : await this.#loadDocument(url)
      const root = Object.keys(schemas).find(name => describesKind(schemas[name], group, version, kind))
      if (root !== undefined) return { root, schemas: withReferences(schemas, root) }
    }
    const apiVersion = apiVersionOf({ group, version })
    throw appError('gone', `The API server has no OpenAPI schema for ${kind} in ${apiVersion}.`)
  }

  #loadDocument(url: string): Promise<Schemas> {
    const cached = this.#documents.get(url)
    if (cached !== undefined) return cached
    const promise = getJson({ session: this.#session }, url, purpose).then(document =>
      fieldsOf(fieldsOf(fieldsOf(document).components).schemas),
    )
    this.#documents.set(url, promise)
    promise.catch(() => this.#documents.delete(url))
    return promise
  }
}

function describesKind(schema: unknown, group: string, version: string, kind: string): boolean {
  return listOf(fieldsOf(schema)['x-kubernetes-group-version-kind']).some(entry => {
    const fields = fieldsOf(entry)
    return fields.group === group && fields.version === version && fields.kind === kind
  })
}

const refPrefix = '#/components/schemas/'

/** Returns the root schema and all schemas that it references transitively. */
function withReferences(schemas: Schemas, root: string): Schemas {
  const result: Record<string, unknown> = Object.create(null) as Record<string, unknown>
  const stack = [root]
  for (let name = stack.pop(); name !== undefined; name = stack.pop()) {
    if (name in result || !Object.hasOwn(schemas, name)) continue
    result[name] = schemas[name]
    collectReferences(schemas[name], stack)
  }
  return { ...result }
}

function collectReferences(value: unknown, names: string[]): void {
  if (typeof value !== 'object' || value === null) return
  for (const [key, item] of Object.entries(value)) {
    if (key === '$ref' && typeof item === 'string' && item.startsWith(refPrefix))
      names.push(item.slice(refPrefix.length))
    else collectReferences(item, names)
  }
}
