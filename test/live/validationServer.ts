import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { ClusterState, SchemaLookup, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  at,
  fieldsOf,
  type JsonObject,
  listAt,
  objectOf,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'
import type { ApiServer } from '../admission/server.ts'
import { createClusterState, createRequest, namespaceNamed } from '../support/admission/traceCluster.ts'

export interface Cause {
  readonly field: string
  readonly message: string
}

export interface Comparison {
  /** The HTTP status of the API server's response. */
  readonly code: number
  readonly message: string
  readonly causes: readonly Cause[]
  readonly trace: Trace
}

/** Sends a write to the API server and traces the same write. */
export class TraceComparer {
  readonly #server: ApiServer
  readonly #resources: readonly ResourceInfo[]
  readonly #cluster: ClusterState

  private constructor(server: ApiServer, resources: readonly ResourceInfo[], cluster: ClusterState) {
    this.#server = server
    this.#resources = resources
    this.#cluster = cluster
  }

  static async create(server: ApiServer, namespaces: readonly string[]): Promise<TraceComparer> {
    const resources = await server.resources()
    const schemas = new Map<string, SchemaLookup>()
    for (const version of new Set(resources.map(apiVersionOf))) {
      const { body } = await server.call('GET', `/openapi/v3/${version === 'v1' ? 'api' : 'apis'}/${version}`)
      const components = fieldsOf(at(body, 'components', 'schemas'))
      for (const [root, schema] of Object.entries(components))
        for (const kind of listAt(schema, 'x-kubernetes-group-version-kind'))
          schemas.set(['group', 'version', 'kind'].map(part => textAt(kind, part)).join('/'), {
            state: 'known',
            root,
            schemas: components,
          })
    }
    const objects = [
      ...namespaces.map(name => namespaceNamed(name)),
      ...(await server.list('/api/v1/serviceaccounts')),
      ...(await server.list('/apis/scheduling.k8s.io/v1/priorityclasses')),
    ]
    const cluster = createClusterState({
      objects,
      served: resources,
      schema: ({ group, version, kind }) => schemas.get(`${group}/${version}/${kind}`) ?? { state: 'none' },
    })
    return new TraceComparer(server, resources, cluster)
  }

  findResource({ apiVersion, kind }: JsonObject): ResourceInfo | undefined {
    return this.#resources.find(info => apiVersionOf(info) === apiVersion && info.kind === kind)
  }

  async read(manifest: JsonObject, namespace: string): Promise<JsonObject> {
    const path = `${this.#resolveTarget(manifest, namespace).path}/${textAt(manifest, 'metadata', 'name')}`
    return objectOf(await this.#server.read(path))
  }

  /** Compares a create request, or an update request if `oldObject` is not null. */
  async compare(
    manifest: JsonObject,
    namespace: string,
    oldObject: JsonObject | null,
    dryRun = true,
  ): Promise<Comparison> {
    const { path } = this.#resolveTarget(manifest, namespace)
    const request = this.#buildRequest(manifest, namespace, oldObject, dryRun)
    const { code, body } = await this.#server.call(
      oldObject ? 'PUT' : 'POST',
      oldObject ? `${path}/${request.name}` : path,
      {
        body: request.object,
        query: dryRun ? { dryRun: 'All' } : {},
      },
    )
    const causes = listAt(body, 'details', 'causes') as readonly Cause[]
    return { code, message: textAt(body, 'message'), causes, trace: traceRequest(request, this.#cluster) }
  }

  /** Sends a manifest as a server-side apply in a dry run, and traces it as a patch. */
  async compareApply(manifest: JsonObject, namespace: string): Promise<readonly [number, Trace]> {
    const { path } = this.#resolveTarget(manifest, namespace)
    const request = this.#buildRequest(manifest, namespace, await this.read(manifest, namespace), true)
    const { code } = await this.#server.call('PATCH', `${path}/${request.name}`, {
      body: request.object,
      type: 'application/apply-patch+yaml',
      query: { dryRun: 'All', fieldManager: 'test', force: 'true' },
    })
    return [code, traceRequest({ ...request, verb: 'patch' }, this.#cluster)]
  }

  #buildRequest(
    manifest: JsonObject,
    namespace: string,
    oldObject: JsonObject | null,
    dryRun: boolean,
  ): TraceRequest {
    const { group, version, resource, kind, namespaced } = this.#resolveTarget(manifest, namespace).info
    const scope = namespaced ? namespace : ''
    const object = { ...manifest, metadata: { ...objectOf(manifest.metadata), namespace: scope } }
    return createRequest({
      ...(oldObject ? { operation: 'UPDATE', verb: 'update' } : {}),
      resource: { group, version, resource },
      kind: { group, version, kind },
      namespace: scope,
      name: textAt(object, 'metadata', 'name'),
      object,
      oldObject,
      dryRun,
      user: { username: 'admin', groups: ['system:masters'] },
    })
  }

  #resolveTarget(
    manifest: JsonObject,
    namespace: string,
  ): { readonly info: ResourceInfo; readonly path: string } {
    const info = this.findResource(manifest)
    if (info === undefined) throw new Error(`The API server does not serve ${String(manifest.kind)}`)
    const prefix = `/${info.group === '' ? 'api' : 'apis'}/${apiVersionOf(info)}`
    return { info, path: `${prefix}${info.namespaced ? `/namespaces/${namespace}` : ''}/${info.resource}` }
  }
}
