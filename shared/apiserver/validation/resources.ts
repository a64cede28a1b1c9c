import { qualifiedNameErrors } from '#shared/kube/index.ts'
import { milliValue } from '#shared/quantity/resourceList.ts'
import type { Field } from './field.ts'
import { type Check, compareAsQuantity, eachEntry, invalidIf, type Rule, sameRuleFor } from './rules.ts'

export const computeResources = /^((requests|limits)\.)?(cpu|memory)$/
const containerResources = /^(cpu|memory|ephemeral-storage|hugepages-.*)$/
const objectCountResources =
  /^(pods|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims)$/
const otherQuotaResources =
  /^(((requests|limits)\.)?ephemeral-storage|requests\.storage|(requests\.)?hugepages-.*)$/

export const isQuotaResource = (name: string): boolean =>
  [computeResources, objectCountResources, otherQuotaResources].some(pattern => pattern.test(name))

const isExtendedResource = (name: string): boolean => name.includes('/') && !name.includes('kubernetes.io/')

/** Whether the request may be lower than the limit. */
export const allowsOvercommit = (name: string): boolean =>
  !isExtendedResource(name) && !name.startsWith('hugepages-')

export const resourceName =
  (name: string): Check =>
  field => {
    const errors = qualifiedNameErrors(name)
    if (errors.length > 0) return errors.map(message => field.invalid(message, name))
    const isKnown = name.includes('/') || name === 'storage' || isQuotaResource(name)
    return !isKnown && field.invalid('must be a standard resource type or fully qualified', name)
  }

export const containerResourceName = (name: string): Rule => [
  resourceName(name),
  field =>
    !name.includes('/') &&
    !containerResources.test(name) &&
    field.invalid('must be a standard resource for containers', name),
]

export const resourceQuantity = (name: string): Rule => [
  invalidIf(field => compareAsQuantity(field.value, 0) < 0, 'must be greater than or equal to 0'),
  invalidIf(
    ({ quantity }) =>
      (objectCountResources.test(name) || (isExtendedResource(name) && !name.startsWith('requests.'))) &&
      quantity !== null &&
      Number.isSafeInteger(milliValue(quantity)) &&
      milliValue(quantity) % 1000 !== 0,
    'must be an integer',
  ),
]

function validateRequests(resources: Field): ReturnType<Check> {
  const [requests, limits] = [resources.get('requests'), resources.get('limits')]
  return requests.keys.map(name => {
    const [request, limit] = [requests.entry(name).value, limits.entry(name).value]
    if (limit === undefined)
      return !allowsOvercommit(name) && limits.required('Limit must be set for non overcommitable resources')
    const order = compareAsQuantity(request, limit)
    if (!allowsOvercommit(name) && Math.abs(order) > 0)
      return requests.invalid(`must be equal to ${name} limit of ${limit}`, request)
    return order > 0 && requests.invalid(`must be less than or equal to ${name} limit of ${limit}`, request)
  })
}

export const resourceRequirements: Rule = [
  sameRuleFor(
    'limits requests',
    eachEntry(name => [containerResourceName(name), resourceQuantity(name)]),
  ),
  validateRequests,
]
