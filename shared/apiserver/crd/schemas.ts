import { omitValue } from '#shared/apiserver/schema/problem.ts'
import type { Field } from '#shared/apiserver/validation/field.ts'
import { forbidden, type Result, type Rule, validate } from '#shared/apiserver/validation/rules.ts'
import { ruleFields, validateCelRules } from './celRules.ts'
import { hasCheckedDefault, hasUnprunedDefault, validateDefault } from './defaultValues.ts'
import { isSupported, keywordValues, metaFieldRule, ratchetedRules, supportedKeywords } from './keywords.ts'
import {
  embeddedResource,
  intOrString,
  listKeys,
  listNodes,
  listType,
  pathTo,
  preserveUnknown,
  type SchemaNode,
  validations,
} from './schemaNodes.ts'
import { validateStructural } from './structural.ts'

/** The checks that apply to a write. An update skips some checks that the stored CRD already fails. */
export interface SchemaOptions {
  readonly requiresStructural: boolean
  readonly requiresPrunedDefaults: boolean
  readonly ratchetedRules: Rule
  readonly storedExpressions: ReadonlySet<string>
}

const listSpecNodes = (spec: Field): readonly SchemaNode[] =>
  spec.get('versions').items.flatMap(version => listNodes(version.get('schema.openAPIV3Schema')))

export const usesKeyword = (spec: Field, ...keywords: readonly string[]): boolean =>
  listSpecNodes(spec).some(({ field }) => keywords.some(keyword => field.has(keyword)))

export function getSchemaOptions(spec: Field): SchemaOptions {
  const stored = listSpecNodes(spec.withValue(spec.old))
  const rules = stored.flatMap(({ field }) => field.get(validations).items)
  return {
    requiresStructural:
      !spec.has('preserveUnknownFields') ||
      usesKeyword(
        spec,
        'default',
        embeddedResource,
        preserveUnknown,
        intOrString,
        listKeys,
        listType,
        validations,
      ) ||
      (stored.every(isSupported) && validateStructural(stored).length === 0),
    requiresPrunedDefaults: !stored.some(hasUnprunedDefault),
    ratchetedRules: ratchetedRules.filter(rule =>
      stored.every(({ field }) => validate(rule, field).length === 0),
    ),
    storedExpressions: new Set(
      rules.flatMap(rule => [rule.get('rule').text, rule.get('messageExpression').text]),
    ),
  }
}

const rootFields =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations'
const rootKeywords = [...rootFields.toLowerCase().split(' '), preserveUnknown, validations]

export function validateRootWithStatus(root: Field): Result {
  const condition = 'at the root of the schema if the status subresource is enabled'
  const type = root.get('type')
  // The API server stops at these keywords, which have their own errors.
  if (root.has('id') || root.has('$ref')) return false
  if (!type.is(undefined, 'object')) return type.invalid(`only "object" is allowed as the type ${condition}`)
  const isValid = root.keys.every(keyword => rootKeywords.includes(keyword.toLowerCase()))
  // The API server also prints the whole schema.
  return !isValid && root.invalid(`only [${rootFields}] fields are allowed ${condition}`, omitValue)
}

function validateStructureAndDefaults(
  nodes: readonly SchemaNode[],
  options: SchemaOptions,
): readonly Result[] {
  const problems = validateStructural(nodes)
  if (problems.length > 0) return problems
  return nodes
    .filter(hasCheckedDefault)
    .flatMap(node =>
      options.requiresPrunedDefaults && hasUnprunedDefault(node)
        ? [node.field.get('default').invalid('must not have unknown fields'), ...validateDefault(node)]
        : validateDefault(node),
    )
}

/** Validates an `openAPIV3Schema`. As on the API server, an error can hide the errors of later stages. */
export function validateSchema(root: Field, options: SchemaOptions, isUnchanged: boolean): Result {
  const nodes = listNodes(root)
  const failedNodes = new Set<SchemaNode>()
  const keywordProblems = nodes.flatMap(node => {
    const rules = [supportedKeywords, options.ratchetedRules, metaFieldRule(node), keywordValues]
    const problems = validate([rules, ruleFields(node.field)], node.field)
    if (problems.length > 0) for (const ancestor of pathTo(node)) failedNodes.add(ancestor)
    return problems
  })
  const nullable = validate({ nullable: forbidden('nullable cannot be true at the root') }, root)
  if (!options.requiresStructural) return [nullable, keywordProblems]
  if (!nodes.every(isSupported))
    return [
      nullable,
      keywordProblems,
      failedNodes.size === 0 && root.invalid("OpenAPIV3Schema 'schema' is not supported", ''),
    ]
  const problems = validateStructureAndDefaults(nodes, options)
  const compilable = problems.length > 0 ? [] : nodes.filter(node => !failedNodes.has(node))
  return [
    nullable,
    problems,
    keywordProblems,
    validateCelRules(root, compilable, options.storedExpressions, isUnchanged),
  ]
}
