import type { DiscoveryFailure } from '#shared/ipc/index.ts'
import { fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

export const apiServicesPath = '/apis/apiregistration.k8s.io/v1/apiservices'

/**
 * Adds the backing Service and the `Available` condition's message from each APIService to the matching
 * discovery failure.
 * @param list the response from `apiServicesPath`
 */
export function withApiServiceDetails(
  failures: readonly DiscoveryFailure[],
  list: unknown,
): DiscoveryFailure[] {
  const messages = new Map<string, string>()
  for (const item of listOf(fieldsOf(list).items)) {
    const { group, version, service } = fieldsOf(fieldsOf(item).spec)
    const reason = getUnavailableReason(fieldsOf(fieldsOf(item).status).conditions)
    if (reason === null) continue
    const { namespace, name } = fieldsOf(service)
    const backend =
      stringOf(name) === '' ? 'an extension API server' : `Service ${stringOf(namespace)}/${stringOf(name)}`
    const groupVersion = `${stringOf(group)}/${stringOf(version)}`
    const message = `The API ${groupVersion} is served by ${backend}, which is unavailable: ${reason}`
    messages.set(groupVersion, message)
  }
  return failures.map(failure => {
    const message = messages.get(failure.groupVersion)
    return message === undefined ? failure : { ...failure, error: { ...failure.error, message } }
  })
}

function getUnavailableReason(conditions: unknown): string | null {
  const condition = listOf(conditions)
    .map(fieldsOf)
    .find(({ type, status }) => type === 'Available' && status === 'False')
  if (condition === undefined) return null
  return stringOf(condition.message) || stringOf(condition.reason) || 'no reason reported.'
}
