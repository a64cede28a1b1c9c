import { isSet, type JsonObject, objectOf, objectsAt, ownValue, textAt } from '#shared/kube/index.ts'
import { compareScaled as compareAmounts } from './quantity.ts'
import { type Amounts, addLists, amountsAt, count, maxLists } from './resourceList.ts'

export type RequestsOrLimits = 'requests' | 'limits'

interface SumOptions {
  /** Selects the resources for which Pod-level values override the container totals. */
  readonly podLevel?: (resource: string) => boolean
  /** Uses the resources in a container's status if they exceed its spec. */
  readonly withStatus?: boolean
  readonly withOverhead?: boolean
}

/**
 * Returns a Pod's total requests or limits: the sum of its containers and sidecars, or the peak during
 * initialization if higher. Source: k8s.io/component-helpers/resource.
 */
export function podSum(pod: JsonObject, which: RequestsOrLimits, options: SumOptions = {}): Amounts {
  const spec = objectOf(ownValue(pod, 'spec'))
  const own = (container: JsonObject, status: string): Amounts =>
    options.withStatus === true ? effective(pod, container, which, status) : resourcesOf(container, which)
  let sum: Amounts = new Map()
  for (const container of objectsAt(spec, 'containers'))
    sum = addLists(sum, own(container, 'containerStatuses'))
  let kept: Amounts = new Map()
  let initial: Amounts = new Map()
  for (const container of objectsAt(spec, 'initContainers')) {
    const isKept = textAt(container, 'restartPolicy') === 'Always'
    const amounts = isKept ? own(container, 'initContainerStatuses') : resourcesOf(container, which)
    if (isKept) sum = addLists(sum, amounts)
    // Operand order matters: a sum takes the format of its first operand.
    const reached = isKept ? addLists(kept, amounts) : addLists(amounts, kept)
    if (isKept) kept = reached
    initial = maxLists(initial, reached)
  }
  const ofContainers = maxLists(sum, initial)
  const whole = withPodLevel(ofContainers, spec, which, options)
  return options.withOverhead === true ? withOverhead(whole, spec, which) : whole
}

export const resourcesOf = (container: JsonObject, which: RequestsOrLimits): Amounts =>
  amountsAt(objectOf(ownValue(container, 'resources')), which)

function withPodLevel(
  sum: Amounts,
  spec: JsonObject,
  which: RequestsOrLimits,
  { podLevel }: SumOptions,
): Amounts {
  if (podLevel === undefined || !isSet(spec, 'resources')) return sum
  const whole = new Map(sum)
  for (const [name, amount] of amountsAt(objectOf(ownValue(spec, 'resources')), which))
    if (podLevel(name)) whole.set(name, amount)
  return whole
}

/** Overhead is added to all requests, but only to nonzero limits. */
function withOverhead(sum: Amounts, spec: JsonObject, which: RequestsOrLimits): Amounts {
  const overhead = amountsAt(spec, 'overhead')
  if (which === 'requests') return addLists(sum, overhead)
  const raised = [...overhead].filter(([name]) => {
    const limit = sum.get(name)
    return limit !== undefined && compareAmounts(limit, count(0)) !== 0
  })
  return addLists(sum, new Map(raised))
}

function effective(pod: JsonObject, container: JsonObject, which: RequestsOrLimits, list: string): Amounts {
  const wanted = resourcesOf(container, which)
  const status = objectOf(ownValue(pod, 'status'))
  const name = textAt(container, 'name')
  const own = objectsAt(status, list).find(each => textAt(each, 'name') === name)
  if (own === undefined || !isSet(own, 'resources')) return wanted
  const given = resourcesOf(own, which)
  const granted = which === 'requests' ? maxLists(given, amountsAt(own, 'allocatedResources')) : given
  return isInfeasible(status) ? granted : maxLists(wanted, granted)
}

function isInfeasible(status: JsonObject): boolean {
  const pending = objectsAt(status, 'conditions').find(each => textAt(each, 'type') === 'PodResizePending')
  return pending !== undefined && textAt(pending, 'reason') === 'Infeasible'
}

/** Resources that can be set at Pod level. Source: k8s.io/component-helpers/resource, IsSupportedPodLevelResource. */
export const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-')
