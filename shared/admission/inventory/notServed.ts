import { createEntryFinding, createUncheckedFinding } from '#shared/admission/findings/entryFinding.ts'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { type Rule, resourceMatches } from '#shared/admission/model/rules.ts'
import { isCustomGroup, type ServedResources } from '#shared/apiserver/request/served.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

/**
 * Reports resources and versions in the rules that the API server does not serve. With matchPolicy
 * `Equivalent`, an unserved version still matches if the CRD lists it, so custom resource versions are
 * checked only with `Exact`.
 */
export function checkRulesServed(
  rules: readonly Rule[],
  matchPolicy: string,
  servedApis: ServedResources,
): EntryFinding | null {
  if (servedApis.resources.length === 0 || servedApis.mayLackCrds) return null
  const missing = new Set<string>()
  // Rules often name API groups that are not installed, so report those only if no rule can match.
  const missingGroups = new Set<string>()
  let servedCount = 0
  // True if each resource is served in at least one of its rule's API groups. For example, a rule with the
  // groups `['', apps]` and the resources `[pods, deployments]` also lists `apps/pods`, which is harmless.
  let isOnlyCombinations = true
  for (const rule of rules) {
    for (const group of rule.apiGroups) {
      for (const resource of rule.resources) {
        const unserved = findUnservedVersions(rule, group, resource, matchPolicy, servedApis)
        if (unserved.length < rule.apiVersions.length) servedCount += 1
        isOnlyCombinations &&= rule.apiGroups.some(
          other => findUnservedVersions(rule, other, resource, matchPolicy, servedApis).length === 0,
        )
        if (unserved.length > 0 && !isGroupServed(group, servedApis)) missingGroups.add(group)
        else
          for (const version of unserved)
            missing.add(`${group === '' ? version : `${group}/${version}`} ${resource}`)
      }
    }
  }
  if (servedCount === 0 && missingGroups.size > 0)
    for (const group of missingGroups) missing.add(`API group ${group}`)
  if (missing.size === 0) return null
  const names = formatNameList([...missing])
  return servedCount === 0
    ? createEntryFinding(
        'rules-not-served',
        'never matches',
        `The API server does not serve ${names}. No request can match.`,
        { title: 'Rules list only resources that are not served', matchesNothing: true },
      )
    : createEntryFinding(
        'rules-not-served',
        'not served',
        `The API server does not serve ${names}. Those rules never match.`,
        {
          title: 'Some rules list resources that are not served',
          ...(isOnlyCombinations && { severity: 'low' }),
        },
      )
}

/**
 * For use if CRDs cannot be read. Only its CRD shows whether a rule for an unserved version of a custom
 * resource can still match.
 */
export function checkVersionsWithoutCrds(
  rules: readonly Rule[],
  servedApis: ServedResources,
): EntryFinding | null {
  const names = rules.flatMap(rule =>
    rule.apiGroups
      .filter(isCustomGroup)
      .filter(group => isGroupServed(group, servedApis) || servedApis.mayLackCrds)
      .flatMap(group =>
        rule.resources
          .filter(
            resource =>
              findUnservedVersions(rule, group, resource, 'Exact', servedApis).length ===
              rule.apiVersions.length,
          )
          .map(resource => `${resource}.${group}`),
      ),
  )
  if (names.length === 0) return null
  return createUncheckedFinding(
    'version unknown',
    'Rules may list a version that does not exist',
    `The rules list no served version of ${formatNameList([...new Set(names)])}, and CRDs could not be read.`,
  )
}

function isGroupServed(group: string, servedApis: ServedResources): boolean {
  return servedApis.resources.some(info => info.group === group)
}

function findUnservedVersions(
  rule: Rule,
  group: string,
  resource: string,
  matchPolicy: string,
  servedApis: ServedResources,
): readonly string[] {
  if (group === '*' || servedApis.failedGroups.has(group)) return []
  const [baseResource = '', subresourceName = ''] = resource.split('/')
  const servedVersions = servedApis.resources.filter(
    info =>
      info.group === group &&
      resourceMatches(baseResource, info.resource, '') &&
      hasSubresource(info, subresourceName),
  )
  if (servedVersions.length === 0) return rule.apiVersions
  if (matchPolicy !== 'Exact' && isCustomGroup(group)) return []
  return rule.apiVersions.filter(
    version => version !== '*' && !servedVersions.some(info => info.version === version),
  )
}

// Discovery may omit the subresources of aggregated and custom kinds, so an empty list matches any.
function hasSubresource(info: ResourceInfo, subresourceName: string): boolean {
  return (
    subresourceName === '' ||
    subresourceName === '*' ||
    info.subresources.length === 0 ||
    info.subresources.some(subresource => subresource.name === subresourceName)
  )
}
