import { gunzipSync } from 'node:zlib'
import { getOrCreate } from '#shared/async/index.ts'
import {
  apiVersionOf,
  at,
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  listAt,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { readOpenApiDocument } from '../schemas.ts'
import { readBuiltInGroups } from './catalog.ts'
import { toResourceInfo } from './discovery.ts'

/** The built-in resources, for code that needs discovery without a server. */
export function getBuiltInResources(): readonly ResourceInfo[] {
  return readBuiltInGroups().flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources }, index) =>
      resources.map(entry => toResourceInfo(metadata.name ?? '', version, entry, index === 0)),
    ),
  )
}

const schemasByPath = new Map<string, Fields>()

/** Returns the bundled OpenAPI schemas of a kind's API version. `root` names the kind's own schema. */
export function getBuiltInSchema(
  kind: GroupVersionKind,
): { readonly root: string; readonly schemas: Fields } | null {
  const path = `${kind.group === '' ? 'api' : 'apis'}/${apiVersionOf(kind)}`
  const schemas = getOrCreate(schemasByPath, path, () => {
    const bytes = readOpenApiDocument(path)
    return fieldsOf(bytes && at(JSON.parse(gunzipSync(bytes).toString('utf8')), 'components', 'schemas'))
  })
  const [root] =
    Object.entries(schemas).find(([, schema]) =>
      listAt(schema, 'x-kubernetes-group-version-kind').some(
        entry =>
          at(entry, 'group') === kind.group &&
          at(entry, 'version') === kind.version &&
          at(entry, 'kind') === kind.kind,
      ),
    ) ?? []
  return root === undefined ? null : { root, schemas }
}
