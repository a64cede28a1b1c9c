import { customDefinition } from '#shared/apiserver/request/customDefinition.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { subresourceKind } from '#shared/apiserver/request/subresources.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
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
  readonly others: readonly Equivalent[]
  /** Empty if the list is complete. */
  readonly why: string
}

/** Resources in different groups that share storage. */
const storedTogether: readonly (readonly string[])[] = [['/events', 'events.k8s.io/events']]

/** Returns the resource's own kind if `subresource` is empty, or null if it does not exist. */
export function kindOfSubresource(info: ResourceInfo, subresource: string): GroupVersionKind | null {
  const own = { group: info.group, version: info.version, kind: info.kind }
  if (subresource === '') return own
  const found = info.subresources.find(each => each.name === subresource)
  return found === undefined ? null : subresourceKind(own, found.kind)
}

/**
 * Finds other versions of the requested resource. For built-in kinds, these are the served versions and
 * groups that share storage. For custom resources, they are all CRD versions, served or not.
 */
export function equivalentsOf(request: TraceRequest, world: World): Equivalents {
  const { resource, subresource } = request
  if (!isCustomGroup(resource.group)) return { others: servedEquivalents(request, world), why: '' }
  const { definition, why } = customDefinition(resource, world)
  if (definition !== undefined)
    return { others: definedEquivalents(definition, resource, subresource), why: '' }
  const others = servedEquivalents(request, world)
  return { others, why: why === '' ? '' : `${why}, so its equivalent versions are unknown` }
}

function servedEquivalents({ resource, subresource }: TraceRequest, world: World): readonly Equivalent[] {
  const own = `${resource.group}/${resource.resource}`
  const together = storedTogether.find(each => each.includes(own)) ?? [own]
  const found: Equivalent[] = []
  for (const info of world.served.resources) {
    if (!together.includes(`${info.group}/${info.resource}`)) continue
    if (info.group === resource.group && info.version === resource.version) continue
    const kind = kindOfSubresource(info, subresource)
    const { group, version } = info
    if (kind !== null) found.push({ resource: { group, version, resource: info.resource }, kind })
  }
  return found
}

function definedEquivalents(
  definition: KubeObject,
  resource: GroupVersionResource,
  subresource: string,
): readonly Equivalent[] {
  const spec = fieldsOf(definition.spec)
  const kind = stringOf(fieldsOf(spec.names).kind)
  const found: Equivalent[] = []
  for (const each of listOf(spec.versions)) {
    const version = stringOf(fieldsOf(each).name)
    if (version === '' || version === resource.version) continue
    const subresources = fieldsOf(fieldsOf(each).subresources)
    if (subresource !== '' && !isMapping(subresources[subresource])) continue
    const own = { group: resource.group, version, kind }
    const taken = subresource === 'scale' ? { group: 'autoscaling', version: 'v1', kind: 'Scale' } : own
    found.push({ resource: { ...resource, version }, kind: taken })
  }
  return found
}
