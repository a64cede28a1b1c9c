import type { ResourceInfo } from '#shared/kube/index.ts'

/**
 * Marks one version of each resource as preferred: the group's preferred version if it serves the resource,
 * otherwise the first that does. This covers resources that exist only in other versions, such as
 * `resource.k8s.io/v1alpha3 resourcepoolstatusrequests`.
 * @param resources in the server's order of preference
 */
export function markPreferred(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const preferredByKey = new Map<string, ResourceInfo>()
  for (const info of resources) {
    const key = `${info.group}/${info.resource}`
    const current = preferredByKey.get(key)
    if (current === undefined || (info.preferred && !current.preferred)) preferredByKey.set(key, info)
  }
  return resources.map(info => {
    const preferred = preferredByKey.get(`${info.group}/${info.resource}`) === info
    return preferred === info.preferred ? info : { ...info, preferred }
  })
}
