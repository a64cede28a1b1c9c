import { goStructJson } from '#shared/apiserver/go/index.ts'
import { resolveFieldPath } from '#shared/apiserver/schema/fieldPath.ts'
import {
  type FieldProblem,
  forbidden,
  internalFieldError,
  omitValue,
} from '#shared/apiserver/schema/problem.ts'
import { readStructural } from '#shared/apiserver/schema/structuralSchema.ts'
import type { Field } from '#shared/apiserver/validation/field.ts'
import { singleLine } from '#shared/apiserver/validation/formats.ts'
import {
  each,
  invalidIf,
  nonBlank,
  oneOf,
  type Result,
  type Rule,
  validate,
} from '#shared/apiserver/validation/rules.ts'
import { getCompatibilityMinor, RuleCompiler } from '#shared/cel/kubernetes/index.ts'
import { type Fields, fieldsOf, stringOf } from '#shared/kube/index.ts'
import { estimateCost, maxOccurrences } from './cost.ts'
import { isSupported } from './keywords.ts'
import {
  isMetaField,
  isResource,
  listNodes,
  listType,
  pathTo,
  type SchemaNode,
  validations,
} from './schemaNodes.ts'

const ruleCostLimit = 10_000_000
const schemaCostLimit = 100_000_000

const isBlank = ({ text }: Field): boolean => text.trim() === ''
const notBlank = invalidIf(isBlank, 'must be non-empty if specified')

function validateMessage(rule: Field): Result {
  const message = rule.parent.get('message')
  if (message.isSet) return validate([notBlank, singleLine], message)
  return singleLine(rule) && message.required('message must be specified if rule contains line breaks')
}

/** The checks of a schema's CEL rules that need no compiler. */
export const ruleFields = (schema: Field): Rule => ({
  [validations]: each([
    nonBlank('rule', validateMessage),
    {
      messageExpression: field =>
        isBlank(field) && field.required('messageExpression must be non-empty if specified'),
      reason: oneOf('FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'),
      fieldPath: [
        notBlank,
        invalidIf(({ text }) => /[\n\r]/.test(text), 'must not contain line breaks'),
        invalidIf(
          ({ text }) =>
            'error' in resolveFieldPath(text, readStructural(schema.value)) &&
            listNodes(schema).every(isSupported),
          'must be a valid path',
        ),
      ],
    },
  ]),
})

/** How often a node can occur in one object. */
function countOccurrences(node: SchemaNode): number {
  let count = 1
  for (const { field } of pathTo(node).slice(0, -1)) {
    const type = field.get('type')
    if (type.is('array')) count *= Math.max(0, field.get('maxItems').number)
    if (type.is('object') && field.has('additionalProperties'))
      count *= Math.max(0, field.get('maxProperties').number)
  }
  return Number.isNaN(count) ? maxOccurrences(fieldsOf(node.field.value)) : count
}

function validateOldSelf(rule: Field, node: SchemaNode, usesOldSelf: boolean): Result {
  const optional = rule.get('optionalOldSelf')
  if (!usesOldSelf) return optional.isSet && optional.invalid('may not be set if oldSelf is not used in rule')
  const list = pathTo(node).find(
    ({ keyword, parent }) => keyword === 'items' && !parent?.field.get(listType).is('map'),
  )?.parent
  if (!list) return false
  return rule
    .get('rule')
    .invalid(`oldSelf cannot be used on the uncorrelatable portion of the schema within ${list.field.path}`)
}

/** Below another rule, the metadata of a resource has its names even if the schema does not declare them. */
function schemaOfSelf(node: SchemaNode): Fields {
  const schema = fieldsOf(node.field.value)
  if (!isMetaField(node) || !pathTo(node).some(({ parent }) => parent?.field.has(validations))) return schema
  const names = { name: { type: 'string' }, generateName: { type: 'string' } }
  return { ...schema, properties: { ...names, ...fieldsOf(schema.properties) } }
}

interface Cost {
  readonly field: string
  readonly cost: number
}

const noTypeMessage = `internal error: failed to construct type information for ${validations} rules: unable to convert structural schema to CEL declarations`

/**
 * Compiles the CEL rules of one root schema and checks their cost.
 * @param stored The stored CRD's expressions, which may use the newest CEL features.
 * @param isUnchanged An unchanged schema is exempt from the cost limit of single expressions.
 */
export function validateCelRules(
  root: Field,
  nodes: readonly SchemaNode[],
  stored: ReadonlySet<unknown>,
  isUnchanged: boolean,
): Result {
  const { minor } = root.context
  const costs: Cost[] = []
  function compile(node: SchemaNode, rule: Field, name: 'rule' | 'messageExpression'): Result {
    const [field, schema, isRoot] = [rule.get(name), schemaOfSelf(node), isResource(node)]
    const compiler = new RuleCompiler({
      minor: getCompatibilityMinor(minor, stored.has(field.text) ? 'stored' : 'new'),
      schema,
      isRoot,
      hasOptionalOldSelf: rule.get('optionalOldSelf').is(true),
    })
    const isRule = name === 'rule'
    const result = isRule ? compiler.compileRule(field.text) : compiler.compileMessage(field.text)
    if (result === null) return internalFieldError(rule.parent.path, noTypeMessage)
    const oldSelfProblem = isRule && validateOldSelf(rule, node, result.error === null && result.usesOldSelf)
    if (result.error !== null)
      return [
        field.invalid(`${formatRule(fieldsOf(rule.value))}: ${result.error}`, omitValue),
        oldSelfProblem,
      ]
    const cost = estimateCost(result.compiled, schema, minor) * (isRule ? countOccurrences(node) : 1)
    costs.push({ field: field.path, cost })
    return [
      !isUnchanged &&
        cost > ruleCostLimit &&
        createBudgetError(field.path, `estimated ${name} cost`, cost / ruleCostLimit),
      isRule && rule.has('messageExpression') && compile(node, rule, 'messageExpression'),
      oldSelfProblem,
    ]
  }
  const problems = nodes.map(node =>
    node.field.get(validations).items.map(rule => compile(node, rule, 'rule')),
  )
  return [problems, ...validateTotalCost(costs, root.path)]
}

function createBudgetError(field: string, label: string, factor: number): FieldProblem {
  const factorText = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1)
  return forbidden(
    field,
    `${label} exceeds budget by factor of ${factorText}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`,
  )
}

function* validateTotalCost(costs: readonly Cost[], path: string): Generator<FieldProblem> {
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
