import {
  compareNames,
  type JsonObject,
  type KubeObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { resourcesOf, sumPodResources } from '#shared/quantity/podResources.ts'
import { compareScaled as compareAmounts, printQuantity, type Quantity } from '#shared/quantity/quantity.ts'
import { milliValue, type ResourceList, resourceListAt } from '#shared/quantity/resourceList.ts'

/** A LimitRange violation, with the API server's message. */
export interface LimitViolation {
  readonly message: string
  /** Field of the LimitRange. */
  readonly field: string
}

interface ResourceRequirements {
  readonly requests: ResourceList
  readonly limits: ResourceList
}

/** Violations within a limit are sorted by resource name, as the API server's order is random. */
export function findLimitViolations(
  range: KubeObject,
  resource: string,
  object: JsonObject,
  minor: number,
): readonly LimitViolation[] {
  const limits = objectsAt(objectOf(ownValue(objectOf(range), 'spec')), 'limits')
  return limits.flatMap((limit, index) => {
    const type = textAt(limit, 'type')
    return getRequirements(type, resource, object, minor).flatMap(requirements =>
      type === 'PersistentVolumeClaim'
        ? checkClaimLimits(limit, requirements, index)
        : checkPodLimits(limit, type, requirements, index),
    )
  })
}

function getRequirements(
  type: string,
  resource: string,
  object: JsonObject,
  minor: number,
): readonly ResourceRequirements[] {
  const spec = objectOf(ownValue(object, 'spec'))
  const readRequirements = (owner: JsonObject): ResourceRequirements => ({
    requests: resourcesOf(owner, 'requests'),
    limits: resourcesOf(owner, 'limits'),
  })
  if (resource === 'persistentvolumeclaims')
    return type === 'PersistentVolumeClaim' ? [readRequirements(spec)] : []
  if (type === 'Container')
    return [...objectsAt(spec, 'containers'), ...objectsAt(spec, 'initContainers')].map(readRequirements)
  if (type !== 'Pod') return []
  // Pod-level resources apply since 1.34, and LimitRanger considers only CPU and memory.
  const isPodLevel = (name: string): boolean => minor >= 34 && (name === 'cpu' || name === 'memory')
  const sum = (field: 'requests' | 'limits') => sumPodResources(object, field, { podLevel: isPodLevel })
  return [{ requests: sum('requests'), limits: sum('limits') }]
}

type Check = (name: string, bound: Quantity) => string | null

function checkConstraint(
  limit: JsonObject,
  constraint: string,
  index: number,
  check: Check,
): readonly LimitViolation[] {
  return [...resourceListAt(limit, constraint)]
    .toSorted(([a], [b]) => compareNames(a, b))
    .flatMap(([name, bound]) => {
      const message = check(name, bound)
      return message === null ? [] : [{ message, field: `spec.limits[${index}].${constraint}.${name}` }]
    })
}

function checkPodLimits(
  limit: JsonObject,
  type: string,
  { requests, limits }: ResourceRequirements,
  index: number,
): readonly LimitViolation[] {
  return [
    ...checkConstraint(limit, 'min', index, (name, bound) =>
      checkMinimum(type, name, bound, requests.get(name), limits.get(name)),
    ),
    ...checkConstraint(limit, 'max', index, (name, bound) =>
      checkMaximum(type, name, bound, requests.get(name), limits.get(name)),
    ),
    ...checkConstraint(limit, 'maxLimitRequestRatio', index, (name, bound) =>
      checkRatio(type, name, bound, requests.get(name), limits.get(name)),
    ),
  ]
}

function checkClaimLimits(
  limit: JsonObject,
  { requests }: ResourceRequirements,
  index: number,
): readonly LimitViolation[] {
  const type = 'PersistentVolumeClaim'
  return [
    ...checkConstraint(limit, 'min', index, (name, bound) =>
      checkMinimum(type, name, bound, requests.get(name), undefined),
    ),
    ...checkConstraint(limit, 'max', index, (name, bound) => {
      const usage = `maximum ${name} usage per ${type} is ${printQuantity(bound)}`
      const request = requests.get(name)
      if (request === undefined) return `${usage}.  No request is specified`
      return compareAmounts(request, bound) > 0 ? `${usage}, but request is ${printQuantity(request)}` : null
    }),
  ]
}

function checkMinimum(
  type: string,
  name: string,
  bound: Quantity,
  request: Quantity | undefined,
  limit: Quantity | undefined,
): string | null {
  const usage = `minimum ${name} usage per ${type} is ${printQuantity(bound)}`
  if (request === undefined) return `${usage}.  No request is specified`
  if (compareAmounts(request, bound) < 0) return `${usage}, but request is ${printQuantity(request)}`
  if (limit !== undefined && compareAmounts(limit, bound) < 0)
    return `${usage}, but limit is ${printQuantity(limit)}`
  return null
}

function checkMaximum(
  type: string,
  name: string,
  bound: Quantity,
  request: Quantity | undefined,
  limit: Quantity | undefined,
): string | null {
  const usage = `maximum ${name} usage per ${type} is ${printQuantity(bound)}`
  if (limit === undefined) return `${usage}.  No limit is specified`
  if (compareAmounts(limit, bound) > 0) return `${usage}, but limit is ${printQuantity(limit)}`
  if (request !== undefined && compareAmounts(request, bound) > 0)
    return `${usage}, but request is ${printQuantity(request)}`
  return null
}

function checkRatio(
  type: string,
  name: string,
  bound: Quantity,
  request: Quantity | undefined,
  limit: Quantity | undefined,
): string | null {
  const usage = `${name} max limit to request ratio per ${type} is ${printQuantity(bound)}`
  const [requestMilli, limitMilli] = [request, limit].map(quantity =>
    quantity === undefined ? 0 : milliValue(quantity),
  )
  if (!requestMilli) return `${usage}, but no request is specified or request is 0`
  if (!limitMilli) return `${usage}, but no limit is specified or limit is 0`
  const ratio = limitMilli / requestMilli
  return ratio * 1000 > milliValue(bound) ? `${usage}, but provided ratio is ${ratio.toFixed(6)}` : null
}
