import type {
  ClusterState,
  SchemaLookup,
  WebhookCall,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { GroupVersionKind, JsonObject, KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { authorizerFromRbac } from '#shared/rbac/authorize.ts'
import { customResources, splitApiVersion } from './apiPath.ts'
import { fieldsOf, listOf } from './json.ts'
import type { BaseState } from './recording.ts'

export interface ClusterStateOptions {
  readonly base: BaseState
  readonly objects: readonly KubeObject[]
  readonly documents: Readonly<Record<string, unknown>>
  readonly now: number
  readonly webhookResponse: (call: WebhookCall) => WebhookResponse | null
}

/** Builds a fully loaded `ClusterState` from recorded objects and OpenAPI documents. */
export function createRecordedCluster({
  base,
  objects,
  documents,
  now,
  webhookResponse,
}: ClusterStateOptions): ClusterState {
  const allObjects = dedupe([...base.objects, ...objects])
  const byKind = Map.groupBy(
    allObjects,
    object => `${splitApiVersion(object.apiVersion).group}/${object.kind}`,
  )
  const resources: readonly ResourceInfo[] = [...base.resources, ...customResources(allObjects)]
  const schemas = new Map<string, SchemaLookup>()
  const cluster: ClusterState = {
    minor: base.minor,
    now,
    servedApis: { resources, failedGroups: new Set() },
    objects: ({ group, version, kind, namespace, name }) => {
      const isServed = resources.some(
        entry =>
          entry.group === group && entry.kind === kind && (version === '' || entry.version === version),
      )
      if (!isServed) return { state: 'notServed' }
      const items = (byKind.get(`${group}/${kind}`) ?? []).filter(
        ({ metadata }) =>
          (namespace === '' || (metadata.namespace ?? '') === namespace) &&
          (name === '' || metadata.name === name),
      )
      const converted = version === '' ? items : items.map(item => toVersion(item, group, version))
      return { state: 'known', items: converted, staleSince: null }
    },
    schema: kind => {
      const key = JSON.stringify([kind.group, kind.version, kind.kind])
      const schema = schemas.get(key) ?? findSchema(kind, { ...base.documents, ...documents })
      schemas.set(key, schema)
      return schema
    },
    authorize: request => authorizerFromRbac(cluster)(request),
    webhookResponse,
  }
  return cluster
}

/** Keeps only the last version of each object. */
function dedupe(objects: readonly KubeObject[]): readonly KubeObject[] {
  const byKey = new Map<string, KubeObject>()
  for (const object of objects) {
    const { namespace = '', name } = object.metadata
    byKey.set(`${splitApiVersion(object.apiVersion).group} ${object.kind} ${namespace} ${name}`, object)
  }
  return [...byKey.values()]
}

// Without a conversion webhook, custom resource versions differ only in `apiVersion`.
function toVersion(object: KubeObject, group: string, version: string): KubeObject {
  const apiVersion = group === '' ? version : `${group}/${version}`
  return object.apiVersion === apiVersion ? object : { ...object, apiVersion }
}

/** Subresource kinds such as Scale and Eviction appear in their parent resource's document. */
function findSchema(kind: GroupVersionKind, documents: Readonly<Record<string, unknown>>): SchemaLookup {
  const groupDocument = documents[kind.group === '' ? kind.version : `${kind.group}/${kind.version}`]
  for (const document of [groupDocument, ...Object.values(documents)]) {
    const schemas = fieldsOf(fieldsOf(fieldsOf(document).components).schemas)
    const root = Object.keys(schemas).find(name => isOfKind(schemas[name], kind))
    if (root !== undefined) return { state: 'known', root, schemas }
  }
  return { state: 'none' }
}

function isOfKind(schema: unknown, { group, version, kind }: GroupVersionKind): boolean {
  return listOf(fieldsOf(schema)['x-kubernetes-group-version-kind']).some(entry => {
    const gvk = fieldsOf(entry)
    return gvk.group === group && gvk.version === version && gvk.kind === kind
  })
}

/** The cast is safe because API server responses are always JSON. */
export const asJsonObject = (value: unknown): JsonObject | null =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : null
