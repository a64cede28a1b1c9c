import type { ApiClient } from '#main/cluster/api/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { KindSchema } from '#shared/ipc/index.ts'
import { type KubeObject, parseApiVersion } from '#shared/kube/index.ts'

export type SchemaLookup = (object: Pick<KubeObject, 'apiVersion' | 'kind'>) => Promise<KindSchema | null>

/** Returns a cached schema lookup, which resolves to null for a kind without a schema. */
export function createSchemaLookup(api: ApiClient): SchemaLookup {
  const schemas = new Map<string, Promise<KindSchema | null>>()
  return ({ apiVersion, kind }) => {
    const key = `${apiVersion}/${kind}`
    return getOrCreate(schemas, key, () => {
      const { group, version } = parseApiVersion(apiVersion)
      return api.schema(group, version, kind).catch(() => null)
    })
  }
}
