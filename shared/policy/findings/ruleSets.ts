import { exactOrWildcard, type Rule, resourceMatches } from '#shared/admission/model/rules.ts'

/** Whether `rule` matches every request that `other` matches. Versions are compared literally. */
export function covers(rule: Rule, other: Rule): boolean {
  return (
    everyNonEmpty(
      other.operations,
      item => exactOrWildcard(rule.operations, item) || (item === '*' && hasAllOperations(rule.operations)),
    ) &&
    everyNonEmpty(other.apiGroups, item => exactOrWildcard(rule.apiGroups, item)) &&
    everyNonEmpty(other.apiVersions, item => exactOrWildcard(rule.apiVersions, item)) &&
    everyNonEmpty(other.resources, item => rule.resources.some(pattern => coversPattern(pattern, item))) &&
    (rule.scope === '*' || rule.scope === other.scope) &&
    (rule.resourceNames.length === 0 ||
      (other.resourceNames.length > 0 &&
        other.resourceNames.every(name => rule.resourceNames.includes(name))))
  )
}

/** Whether some request could match both rules. Ignores versions, like matchPolicy `Equivalent`. */
export function rulesOverlap(a: Rule, b: Rule): boolean {
  return (
    listsOverlap(a.operations, b.operations) &&
    listsOverlap(a.apiGroups, b.apiGroups) &&
    a.resources.some(left => b.resources.some(right => patternsOverlap(left, right))) &&
    (a.scope === '*' || b.scope === '*' || a.scope === b.scope) &&
    (a.resourceNames.length === 0 ||
      b.resourceNames.length === 0 ||
      a.resourceNames.some(name => b.resourceNames.includes(name)))
  )
}

function everyNonEmpty(list: readonly string[], predicate: (value: string) => boolean): boolean {
  return list.length > 0 && list.every(predicate)
}

function hasAllOperations(operations: readonly string[]): boolean {
  return ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'].every(item => operations.includes(item))
}

function listsOverlap(a: readonly string[], b: readonly string[]): boolean {
  return a.some(item => exactOrWildcard(b, item)) || b.some(item => exactOrWildcard(a, item))
}

interface ResourcePattern {
  readonly resource: string
  readonly subresource: string
}

function parsePattern(pattern: string): ResourcePattern {
  const slash = pattern.indexOf('/')
  return slash < 0
    ? { resource: pattern, subresource: '' }
    : { resource: pattern.slice(0, slash), subresource: pattern.slice(slash + 1) }
}

// A subresource of `*` covers the resource itself too.
function coversPattern(pattern: string, other: string): boolean {
  const { resource, subresource } = parsePattern(other)
  return resourceMatches(pattern, resource, subresource)
}

function patternsOverlap(left: string, right: string): boolean {
  const [a, b] = [parsePattern(left), parsePattern(right)]
  const resourcesOverlap = a.resource === '*' || b.resource === '*' || a.resource === b.resource
  return (
    resourcesOverlap && (a.subresource === '*' || b.subresource === '*' || a.subresource === b.subresource)
  )
}
