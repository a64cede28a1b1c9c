import { objectOf } from '#shared/kube/index.ts'
import { isPodLevelResource, sumPodResources } from '#shared/quantity/podResources.ts'
import { formatQuantity } from '#shared/quantity/quantity.ts'
import { emptyFields, type Fields } from '../read.ts'
import { ensureChild, getChild, isEmpty, setDefault } from './rule.ts'

/** Defaults a container's missing requests to its limits. */
export function defaultRequestsFromLimits(container: Fields): void {
  const resources = getChild(container, 'resources')
  const limits = getChild(resources, 'limits')
  if (resources === undefined || limits === undefined) return
  const requests = ensureChild(resources, 'requests')
  for (const [name, quantity] of Object.entries(limits)) setDefault(requests, name, quantity ?? '0')
}

const isHugePages = (name: string): boolean => name.startsWith('hugepages-')
/** If a Pod sets Pod-level resources, defaults the missing ones from its containers. */
export function defaultPodResources(spec: Fields): void {
  const resources = getChild(spec, 'resources')
  if (resources === undefined) return
  const limits = getChild(resources, 'limits')
  if (isEmpty(limits) && isEmpty(getChild(resources, 'requests'))) return
  const podLimits = limits ?? emptyFields()
  for (const [name, quantity] of sumPodResources(objectOf({ spec }), 'limits')) {
    if (isHugePages(name) && getChild(resources, 'requests')?.[name] === undefined) {
      setDefault(podLimits, name, formatQuantity(quantity))
    }
  }
  if (isEmpty(podLimits)) return
  resources.limits = podLimits
  const requests = getChild(resources, 'requests') ?? emptyFields()
  for (const [name, quantity] of sumPodResources(objectOf({ spec }), 'requests')) {
    if (isPodLevelResource(name) && !isHugePages(name)) setDefault(requests, name, formatQuantity(quantity))
  }
  for (const [name, quantity] of Object.entries(podLimits)) {
    if (isPodLevelResource(name)) setDefault(requests, name, quantity ?? '0')
  }
  if (!isEmpty(requests)) resources.requests = requests
}
