import type { DiscoveryFailure } from '#shared/ipc/index.ts'
import { fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

export const apiServicesPath = '/apis/apiregistration.k8s.io/v1/apiservices'

/**
 * Adds the backing Service and the `Available` condition's message from each APIService to the matching
 * discovery failure.
 * @param list the response from `apiServicesPath`
 */
export function withConditions(failures: readonly DiscoveryFailure[], list: unknown): DiscoveryFailure[] {
  const words = new Map<string, string>()
  for (const item of listOf(fieldsOf(list).items)) {
    const { group, version, service } = fieldsOf(fieldsOf(item).spec)
    const why = unavailability(fieldsOf(fieldsOf(item).status).conditions)
    if (why === null) continue
    const { namespace, name } = fieldsOf(service)
    const who =
      stringOf(name) === '' ? 'an extension API server' : `Service ${stringOf(namespace)}/${stringOf(name)}`
    const groupVersion = `${stringOf(group)}/${stringOf(version)}`
    words.set(groupVersion, `The API ${groupVersion} is served by ${who}, which is unavailable: ${why}`)
  }
  return failures.map(failure => {
    const message = words.get(failure.groupVersion)
    return message === undefined ? failure : { ...failure, error: { ...failure.error, message } }
  })
}

function unavailability(conditions: unknown): string | null {
  const condition = listOf(conditions)
    .map(fieldsOf)
    .find(({ type, status }) => type === 'Available' && status === 'False')
  if (condition === undefined) return null
  return stringOf(condition.message) || stringOf(condition.reason) || 'no reason reported.'
}
