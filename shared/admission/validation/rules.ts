import {
  duplicate,
  type FieldProblem,
  invalid,
  notSupported,
  required,
} from '#shared/apiserver/schema/problem.ts'
import { type Fields, fieldsOf, listOf, pathSegmentFaults, stringOf, stringsOf } from '#shared/kube/index.ts'

const operations: readonly string[] = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']
const scopes: readonly string[] = ['*', 'Cluster', 'Namespaced']

/** Accepts an absent value. Callers check whether the field is required. */
export function oneOf(value: unknown, known: readonly string[], field: string): readonly FieldProblem[] {
  if (value === undefined || value === null) return []
  return known.includes(stringOf(value)) ? [] : [notSupported(field, value, known)]
}

export function ruleProblems(rule: Fields, field: string): readonly FieldProblem[] {
  const asked = stringsOf(rule.operations)
  const found: FieldProblem[] = []
  if (asked.length === 0) found.push(required(`${field}.operations`))
  found.push(...aloneProblems(asked, `${field}.operations`, 'operations'))
  for (const [at, operation] of asked.entries())
    found.push(...oneOf(operation, operations, `${field}.operations[${at}]`))
  const groups = stringsOf(rule.apiGroups)
  if (groups.length === 0) found.push(required(`${field}.apiGroups`))
  found.push(...aloneProblems(groups, `${field}.apiGroups`, 'API groups'))
  const versions = stringsOf(rule.apiVersions)
  if (versions.length === 0) found.push(required(`${field}.apiVersions`))
  found.push(...aloneProblems(versions, `${field}.apiVersions`, 'API versions'))
  for (const [at, version] of versions.entries())
    if (version === '') found.push(required(`${field}.apiVersions[${at}]`))
  return [
    ...found,
    ...resourceProblems(stringsOf(rule.resources), `${field}.resources`),
    ...oneOf(rule.scope, scopes, `${field}.scope`),
  ]
}

/** `*` cannot be combined with other values. */
function aloneProblems(values: readonly string[], field: string, what: string): readonly FieldProblem[] {
  return values.length > 1 && values.includes('*')
    ? [invalid(field, values, `if '*' is present, must not specify other ${what}`)]
    : []
}

function resourceProblems(resources: readonly string[], field: string): readonly FieldProblem[] {
  const found: FieldProblem[] = resources.length === 0 ? [required(field)] : []
  const ofAllParts = new Set<string>()
  const partsOfAll = new Set<string>()
  // As upstream, only the last resource without a subresource sets this flag.
  let hasPlain = false
  for (const [at, resource] of resources.entries()) {
    const slash = resource.indexOf('/')
    if (resource === '') found.push(required(`${field}[${at}]`))
    else if (slash < 0) hasPlain = resource !== '*'
    else {
      const [main, part] = [resource.slice(0, slash), resource.slice(slash + 1)]
      const beside = (wildcard: string): FieldProblem =>
        invalid(`${field}[${at}]`, resource, `if '${wildcard}' is present, must not specify ${resource}`)
      if (ofAllParts.has(main)) found.push(beside(`${main}/*`))
      if (partsOfAll.has(part)) found.push(beside(`*/${part}`))
      if (part === '*') ofAllParts.add(main)
      if (main === '*') partsOfAll.add(part)
    }
  }
  if (resources.length > 1 && resources.includes('*/*'))
    found.push(invalid(field, resources, "if '*/*' is present, must not specify other resources"))
  if (hasPlain && resources.includes('*')) {
    const text = "if '*' is present, must not specify other resources without subresources"
    found.push(invalid(field, resources, text))
  }
  return found
}

/** Policy and binding rules can also have `resourceNames`. */
export function namedRuleProblems(rules: unknown, field: string): readonly FieldProblem[] {
  return listOf(rules).flatMap((each, at) => {
    const rule = fieldsOf(each)
    const names = stringsOf(rule.resourceNames)
    const ofNames = names.flatMap((name, index) => {
      const where = `${field}[${at}].resourceNames[${index}]`
      const faults = pathSegmentFaults(name).map(fault => invalid(where, name, fault))
      return names.indexOf(name) < index ? [...faults, duplicate(where, name)] : faults
    })
    return [...ofNames, ...ruleProblems(rule, `${field}[${at}]`)]
  })
}
