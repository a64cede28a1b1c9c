import {
  compareNames,
  type JsonObject,
  type KubeObject,
  objectOf,
  objectsAt,
  ownValue,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { resourcesOf, sumPodResources } from '#shared/quantity/podResources.ts'
import { compareQuantities, formatQuantity, type Quantity } from '#shared/quantity/quantity.ts'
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
  limitRange: KubeObject,
  resource: string,
  object: JsonObject,
  minorVersion: number,
): readonly LimitViolation[] {
  const limits = objectsAt(limitRange.spec, 'limits')
  return limits.flatMap((limit, index) => {
    const type = textAt(limit, 'type')
    return getRequirements(type, resource, object, minorVersion).flatMap(requirements =>
      checkLimit(limit, requirements, `spec.limits[${index}]`),
    )
  })
}

function getRequirements(
  type: string,
  resource: string,
  object: JsonObject,
  minorVersion: number,
): readonly ResourceRequirements[] {
  const spec = objectOf(ownValue(object, 'spec'))
  const readRequirements = (parent: JsonObject): ResourceRequirements => ({
    requests: resourcesOf(parent, 'requests'),
    limits: resourcesOf(parent, 'limits'),
  })
  if (resource === 'persistentvolumeclaims')
    return type === 'PersistentVolumeClaim' ? [readRequirements(spec)] : []
  if (type === 'Container')
    return [...objectsAt(spec, 'containers'), ...objectsAt(spec, 'initContainers')].map(readRequirements)
  if (type !== 'Pod') return []
  // Pod-level resources apply since 1.34, and LimitRanger considers only CPU and memory.
  const isPodLevel = (name: string): boolean => minorVersion >= 34 && (name === 'cpu' || name === 'memory')
  const sum = (field: 'requests' | 'limits') => sumPodResources(object, field, { isPodLevel })
  return [{ requests: sum('requests'), limits: sum('limits') }]
}

type RequestAndLimit = Readonly<Record<'request' | 'limit', Quantity | undefined>>

function checkLimit(limit: JsonObject, { requests, limits }: ResourceRequirements, path: string) {
  const type = stringOf(limit.type)
  // Only the requests of a PVC count.
  const isClaim = type === 'PersistentVolumeClaim'
  const check = (constraint: string, formatLabel: (name: string) => string, test: typeof checkRatio) =>
    [...resourceListAt(limit, constraint)]
      .sort(([a], [b]) => compareNames(a, b))
      .flatMap(([name, bound]): LimitViolation[] => {
        const detail = test(bound, {
          request: requests.get(name),
          limit: isClaim ? undefined : limits.get(name),
        })
        if (detail === null) return []
        const message = `${formatLabel(name)} per ${type} is ${formatQuantity(bound)}${detail}`
        return [{ message, field: `${path}.${constraint}.${name}` }]
      })
  return [
    ...check('min', name => `minimum ${name} usage`, createBoundCheck(-1, 'request')),
    ...check('max', name => `maximum ${name} usage`, createBoundCheck(1, isClaim ? 'request' : 'limit')),
    ...(isClaim
      ? []
      : check('maxLimitRequestRatio', name => `${name} max limit to request ratio`, checkRatio)),
  ]
}

/** Builds a check for a minimum (`direction` -1) or a maximum (1). It returns the message's suffix, or null. */
const createBoundCheck =
  (direction: number, required: keyof RequestAndLimit) => (bound: Quantity, values: RequestAndLimit) => {
    if (values[required] === undefined) return `.  No ${required} is specified`
    for (const field of [required, required === 'limit' ? 'request' : 'limit'] as const) {
      const value = values[field]
      if (value && compareQuantities(value, bound) === direction)
        return `, but ${field} is ${formatQuantity(value)}`
    }
    return null
  }

function checkRatio(bound: Quantity, values: RequestAndLimit): string | null {
  const [request, limit] = [values.request, values.limit].map(quantity => quantity && milliValue(quantity))
  if (!request) return ', but no request is specified or request is 0'
  if (!limit) return ', but no limit is specified or limit is 0'
  const ratio = limit / request
  return ratio * 1000 > milliValue(bound) ? `, but provided ratio is ${ratio.toFixed(6)}` : null
}
