import { resourceInfo } from '#shared/kinds/index.ts'

/** The API server validates and warns about Pod templates only in these groups. */
const workloadGroups = ['', 'apps', 'batch']

/** The path to the Pod template of a built-in resource, in any workload group by default. Empty for Pods. */
export function podTemplatePath(resource: string, group?: string): readonly string[] | undefined {
  return workloadGroups
    .filter(candidate => candidate === (group ?? candidate))
    .map(candidate => resourceInfo({ group: candidate, resource })?.podTemplate)
    .find(path => path !== undefined)
}
