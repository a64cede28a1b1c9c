import { kindInfoForResource } from '#shared/kinds/index.ts'

/** The API server validates and warns about Pod templates only in these groups. */
const workloadGroups = ['', 'apps', 'batch']

/**
 * Returns the path to a built-in resource's Pod template, or an empty path for Pods. Searches all workload
 * groups if `group` is omitted.
 */
export function podTemplatePath(resource: string, group?: string): readonly string[] | undefined {
  return workloadGroups
    .filter(candidate => group === undefined || candidate === group)
    .map(candidate => kindInfoForResource({ group: candidate, resource })?.podTemplate)
    .find(path => path !== undefined)
}
