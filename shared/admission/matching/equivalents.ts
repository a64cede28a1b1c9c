import { findCrd } from '#shared/apiserver/request/findCrd.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { subresourceKind } from '#shared/apiserver/request/subresources.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import {
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type KubeObject,
  listOf,
  type ResourceInfo,
  stringOf,
} from '#shared/kube/index.ts'

interface Equivalent {
  readonly resource: GroupVersionResource
  readonly kind: GroupVersionKind
}

/** Resources that the API server treats as equivalent to the requested one. */
export interface Equivalents {
  readonly resources: readonly Equivalent[]
  /** Empty if the list is complete. */
  readonly incompleteReason: string
}

/** Resources in different groups that share storage. */
const sharedStorageResources: readonly (readonly string[])[] = [['/events', 'events.k8s.io/events']]

/** Returns the subresource's kind, or the resource's if `subresource` is empty. Null if it does not exist. */
export function findSubresourceKind(info: ResourceInfo, subresource: string): GroupVersionKind | null {
  const ownKind = { group: info.group, version: info.version, kind: info.kind }
  if (subresource === '') return ownKind
  const found = info.subresources.find(item => item.name === subresource)
  return found === undefined ? null : subresourceKind(ownKind, found.kind)
}

/**
 * Finds other versions of the requested resource. For built-in kinds, these are the served versions and
 * groups that share storage. For custom resources, they are all CRD versions, served or not.
 */
export function findEquivalents(request: TraceRequest, cluster: ClusterState): Equivalents {
  const { resource, subresource } = request
  if (!isCustomGroup(resource.group))
    return { resources: findServedEquivalents(request, cluster), incompleteReason: '' }
  const { crd, reason } = findCrd(resource, cluster)
  if (crd !== undefined)
    return { resources: findCrdEquivalents(crd, resource, subresource), incompleteReason: '' }
  const resources = findServedEquivalents(request, cluster)
  return {
    resources,
    incompleteReason: reason === '' ? '' : `${reason}, so its equivalent versions are unknown`,
  }
}

function findServedEquivalents(
  { resource, subresource }: TraceRequest,
  cluster: ClusterState,
): readonly Equivalent[] {
  const key = `${resource.group}/${resource.resource}`
  const equivalentKeys = sharedStorageResources.find(keys => keys.includes(key)) ?? [key]
  const equivalents: Equivalent[] = []
  for (const info of cluster.servedApis.resources) {
    if (!equivalentKeys.includes(`${info.group}/${info.resource}`)) continue
    if (info.group === resource.group && info.version === resource.version) continue
    const kind = findSubresourceKind(info, subresource)
    const { group, version } = info
    if (kind !== null) equivalents.push({ resource: { group, version, resource: info.resource }, kind })
  }
  return equivalents
}

function findCrdEquivalents(
  crd: KubeObject,
  resource: GroupVersionResource,
  subresource: string,
): readonly Equivalent[] {
  const spec = fieldsOf(crd.spec)
  const kind = stringOf(fieldsOf(spec.names).kind)
  const equivalents: Equivalent[] = []
  for (const crdVersion of listOf(spec.versions)) {
    const version = stringOf(fieldsOf(crdVersion).name)
    if (version === '' || version === resource.version) continue
    const subresources = fieldsOf(fieldsOf(crdVersion).subresources)
    if (subresource !== '' && !isMapping(subresources[subresource])) continue
    const ownKind = { group: resource.group, version, kind }
    const requestKind =
      subresource === 'scale' ? { group: 'autoscaling', version: 'v1', kind: 'Scale' } : ownKind
    equivalents.push({ resource: { ...resource, version }, kind: requestKind })
  }
  return equivalents
}
