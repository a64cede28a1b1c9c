import { allOperations, type Rule } from './rules.ts'

const maxListedResources = 3
const anyOperation = 'any operation'
const everything = 'everything'

/**
 * Summarizes rules on one line, grouped by operations: `create, update pods` or `create pods, services +4`.
 */
export function describeRules(rules: readonly Rule[]): string {
  const byOperations = new Map<string, Set<string>>()
  for (const rule of rules) {
    const opsText = describeOperations(rule.operations)
    const resources = byOperations.get(opsText) ?? new Set<string>()
    for (const resource of getResourceLabels(rule)) resources.add(resource)
    byOperations.set(opsText, resources)
  }
  return [...byOperations].map(([opsText, resources]) => formatClause(opsText, [...resources])).join('; ')
}

/** The resources of rules without their operations: `pods, deployments`. */
export function describeResources(rules: readonly Rule[]): string {
  return truncateList([...new Set(rules.flatMap(getResourceLabels))])
}

function formatClause(opsText: string, resources: readonly string[]): string {
  const resourceText = truncateList(resources)
  if (opsText === '') return resourceText
  if (opsText === anyOperation)
    return resourceText === everything ? resourceText : `any operation on ${resourceText}`
  return `${opsText} ${resourceText}`
}

function truncateList(resources: readonly string[]): string {
  if (resources.includes(everything)) return everything
  const text = resources.slice(0, maxListedResources).join(', ')
  return resources.length > maxListedResources ? `${text} +${resources.length - maxListedResources}` : text
}

function describeOperations(list: readonly string[]): string {
  if (list.includes('*') || allOperations.every(operation => list.includes(operation))) return anyOperation
  const standardOps = allOperations.filter(operation => list.includes(operation)) as readonly string[]
  const otherOps = list.filter(operation => !standardOps.includes(operation))
  return [...standardOps.map(operation => operation.toLowerCase()), ...otherOps].join(', ')
}

function getResourceLabels(rule: Rule): readonly string[] {
  const isAnyGroup = rule.apiGroups.includes('*')
  const [first = '', ...others] = rule.apiGroups
  const groups = `${first || 'the core group'}${others.length > 0 ? ` +${others.length}` : ''}`
  return rule.resources.map(resource => {
    const suffix = rule.resourceNames.length > 0 ? ` named ${rule.resourceNames.join(', ')}` : ''
    if (resource === '*/*') return isAnyGroup ? `${everything}${suffix}` : `everything in ${groups}${suffix}`
    if (resource === '*') {
      return isAnyGroup ? `all resources (no subresources)${suffix}` : `all resources in ${groups}${suffix}`
    }
    if (resource.startsWith('*/'))
      return `${resource.slice(2)} of ${isAnyGroup ? 'everything' : groups}${suffix}`
    if (resource.endsWith('/*')) return `${resource.slice(0, -2)} with subresources${suffix}`
    return `${resource}${suffix}`
  })
}

/** One row of the rule matrix. */
export interface MatrixRow {
  readonly resource: string
  /** Groups, `core` for the core group. */
  readonly groups: string
  readonly versions: string
  readonly scope: string
  readonly names: string
  /** True where the operation is matched, in the order of `allOperations`. */
  readonly matches: readonly boolean[]
}

/**
 * Builds a table of resources by operation, merging duplicate resources.
 * @param excluded Operations that never match, such as DELETE for mutating policies.
 */
export function buildRuleMatrix(
  rules: readonly Rule[],
  excluded: readonly string[] = [],
): readonly MatrixRow[] {
  const rows = new Map<string, MatrixRow>()
  for (const rule of rules) {
    const matches = allOperations.map(
      operation =>
        !excluded.includes(operation) &&
        (rule.operations.includes('*') || rule.operations.includes(operation)),
    )
    for (const resource of rule.resources) {
      const row = {
        resource,
        groups: rule.apiGroups.map(group => group || 'core').join(', '),
        versions: rule.apiVersions.join(', '),
        scope: rule.scope,
        names: rule.resourceNames.join(', '),
        matches,
      }
      const key = [row.resource, row.groups, row.versions, row.scope, row.names].join('|')
      const existing = rows.get(key)
      const merged = existing?.matches.map((match, i) => match || matches[i] === true) ?? matches
      rows.set(key, { ...row, matches: merged })
    }
  }
  return [...rows.values()]
}

/** `a`, `a and b`, `a, b and 3 more`. */
export function formatNameList(names: readonly string[], limit = 4): string {
  if (names.length <= 1) return names[0] ?? ''
  if (names.length > limit) return `${names.slice(0, limit).join(', ')} and ${names.length - limit} more`
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}
