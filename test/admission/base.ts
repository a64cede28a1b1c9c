import { apiVersionOf } from '#shared/kube/index.ts'
import { toApiPath } from './apiPath.ts'
import { fieldsOf } from './json.ts'
import { inParallel } from './objectWriter.ts'
import type { BaseState } from './recording.ts'
import type { ApiServer } from './server.ts'

/** Resources that affect admission and may already exist on a fresh API server. */
const admissionResources = new Set([
  'namespaces',
  'nodes',
  'clusterroles',
  'clusterrolebindings',
  'roles',
  'rolebindings',
  'priorityclasses',
  'runtimeclasses',
  'storageclasses',
  'ingressclasses',
  'limitranges',
  'resourcequotas',
  'customresourcedefinitions',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
  'mutatingwebhookconfigurations',
])

/** Reads a server's initial objects, discovery data and schemas. */
export async function readBaseState(server: ApiServer, minor: number): Promise<BaseState> {
  const resources = await server.resources()
  const kinds = resources.filter(({ resource, preferred }) => preferred && admissionResources.has(resource))
  const [user, lists, documents] = await Promise.all([
    server.whoAmI(),
    inParallel(kinds, 4, kind => server.list(toApiPath(kind))),
    readDocuments(server, [...new Set(resources.map(apiVersionOf))]),
  ])
  return { minor, user, resources, objects: lists.flat(), documents }
}

/** Fetches OpenAPI v3 documents, skipping group versions that the server does not publish. */
export async function readDocuments(
  server: ApiServer,
  versions: readonly string[],
): Promise<Readonly<Record<string, unknown>>> {
  const entries = await inParallel(versions, 4, async version => {
    const { code, body } = await server.call(
      'GET',
      `/openapi/v3/${version.includes('/') ? 'apis' : 'api'}/${version}`,
    )
    // Drop `paths`, which is most of the document and is not needed for object schemas.
    return code === 200 ? [[version, { components: fieldsOf(body).components }] as const] : []
  })
  return Object.fromEntries(entries.flat())
}
