import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'

/** Identifies a collection, object or subresource in the API. */
export interface ApiLocation {
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
}

/** Builds the URL path. A Namespace object is never nested under a namespace. */
export function toApiPath({ group, version, resource, subresource, namespace, name }: ApiLocation): string {
  const isInNamespace =
    namespace !== undefined && namespace !== '' && !(group === '' && resource === 'namespaces')
  return [
    group === '' ? '/api' : `/apis/${group}`,
    version,
    ...(isInNamespace ? ['namespaces', namespace] : []),
    resource,
    ...(name === undefined || name === '' ? [] : [name]),
    ...(subresource === undefined || subresource === '' ? [] : [subresource]),
  ].join('/')
}

export function splitApiVersion(apiVersion: string): { readonly group: string; readonly version: string } {
  const [first = '', second] = apiVersion.split('/')
  return second === undefined ? { group: '', version: first } : { group: first, version: second }
}

/** Returns null if the server does not serve the object's kind. */
export function locateObject(object: KubeObject, resources: readonly ResourceInfo[]): ApiLocation | null {
  const { group, version } = splitApiVersion(object.apiVersion)
  const info = resources.find(
    resource => resource.group === group && resource.version === version && resource.kind === object.kind,
  )
  if (info === undefined) return null
  const { namespace, name } = object.metadata
  return { group, version, resource: info.resource, name, ...(namespace === undefined ? {} : { namespace }) }
}

/** Returns the discovery entries that the CRDs among `objects` would add. */
export function customResources(objects: readonly KubeObject[]): readonly ResourceInfo[] {
  return objects
    .filter(({ kind }) => kind === 'CustomResourceDefinition')
    .flatMap(({ spec }) => {
      const { group, scope, names, versions } = spec as CrdSpec
      return versions
        .filter(({ served }) => served)
        .map(({ name: version, storage, subresources }) => ({
          group,
          version,
          resource: names.plural,
          kind: names.kind,
          singular: names.singular ?? '',
          shortNames: [],
          categories: [],
          namespaced: scope === 'Namespaced',
          verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
          preferred: storage,
          subresources: [
            ...(subresources?.status === undefined
              ? []
              : [{ name: 'status', kind: names.kind, verbs: ['get', 'patch', 'update'] }]),
            ...(subresources?.scale === undefined
              ? []
              : [{ name: 'scale', kind: 'Scale', verbs: ['get', 'patch', 'update'] }]),
          ],
        }))
    })
}

interface CrdSpec {
  readonly group: string
  readonly scope: string
  readonly names: { readonly plural: string; readonly kind: string; readonly singular?: string }
  readonly versions: readonly {
    readonly name: string
    readonly served: boolean
    readonly storage: boolean
    readonly subresources?: { readonly status?: unknown; readonly scale?: unknown }
  }[]
}
