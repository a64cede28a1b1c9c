import { fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

/** Returns a Pod's QoS class. Quantities must be canonical. Source: kubernetes, pkg/apis/core/helper/qos. */
export function qualityOfService(pod: {
  readonly [name: string]: unknown
}): 'BestEffort' | 'Burstable' | 'Guaranteed' {
  const spec = fieldsOf(pod.spec)
  const containers = [...listOf(spec.containers), ...listOf(spec.initContainers)]
  const sources = spec.resources === undefined ? containers : [spec]
  const quantities = sources.map(source => {
    const { requests, limits } = fieldsOf(fieldsOf(source).resources)
    return ['cpu', 'memory'].map(name => [getQuantity(requests, name), getQuantity(limits, name)] as const)
  })
  if (quantities.flat(2).every(quantity => quantity === '')) return 'BestEffort'
  const isGuaranteed = quantities.flat().every(([request, limit]) => limit !== '' && request === limit)
  return isGuaranteed ? 'Guaranteed' : 'Burstable'
}

/** Returns an empty string if the quantity is unset or zero. */
function getQuantity(list: unknown, name: string): string {
  const quantity = stringOf(fieldsOf(list)[name])
  return quantity === '0' ? '' : quantity
}
