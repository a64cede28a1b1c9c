import { goStructJson } from '#shared/apiserver/go/index.ts'
import { type FieldProblem, forbidden, invalid } from '#shared/apiserver/schema/problem.ts'
import { rootField } from '#shared/apiserver/validation/field.ts'
import { singleLine } from '#shared/apiserver/validation/formats.ts'
import { invalidIf, nonBlank, oneOf, optional, validate } from '#shared/apiserver/validation/rules.ts'
import { RuleCompiler } from '#shared/cel/kubernetes/index.ts'
import {
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  listOf,
  maxJsonDepth,
  numberOf,
  stringOf,
} from '#shared/kube/index.ts'
import { estimateCost, maxOccurrences } from './cost.ts'

const ruleCostLimit = 10_000_000
const schemaCostLimit = 100_000_000

/** Problems with a CRD's name and its CEL validation rules. `old` is the stored CRD, for an update. */
export function validateCrd(
  object: Fields,
  minor: number,
  old: Fields | null = null,
): readonly FieldProblem[] {
  const root = rootField(object, old, minor)
  const expectedName = `${root.get('spec.names.plural').text}.${root.get('spec.group').text}`
  const validateName = optional(
    invalidIf(field => !field.is(expectedName), 'must be spec.names.plural+"."+spec.group'),
  )
  return [
    ...validate({ metadata: { generateName: validateName, name: validateName } }, root),
    ...validateSchemas(object, minor, old),
  ]
}

const schemasOf = (crd: Fields | null): readonly unknown[] =>
  listOf(fieldsOf(crd?.spec).versions).map(version => fieldsOf(fieldsOf(version).schema).openAPIV3Schema)

/** A schema node and its position in the CRD. */
interface SchemaNode {
  readonly schema: unknown
  readonly path: string
  readonly depth: number
  /** How often the node can occur in one object. Null below a list or map without a size limit. */
  readonly occurrences: number | null
  /** The outermost list above the node whose items cannot be matched with their old values. */
  readonly uncorrelatedPath: string | null
}

interface Cost {
  readonly field: string
  readonly name: 'rule' | 'messageExpression'
  readonly cost: number
}

function validateSchemas(object: Fields, minor: number, old: Fields | null): readonly FieldProblem[] {
  const schemas = schemasOf(object)
  // If all versions have the same schema, the API server validates it once, under another path.
  const isShared = schemas.every(schema => isEqual(schema ?? null, schemas[0] ?? null))
  return (isShared ? schemas.slice(0, 1) : schemas).flatMap((schema, index) => {
    const path = `${isShared ? 'spec.validation' : `spec.versions[${index}].schema`}.openAPIV3Schema`
    const costs: Cost[] = []
    const root = { schema, path, depth: 0, occurrences: 1, uncorrelatedPath: null }
    const problems = [...validateNode(root, minor, costs)]
    const isUnchanged = schemasOf(old).some(stored => isEqual(stored, schema))
    return isUnchanged ? problems : [...problems, ...validateCosts(costs, path)]
  })
}

function* validateNode(node: SchemaNode, minor: number, costs: Cost[]): Generator<FieldProblem> {
  const { schema, path } = node
  if (node.depth > maxJsonDepth || !isMapping(schema)) return
  for (const [index, rule] of listOf(schema['x-kubernetes-validations']).entries())
    yield* validateRule(fieldsOf(rule), `${path}.x-kubernetes-validations[${index}]`, node, minor, costs)
  const child = { ...node, depth: node.depth + 1 }
  for (const [name, property] of Object.entries(fieldsOf(schema.properties)))
    yield* validateNode({ ...child, schema: property, path: `${path}.properties[${name}]` }, minor, costs)
  for (const keyword of ['items', 'additionalProperties']) {
    const limit = numberOf(keyword === 'items' ? schema.maxItems : schema.maxProperties)
    const occurrences = limit === null || node.occurrences === null ? null : limit * node.occurrences
    const isUncorrelated = keyword === 'items' && schema['x-kubernetes-list-type'] !== 'map'
    const uncorrelatedPath = node.uncorrelatedPath ?? (isUncorrelated ? path : null)
    const element = {
      ...child,
      schema: schema[keyword],
      path: `${path}.${keyword}`,
      occurrences,
      uncorrelatedPath,
    }
    yield* validateNode(element, minor, costs)
  }
}

function* validateRule(
  rule: Fields,
  path: string,
  node: SchemaNode,
  minor: number,
  costs: Cost[],
): Generator<FieldProblem> {
  const schema = fieldsOf(node.schema)
  const isRoot = node.depth === 0 || schema['x-kubernetes-embedded-resource'] === true
  const compiler = new RuleCompiler({
    minor,
    schema,
    isRoot,
    hasOptionalOldSelf: rule.optionalOldSelf === true,
  })
  const ruleField = rootField(rule, null, minor).withPath(path)
  yield* validate(
    nonBlank('rule', () => singleLine(ruleField.get('message'))),
    ruleField,
  )
  for (const name of ['rule', 'messageExpression'] as const) {
    const [source, field] = [stringOf(rule[name]), `${path}.${name}`]
    if (source.trim() === '') continue
    const compiled = name === 'rule' ? compiler.compileRule(source) : compiler.compileMessage(source)
    if (compiled?.error) yield createCompileError(field, formatRule(rule), compiled.error)
    if (compiled?.error !== null) continue
    const runCount = name === 'rule' ? (node.occurrences ?? maxOccurrences(schema)) : 1
    costs.push({ field, name, cost: estimateCost(compiled.compiled, schema) * runCount })
    if (name !== 'rule') continue
    if (compiled.usesOldSelf && node.uncorrelatedPath !== null)
      yield invalid(
        field,
        source,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${node.uncorrelatedPath}`,
      )
    if (!compiled.usesOldSelf && rule.optionalOldSelf === true)
      yield invalid(`${path}.optionalOldSelf`, true, 'may not be set if oldSelf is not used in rule')
  }
  yield* validate({ reason: oneOf(...validReasons) }, ruleField)
}

function createBudgetError(field: string, label: string, factor: number): FieldProblem {
  const factorText = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1)
  return forbidden(
    field,
    `${label} exceeds budget by factor of ${factorText}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`,
  )
}

function* validateCosts(costs: readonly Cost[], path: string): Generator<FieldProblem> {
  for (const { field, name, cost } of costs)
    if (cost > ruleCostLimit) yield createBudgetError(field, `estimated ${name} cost`, cost / ruleCostLimit)
  const total = costs.reduce((sum, { cost }) => sum + cost, 0)
  if (total <= schemaCostLimit) return
  const largestCosts = costs
    .filter(({ cost }) => cost >= schemaCostLimit / 100)
    .sort((a, b) => b.cost - a.cost)
  for (const { field } of largestCosts.slice(0, 4))
    yield forbidden(
      field,
      'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
    )
  const label = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema'
  yield createBudgetError(path, label, total / schemaCostLimit)
}

const validReasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired']

const createCompileError = (field: string, value: string, error: string): FieldProblem => ({
  stage: 'validation',
  reason: 'FieldValueInvalid',
  field,
  message: `${field}: Invalid value: ${value}: ${error}`,
})

/** Formats a rule as the API server prints it, with Go field names. */
function formatRule(rule: Fields): string {
  return goStructJson({
    Rule: stringOf(rule.rule),
    Message: stringOf(rule.message),
    MessageExpression: stringOf(rule.messageExpression),
    Reason: rule.reason ?? null,
    FieldPath: stringOf(rule.fieldPath),
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  })
}
