import { gunzipSync } from 'node:zlib'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import type { ClusterState, SchemaLookup } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  at,
  fieldsOf,
  type GroupVersionKind,
  listAt,
  type ObjectListState,
  type ObjectQuery,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { authorizerFromRbac } from '#shared/rbac/authorize.ts'
import type { Catalog } from '../../catalog/catalog.ts'
import { toResourceInfo } from '../../catalog/discovery.ts'
import { getOpenApiDocument } from '../../catalog/openapi.ts'
import type { ServedResource } from '../../catalog/served.ts'
import type { SnapshotStore } from '../../store/index.ts'
import { convertToVersion } from '../list.ts'

interface DiscoveryCache {
  readonly crdRevision: string
  readonly servedApis: ServedResources
  /** Keyed by group and kind, with the preferred version first. */
  readonly byKind: ReadonlyMap<string, readonly ServedResource[]>
}

interface SchemaDocument {
  readonly schemas: Readonly<Record<string, unknown>>
  /** Schema name by group/version/kind. */
  readonly schemaNames: ReadonlyMap<string, string>
}

/** Exposes the store and catalog as the cluster state for admission traces. Lookups are synchronous. */
export class ClusterStateProvider {
  readonly #store: SnapshotStore
  readonly #catalog: Catalog
  readonly #minor: number
  readonly #documents = new Map<string, SchemaDocument | null>()
  #discovery: DiscoveryCache | null = null

  /** @param minor Kubernetes minor version */
  constructor(store: SnapshotStore, catalog: Catalog, minor: number) {
    this.#store = store
    this.#catalog = catalog
    this.#minor = minor
  }

  /**
   * Returns the current cluster state, with RBAC as the only authorizer.
   * @param now milliseconds since the epoch
   */
  getState(now: number, callWebhook: ClusterState['webhookResponse']): ClusterState {
    const cluster: ClusterState = {
      minor: this.#minor,
      now,
      servedApis: this.#getDiscovery().servedApis,
      objects: query => this.#findObjects(query),
      schema: kind => this.schema(kind),
      authorize: attributes => authorizer(attributes),
      webhookResponse: callWebhook,
    }
    const authorizer = authorizerFromRbac(cluster)
    return cluster
  }

  schema({ group, version, kind }: GroupVersionKind): SchemaLookup {
    // Subresource kinds, such as Scale and Eviction, are in their parent resource's document.
    for (const path of [group === '' ? `api/${version}` : `apis/${group}/${version}`, 'api/v1']) {
      const document = this.#getDocument(path)
      const root = document?.schemaNames.get(`${group}/${version}/${kind}`)
      if (document !== null && root !== undefined) return { state: 'known', root, schemas: document.schemas }
    }
    return { state: 'none' }
  }

  #findObjects({ group, version, kind, namespace, name }: ObjectQuery): ObjectListState {
    const candidates = this.#getDiscovery().byKind.get(`${group}/${kind}`) ?? []
    const resource = candidates.find(item => version === '' || item.version === version)
    if (resource === undefined) return { state: 'notServed' }
    const collection = this.#store.collection(resource.storageResource ?? resource)
    const objects =
      name !== '' && (namespace !== '' || !resource.namespaced)
        ? [collection.get(namespace, name)].filter(item => item !== null)
        : collection.list(namespace).filter(({ metadata }) => name === '' || metadata.name === name)
    return { state: 'known', items: objects.map(item => convertToVersion(item, resource)), staleSince: null }
  }

  #getDiscovery(): DiscoveryCache {
    const crdRevision = this.#catalog.crdRevision
    if (this.#discovery?.crdRevision === crdRevision) return this.#discovery
    const resources: ResourceInfo[] = []
    const byKind = new Map<string, ServedResource[]>()
    for (const { metadata, versions } of this.#catalog.groups) {
      const group = metadata.name ?? ''
      const seen = new Set<string>()
      for (const { version, resources: candidates } of versions)
        for (const item of candidates) {
          const served = this.#catalog.find(group, version, item.resource)
          if (served === null) continue
          resources.push(toResourceInfo(group, version, item, !seen.has(item.resource)))
          seen.add(item.resource)
          const key = `${group}/${served.kind}`
          byKind.set(key, [...(byKind.get(key) ?? []), served])
        }
    }
    this.#discovery = { crdRevision, byKind, servedApis: { resources, failedGroups: new Set() } }
    this.#documents.clear()
    return this.#discovery
  }

  #getDocument(path: string): SchemaDocument | null {
    this.#getDiscovery() // Clears the cached documents if the CRDs changed.
    return getOrCreate(this.#documents, path, () => {
      const document = getOpenApiDocument(this.#catalog, path)
      return document === null ? null : readDocument(document)
    })
  }
}

function readDocument(document: NonNullable<ReturnType<typeof getOpenApiDocument>>): SchemaDocument {
  const text = document.format === 'json' ? document.text : gunzipSync(document.bytes).toString('utf8')
  const schemas = fieldsOf(at(JSON.parse(text), 'components', 'schemas'))
  const schemaNames = new Map<string, string>()
  for (const [name, schema] of Object.entries(schemas))
    for (const kind of listAt(schema, 'x-kubernetes-group-version-kind'))
      schemaNames.set(`${at(kind, 'group')}/${at(kind, 'version')}/${at(kind, 'kind')}`, name)
  return { schemas, schemaNames }
}
