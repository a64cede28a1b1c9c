import type { ApiClient } from '#main/cluster/api/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  isMapping,
  type KubeObject,
  parseApiVersion,
  type Resource,
  textAt,
} from '#shared/kube/index.ts'
import type { LocatedObject } from './documents.ts'

export interface ResolvedKind extends Resource {
  readonly isNamespaced: boolean
  /** Index of the manifest's CRD that defines the kind, or null if the kind is already served. */
  readonly crdIndex: number | null
}

/**
 * Resolves each object's resource from discovery or from a CRD in the same manifest. Returns an error for
 * each unknown kind.
 */
export async function resolveKinds(
  api: ApiClient,
  objects: readonly LocatedObject[],
): Promise<readonly (ResolvedKind | AppErrorBody)[]> {
  const crdKinds = collectCrdKinds(objects)
  const find = ({ apiVersion, kind }: KubeObject): ResolvedKind | null => {
    const { group, version } = parseApiVersion(apiVersion)
    const served = api.discovery
      .get()
      .resources.find(info => info.group === group && info.version === version && info.kind === kind)
    if (served === undefined) return crdKinds.get(`${apiVersion}/${kind}`) ?? null
    return { group, version, resource: served.resource, isNamespaced: served.namespaced, crdIndex: null }
  }
  // Discovery may not include a recently created CRD yet.
  if (objects.some(({ object }) => find(object) === null)) await api.refreshDiscovery()
  return objects.map(({ object }) => find(object) ?? notServedError(api, object))
}

function collectCrdKinds(objects: readonly LocatedObject[]): ReadonlyMap<string, ResolvedKind> {
  const kinds = new Map<string, ResolvedKind>()
  for (const [crdIndex, { object }] of objects.entries()) {
    const { spec } = object
    if (object.kind === 'ConstraintTemplate') {
      // Gatekeeper creates a cluster-scoped CRD for each template. Source: frameworks, constraint/pkg/client/crds.
      const kind = textAt(spec, 'crd', 'spec', 'names', 'kind')
      const resource = { group: constraintGroup, version: 'v1beta1', resource: kind.toLowerCase() }
      kinds.set(`${apiVersionOf(resource)}/${kind}`, { ...resource, isNamespaced: false, crdIndex })
    }
    if (object.kind !== 'CustomResourceDefinition' || !isMapping(spec) || !isMapping(spec.names)) continue
    const { kind, plural } = spec.names
    const isNamespaced = spec.scope === 'Namespaced'
    for (const version of Array.isArray(spec.versions) ? (spec.versions as unknown[]) : []) {
      if (!isMapping(version) || version.served === false) continue
      const groupVersion = { group: String(spec.group), version: String(version.name) }
      const key = `${apiVersionOf(groupVersion)}/${String(kind)}`
      kinds.set(key, { ...groupVersion, resource: String(plural), isNamespaced, crdIndex })
    }
  }
  return kinds
}

function notServedError(api: ApiClient, { apiVersion, kind }: KubeObject): AppErrorBody {
  const { resources } = api.discovery.get()
  const versions = resources.filter(info => info.kind === kind).map(apiVersionOf)
  const hint = versions.length === 0 ? '' : ` Available versions: ${[...new Set(versions)].join(', ')}.`
  return {
    kind: 'gone',
    context: api.context,
    reason: 'KindNotServed',
    message: `The API server does not serve kind ${kind} in ${apiVersion}.${hint} ${hint === '' ? 'Check that its CRD is installed.' : 'Change apiVersion.'}`,
  }
}
