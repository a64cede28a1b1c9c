import type { Operation } from '#shared/apiserver/request/types.ts'
import { fieldsOf, listOf, type ResourceInfo, stringsOf } from '#shared/kube/index.ts'
import { readStringSetting } from './setting.ts'

/** One rule of a webhook or of matchConstraints. */
export interface Rule {
  readonly operations: readonly string[]
  readonly apiGroups: readonly string[]
  readonly apiVersions: readonly string[]
  /** `RESOURCE` or `RESOURCE/SUBRESOURCE`, such as `pods/exec`. Either part can be `*`. */
  readonly resources: readonly string[]
  /** Empty matches every name. Always empty for webhooks. */
  readonly resourceNames: readonly string[]
  /** `*`, `Namespaced`, `Cluster`. */
  readonly scope: string
}
export const allOperations: readonly Operation[] = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT']

/** The request attributes that rules match against. */
export interface RuleAttributes {
  readonly operation: string
  readonly group: string
  /** Empty matches any version, as with matchPolicy `Equivalent`. */
  readonly version: string
  readonly resource: string
  /** Empty for the resource itself. */
  readonly subresource: string
  readonly namespaced: boolean
}

export function readRules(value: unknown): readonly Rule[] {
  return listOf(value).map(entry => {
    const fields = fieldsOf(entry)
    return {
      operations: stringsOf(fields.operations),
      apiGroups: stringsOf(fields.apiGroups),
      apiVersions: stringsOf(fields.apiVersions),
      resources: stringsOf(fields.resources),
      resourceNames: stringsOf(fields.resourceNames),
      scope: readStringSetting(fields.scope, '*').value,
    }
  })
}

/** Ignores resourceNames. Upstream: apiserver, admission/plugin/webhook/predicates/rules. */
export function ruleMatches(rule: Rule, request: RuleAttributes): boolean {
  return (
    exactOrWildcard(rule.operations, request.operation) &&
    exactOrWildcard(rule.apiGroups, request.group) &&
    (request.version === '' || exactOrWildcard(rule.apiVersions, request.version)) &&
    scopeMatches(rule.scope, request) &&
    rule.resources.some(pattern => resourceMatches(pattern, request.resource, request.subresource))
  )
}

/** False only if no request for the resource can match, in any group or version. */
export function mayMatchResource(rules: readonly Rule[], resource: string, subresource: string): boolean {
  return rules.some(rule => rule.resources.some(pattern => resourceMatches(pattern, resource, subresource)))
}

export function exactOrWildcard(list: readonly string[], value: string): boolean {
  return list.includes('*') || list.includes(value)
}

// Namespaces count as cluster-scoped, although a request for one carries its name as namespace.
function scopeMatches(scope: string, request: RuleAttributes): boolean {
  if (scope === '*') return true
  const isNamespace = request.group === '' && request.resource === 'namespaces'
  const namespaced = request.namespaced && !isNamespace
  return scope === 'Namespaced' ? namespaced : scope === 'Cluster' && !namespaced
}

/** Matches a resource pattern. `pods/*` also matches `pods`, and `*` matches no subresources. */
export function resourceMatches(pattern: string, resource: string, subresource: string): boolean {
  const slash = pattern.indexOf('/')
  const resourcePart = slash < 0 ? pattern : pattern.slice(0, slash)
  const subresourcePart = slash < 0 ? '' : pattern.slice(slash + 1)
  return (
    (resourcePart === '*' || resourcePart === resource) &&
    (subresourcePart === subresource || (slash >= 0 && subresourcePart === '*'))
  )
}

/** Describes a wildcard pattern. Returns an empty string for a plain name. */
export function describePattern(pattern: string): string {
  if (pattern === '*/*') return 'all resources and subresources'
  if (pattern === '*') return 'all resources, no subresources'
  const slash = pattern.indexOf('/')
  if (slash < 0) return ''
  const resourcePart = pattern.slice(0, slash)
  const subresourcePart = pattern.slice(slash + 1)
  if (subresourcePart === '*') return `${resourcePart} and all its subresources`
  return resourcePart === '*' ? `${subresourcePart} subresource of all resources` : ''
}

/** Returns the served resources and subresources that a rule matches, sorted and deduplicated. */
export function expandRule(rule: Rule, served: readonly ResourceInfo[]): readonly string[] {
  const names = new Set<string>()
  for (const info of served) {
    if (!exactOrWildcard(rule.apiGroups, info.group)) continue
    for (const subresource of ['', ...info.subresources.map(item => item.name)]) {
      const request = {
        operation: rule.operations[0] ?? '',
        group: info.group,
        version: '',
        resource: info.resource,
        subresource,
        namespaced: info.namespaced,
      }
      if (ruleMatches(rule, request)) {
        names.add(subresource === '' ? info.resource : `${info.resource}/${subresource}`)
      }
    }
  }
  return [...names].sort()
}

/** Whether the rule names `namespaces`, the only cluster-scoped resource that namespace selectors filter. */
export function matchesNamespaceKind({ apiGroups, resources, scope }: Rule): boolean {
  return (
    scope !== 'Namespaced' &&
    resources.includes('namespaces') &&
    apiGroups.some(item => item === '' || item === '*')
  )
}
