import { at, type KubeObject } from '#shared/kube/index.ts'
import { compareQuantities } from '#shared/quantity/quantity.ts'
import { addResources, type ResourceList, toQuantity } from '#shared/quantity/resourceList.ts'

/** Source: k8s.io/apiserver, pkg/admission/plugin/resourcequota. */
const exceededPattern = /exceeded quota: \S+, requested: (\S+), used: (\S+), limited:/

export function parseQuotaError(
  message: string,
): Readonly<Record<'requested' | 'used', ResourceList>> | null {
  const [, requested, used] = exceededPattern.exec(message) ?? []
  return requested && used ? { requested: parseResources(requested), used: parseResources(used) } : null
}

/** Whether the quota has been raised enough for the request that it rejected. */
export function hasRoomNow(quota: KubeObject | undefined, message: string): boolean {
  const error = parseQuotaError(message)
  if (quota === undefined || !error?.requested.size) return false
  return [...addResources(error.requested, error.used)].every(([name, needed]) => {
    const limit = toQuantity(at(quota, 'spec', 'hard', name))
    return limit !== null && compareQuantities(needed, limit) <= 0
  })
}

/** Reads a list such as `cpu=1,memory=2Gi`. */
function parseResources(text: string): ResourceList {
  const pairs = text.split(',').flatMap(pair => {
    const [name = '', value] = pair.split('=')
    const quantity = toQuantity(value)
    return quantity === null ? [] : [[name, quantity] as const]
  })
  return new Map(pairs)
}
