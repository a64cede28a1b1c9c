import type { ApiClient } from '#main/cluster/api/index.ts'
import type { KindSchema } from '#shared/ipc/index.ts'
import { type KubeObject, parseApiVersion } from '#shared/kube/index.ts'

export type SchemaLookup = (object: Pick<KubeObject, 'apiVersion' | 'kind'>) => Promise<KindSchema | null>

/** Returns a cached schema lookup, which resolves to null for a kind without a schema. */
export function createSchemaLookup(api: ApiClient): SchemaLookup {
  const schemas = new Map<string, Promise<KindSchema | null>>()
  return ({ apiVersion, kind }) => {
    const key = `${apiVersion}/${kind}`
    const cached = schemas.get(key)
    if (cached !== undefined) return cached
    const { group, version } = parseApiVersion(apiVersion)
    const promise = api.schema(group, version, kind).catch(() => null)
    schemas.set(key, promise)
    return promise
  }
}
