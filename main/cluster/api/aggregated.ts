import type { Discovery, DiscoveryFailure } from '#shared/ipc/index.ts'
import {
  apiVersionOf,
  type Fields,
  fieldsOf,
  listOf,
  type ResourceInfo,
  type SubresourceInfo,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'

export type DiscoveryResult = Pick<Discovery, 'resources' | 'failures'>

/** Requests aggregated discovery, falling back to the legacy format on older servers. */
export const aggregatedAccept = [
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList',
  'application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList',
  'application/json',
].join(',')

export function isAggregated(document: unknown): boolean {
  return fieldsOf(document).kind === 'APIGroupDiscoveryList'
}

/**
 * Parses an APIGroupDiscoveryList. A group version with `freshness: Stale` keeps its resources and is also
 * reported as a failure.
 */
export function readAggregated(document: unknown): DiscoveryResult {
  const resources: ResourceInfo[] = []
  const failures: DiscoveryFailure[] = []
  for (const item of listOf(fieldsOf(document).items)) {
    const group = stringOf(fieldsOf(fieldsOf(item).metadata).name)
    for (const [index, entry] of listOf(fieldsOf(item).versions).entries()) {
      const fields = fieldsOf(entry)
      const version = stringOf(fields.version)
      if (version === '') continue
      const groupVersion = apiVersionOf({ group, version })
      if (fields.freshness === 'Stale') failures.push(staleFailure(groupVersion))
      for (const rawResource of listOf(fields.resources)) {
        const resource = readResource(fieldsOf(rawResource), group, version, index === 0)
        if (resource !== null) resources.push(resource)
      }
    }
  }
  return { resources, failures }
}

function staleFailure(groupVersion: string): DiscoveryFailure {
  const message = `The aggregated API ${groupVersion} is not responding, so its resources are missing or out of date. Check its APIService.`
  return { groupVersion, error: { kind: 'serverFault', message } }
}

function readResource(
  fields: Fields,
  group: string,
  version: string,
  preferred: boolean,
): ResourceInfo | null {
  const resource = stringOf(fields.resource)
  if (resource === '') return null
  return {
    group,
    version,
    resource,
    kind: stringOf(fieldsOf(fields.responseKind).kind) || resource,
    singular: stringOf(fields.singularResource),
    shortNames: stringsOf(fields.shortNames),
    categories: stringsOf(fields.categories),
    namespaced: fields.scope === 'Namespaced',
    verbs: stringsOf(fields.verbs),
    preferred,
    subresources: listOf(fields.subresources).map(readSubresource),
  }
}

function readSubresource(value: unknown): SubresourceInfo {
  const fields = fieldsOf(value)
  return {
    name: stringOf(fields.subresource),
    kind: stringOf(fieldsOf(fields.responseKind).kind),
    verbs: stringsOf(fields.verbs),
  }
}
