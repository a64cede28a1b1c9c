import { apiVersionOf, type GroupVersionKind, omitUndefined, type ResourceInfo } from '#shared/kube/index.ts'

/** The subset of `apidiscovery.k8s.io/v2` that the simulator reads. Other fields pass through unchanged. */
export interface GroupDiscovery {
  readonly metadata: { readonly name?: string }
  readonly versions: readonly VersionDiscovery[]
}

export interface VersionDiscovery {
  readonly version: string
  readonly freshness: 'Current'
  readonly resources: readonly ResourceDiscovery[]
}

export interface ResourceDiscovery {
  readonly resource: string
  readonly responseKind: GroupVersionKind
  readonly scope: 'Namespaced' | 'Cluster'
  readonly singularResource: string
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly subresources?: readonly SubresourceDiscovery[]
}

interface SubresourceDiscovery {
  readonly subresource: string
  readonly responseKind: GroupVersionKind
  readonly verbs: readonly string[]
}

export function toResourceInfo(
  group: string,
  version: string,
  entry: ResourceDiscovery,
  preferred: boolean,
): ResourceInfo {
  return {
    group,
    version,
    resource: entry.resource,
    kind: entry.responseKind.kind,
    singular: entry.singularResource,
    shortNames: entry.shortNames ?? [],
    categories: entry.categories ?? [],
    namespaced: entry.scope === 'Namespaced',
    verbs: entry.verbs,
    preferred,
    subresources: (entry.subresources ?? []).map(({ subresource, responseKind, verbs }) => ({
      name: subresource,
      kind: responseKind.kind,
      verbs,
    })),
  }
}

/** Builds a legacy `APIResourceList`, with subresources named `resource/subresource`. */
export function toLegacyResourceList(group: string, { version, resources }: VersionDiscovery): object {
  return {
    kind: 'APIResourceList',
    ...(group === '' ? {} : { apiVersion: 'v1' }),
    groupVersion: apiVersionOf({ group, version }),
    resources: resources.flatMap(resource => [
      {
        name: resource.resource,
        singularName: resource.singularResource,
        namespaced: resource.scope === 'Namespaced',
        kind: resource.responseKind.kind,
        verbs: resource.verbs,
        ...omitUndefined({ shortNames: resource.shortNames, categories: resource.categories }),
      },
      ...(resource.subresources ?? []).map(subresource => ({
        name: `${resource.resource}/${subresource.subresource}`,
        singularName: '',
        namespaced: resource.scope === 'Namespaced',
        ...getGroupVersionOverride(subresource.responseKind, group, version),
        kind: subresource.responseKind.kind,
        verbs: subresource.verbs,
      })),
    ]),
  }
}

/** A subresource lists its group and version only if they differ from its parent's. */
function getGroupVersionOverride(kind: GroupVersionKind, group: string, version: string): object {
  const isSameGroupVersion = kind.version === '' || (kind.group === group && kind.version === version)
  return isSameGroupVersion ? {} : { group: kind.group, version: kind.version }
}

export function toLegacyGroup({ metadata, versions }: GroupDiscovery): object {
  const name = metadata.name ?? ''
  const groupVersions = versions.map(({ version }) => ({
    groupVersion: apiVersionOf({ group: name, version }),
    version,
  }))
  return { name, versions: groupVersions, preferredVersion: groupVersions[0] }
}
