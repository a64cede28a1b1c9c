import { parseQuantity } from '#shared/quantity/parse.ts'
import {
  addQuantities,
  compareScaled as compareAmounts,
  integerQuantity,
  printQuantity,
  type Quantity,
} from '#shared/quantity/quantity.ts'
import { emptyFields, type Fields } from '../read.ts'
import { asString, ensureChild, getChild, getChildren, isEmpty, setDefault } from './rule.ts'

/** Defaults a container's missing requests to its limits. */
export function defaultRequestsFromLimits(container: Fields): void {
  const resources = getChild(container, 'resources')
  const limits = getChild(resources, 'limits')
  if (resources === undefined || limits === undefined) return
  const requests = ensureChild(resources, 'requests')
  for (const [name, quantity] of Object.entries(limits)) setDefault(requests, name, quantity ?? '0')
}

type ResourceList = Map<string, Quantity>

const zero = integerQuantity(0n)

function getResourceList(container: Fields, field: 'requests' | 'limits'): ResourceList {
  const quantities = getChild(getChild(container, 'resources'), field)
  return new Map(
    Object.entries(quantities ?? {}).map(([name, quantity]) => [
      name,
      parseQuantity(asString(quantity)) ?? zero,
    ]),
  )
}

function addResourceList(total: ResourceList, other: ResourceList): void {
  for (const [name, quantity] of other) {
    const current = total.get(name)
    const sum = current === undefined ? quantity : addQuantities(current, quantity)
    // Addition fails if the magnitudes are too far apart to represent the sum.
    if (typeof sum !== 'string') total.set(name, sum)
  }
}

function maxResourceList(total: ResourceList, other: ResourceList): void {
  for (const [name, quantity] of other) {
    const current = total.get(name)
    if (current === undefined || compareAmounts(quantity, current) > 0) total.set(name, quantity)
  }
}

/** Returns the containers' peak total. Sidecars keep running alongside containers that start later. */
function aggregateResources(spec: Fields, field: 'requests' | 'limits'): ResourceList {
  const total: ResourceList = new Map()
  for (const container of getChildren(spec, 'containers'))
    addResourceList(total, getResourceList(container, field))
  const sidecars: ResourceList = new Map()
  const initPeak: ResourceList = new Map()
  for (const container of getChildren(spec, 'initContainers')) {
    const resources = getResourceList(container, field)
    if (container.restartPolicy === 'Always') {
      addResourceList(total, resources)
      addResourceList(sidecars, resources)
      maxResourceList(initPeak, sidecars)
    } else {
      const withSidecars: ResourceList = new Map(resources)
      addResourceList(withSidecars, sidecars)
      maxResourceList(initPeak, withSidecars)
    }
  }
  maxResourceList(total, initPeak)
  return total
}

const isHugePages = (name: string): boolean => name.startsWith('hugepages-')
const isPodLevelResource = (name: string): boolean => name === 'cpu' || name === 'memory' || isHugePages(name)

/** If a Pod sets Pod-level resources, defaults the missing ones from its containers. */
export function defaultPodResources(spec: Fields): void {
  const resources = getChild(spec, 'resources')
  if (resources === undefined) return
  const limits = getChild(resources, 'limits')
  if (isEmpty(limits) && isEmpty(getChild(resources, 'requests'))) return
  const podLimits = limits ?? emptyFields()
  for (const [name, quantity] of aggregateResources(spec, 'limits')) {
    if (isHugePages(name) && getChild(resources, 'requests')?.[name] === undefined) {
      setDefault(podLimits, name, printQuantity(quantity))
    }
  }
  if (!isEmpty(podLimits)) resources.limits = podLimits
  else return
  const requests = getChild(resources, 'requests') ?? emptyFields()
  for (const [name, quantity] of aggregateResources(spec, 'requests')) {
    if (isPodLevelResource(name) && !isHugePages(name)) setDefault(requests, name, printQuantity(quantity))
  }
  for (const [name, quantity] of Object.entries(podLimits)) {
    if (isPodLevelResource(name)) setDefault(requests, name, quantity ?? '0')
  }
  if (!isEmpty(requests)) resources.requests = requests
}
