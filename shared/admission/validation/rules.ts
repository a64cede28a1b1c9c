import {
  duplicate,
  type FieldProblem,
  invalid,
  notSupported,
  required,
} from '#shared/apiserver/schema/problem.ts'
import { type Fields, fieldsOf, listOf, pathSegmentErrors, stringOf, stringsOf } from '#shared/kube/index.ts'

const operations: readonly string[] = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']
const scopes: readonly string[] = ['*', 'Cluster', 'Namespaced']

/** Accepts an absent value. Callers check whether the field is required. */
export function validateEnum(
  value: unknown,
  allowed: readonly string[],
  field: string,
): readonly FieldProblem[] {
  if (value === undefined || value === null) return []
  return allowed.includes(stringOf(value)) ? [] : [notSupported(field, value, allowed)]
}

export function validateRule(rule: Fields, field: string): readonly FieldProblem[] {
  const ruleOperations = stringsOf(rule.operations)
  const errors: FieldProblem[] = []
  if (ruleOperations.length === 0) errors.push(required(`${field}.operations`))
  errors.push(...validateWildcard(ruleOperations, `${field}.operations`, 'operations'))
  for (const [index, operation] of ruleOperations.entries())
    errors.push(...validateEnum(operation, operations, `${field}.operations[${index}]`))
  const groups = stringsOf(rule.apiGroups)
  if (groups.length === 0) errors.push(required(`${field}.apiGroups`))
  errors.push(...validateWildcard(groups, `${field}.apiGroups`, 'API groups'))
  const versions = stringsOf(rule.apiVersions)
  if (versions.length === 0) errors.push(required(`${field}.apiVersions`))
  errors.push(...validateWildcard(versions, `${field}.apiVersions`, 'API versions'))
  for (const [index, version] of versions.entries())
    if (version === '') errors.push(required(`${field}.apiVersions[${index}]`))
  return [
    ...errors,
    ...validateResources(stringsOf(rule.resources), `${field}.resources`),
    ...validateEnum(rule.scope, scopes, `${field}.scope`),
  ]
}

/** `*` cannot be combined with other values. */
function validateWildcard(values: readonly string[], field: string, label: string): readonly FieldProblem[] {
  return values.length > 1 && values.includes('*')
    ? [invalid(field, values, `if '*' is present, must not specify other ${label}`)]
    : []
}

function validateResources(resources: readonly string[], field: string): readonly FieldProblem[] {
  const errors: FieldProblem[] = resources.length === 0 ? [required(field)] : []
  const resourcesWithWildcard = new Set<string>()
  const subresourcesWithWildcard = new Set<string>()
  // As upstream, only the last resource without a subresource sets this flag.
  let hasPlain = false
  for (const [index, resource] of resources.entries()) {
    const slash = resource.indexOf('/')
    if (resource === '') errors.push(required(`${field}[${index}]`))
    else if (slash < 0) hasPlain = resource !== '*'
    else {
      const [parent, subresource] = [resource.slice(0, slash), resource.slice(slash + 1)]
      const conflictError = (wildcard: string): FieldProblem =>
        invalid(`${field}[${index}]`, resource, `if '${wildcard}' is present, must not specify ${resource}`)
      if (resourcesWithWildcard.has(parent)) errors.push(conflictError(`${parent}/*`))
      if (subresourcesWithWildcard.has(subresource)) errors.push(conflictError(`*/${subresource}`))
      if (subresource === '*') resourcesWithWildcard.add(parent)
      if (parent === '*') subresourcesWithWildcard.add(subresource)
    }
  }
  if (resources.length > 1 && resources.includes('*/*'))
    errors.push(invalid(field, resources, "if '*/*' is present, must not specify other resources"))
  if (hasPlain && resources.includes('*')) {
    const text = "if '*' is present, must not specify other resources without subresources"
    errors.push(invalid(field, resources, text))
  }
  return errors
}

/** Policy and binding rules can also have `resourceNames`. */
export function validateNamedRules(rules: unknown, field: string): readonly FieldProblem[] {
  return listOf(rules).flatMap((item, ruleIndex) => {
    const rule = fieldsOf(item)
    const names = stringsOf(rule.resourceNames)
    const nameErrors = names.flatMap((name, index) => {
      const path = `${field}[${ruleIndex}].resourceNames[${index}]`
      const errors = pathSegmentErrors(name).map(message => invalid(path, name, message))
      return names.indexOf(name) < index ? [...errors, duplicate(path, name)] : errors
    })
    return [...nameErrors, ...validateRule(rule, `${field}[${ruleIndex}]`)]
  })
}
