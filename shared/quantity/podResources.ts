import { isSet, type JsonObject, objectOf, objectsAt, ownValue, textAt } from '#shared/kube/index.ts'
import { compareQuantities } from './quantity.ts'
import {
  addResources,
  maxResources,
  quantityFromCount,
  type ResourceList,
  resourceListAt,
} from './resourceList.ts'

export type RequestsOrLimits = 'requests' | 'limits'

interface SumOptions {
  /** Selects the resources for which Pod-level values override the container totals. */
  readonly isPodLevel?: (resource: string) => boolean
  /** Uses the resources in a container's status if they exceed its spec. */
  readonly withStatus?: boolean
  readonly withOverhead?: boolean
}

/**
 * Returns a Pod's total requests or limits: the sum of its containers and sidecars, or the peak during
 * initialization if higher. Source: k8s.io/component-helpers/resource.
 */
export function sumPodResources(
  pod: JsonObject,
  field: RequestsOrLimits,
  options: SumOptions = {},
): ResourceList {
  const spec = objectOf(ownValue(pod, 'spec'))
  const getResources = (container: JsonObject, statusField: string): ResourceList =>
    options.withStatus === true
      ? effectiveResources(pod, container, field, statusField)
      : resourcesOf(container, field)
  let sum: ResourceList = new Map()
  for (const container of objectsAt(spec, 'containers'))
    sum = addResources(sum, getResources(container, 'containerStatuses'))
  let sidecarSum: ResourceList = new Map()
  let initMax: ResourceList = new Map()
  for (const container of objectsAt(spec, 'initContainers')) {
    const isSidecar = textAt(container, 'restartPolicy') === 'Always'
    const resources = isSidecar
      ? getResources(container, 'initContainerStatuses')
      : resourcesOf(container, field)
    if (isSidecar) sum = addResources(sum, resources)
    // Operand order matters: a sum takes the format of its first operand.
    const inUse = isSidecar ? addResources(sidecarSum, resources) : addResources(resources, sidecarSum)
    if (isSidecar) sidecarSum = inUse
    initMax = maxResources(initMax, inUse)
  }
  const containerTotal = maxResources(sum, initMax)
  const total = withPodLevel(containerTotal, spec, field, options)
  return options.withOverhead === true ? withOverhead(total, spec, field) : total
}

export const resourcesOf = (container: JsonObject, field: RequestsOrLimits): ResourceList =>
  resourceListAt(objectOf(ownValue(container, 'resources')), field)

function withPodLevel(
  sum: ResourceList,
  spec: JsonObject,
  field: RequestsOrLimits,
  { isPodLevel }: SumOptions,
): ResourceList {
  if (isPodLevel === undefined || !isSet(spec, 'resources')) return sum
  const total = new Map(sum)
  for (const [name, quantity] of resourceListAt(objectOf(ownValue(spec, 'resources')), field))
    if (isPodLevel(name)) total.set(name, quantity)
  return total
}

/** Overhead is added to all requests, but only to nonzero limits. */
function withOverhead(sum: ResourceList, spec: JsonObject, field: RequestsOrLimits): ResourceList {
  const overhead = resourceListAt(spec, 'overhead')
  if (field === 'requests') return addResources(sum, overhead)
  const applicable = [...overhead].filter(([name]) => {
    const limit = sum.get(name)
    return limit !== undefined && compareQuantities(limit, quantityFromCount(0)) !== 0
  })
  return addResources(sum, new Map(applicable))
}

function effectiveResources(
  pod: JsonObject,
  container: JsonObject,
  field: RequestsOrLimits,
  statusField: string,
): ResourceList {
  const desired = resourcesOf(container, field)
  const status = objectOf(ownValue(pod, 'status'))
  const name = textAt(container, 'name')
  const containerStatus = objectsAt(status, statusField).find(entry => textAt(entry, 'name') === name)
  if (containerStatus === undefined || !isSet(containerStatus, 'resources')) return desired
  const actual = resourcesOf(containerStatus, field)
  const allocated =
    field === 'requests'
      ? maxResources(actual, resourceListAt(containerStatus, 'allocatedResources'))
      : actual
  return isResizeInfeasible(status) ? allocated : maxResources(desired, allocated)
}

function isResizeInfeasible(status: JsonObject): boolean {
  const pending = objectsAt(status, 'conditions').find(entry => textAt(entry, 'type') === 'PodResizePending')
  return pending !== undefined && textAt(pending, 'reason') === 'Infeasible'
}

/** Resources that can be set at Pod level. Source: k8s.io/component-helpers/resource, IsSupportedPodLevelResource. */
export const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-')
