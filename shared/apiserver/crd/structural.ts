import { compareUtf8 } from '#shared/apiserver/go/index.ts'
import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import type { Field } from '#shared/apiserver/validation/field.ts'
import {
  type Check,
  forbidden,
  invalidIf,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  validate,
  when,
} from '#shared/apiserver/validation/rules.ts'
import { fieldsOf, isEqual, isMapping } from '#shared/kube/index.ts'
import { getPatternError } from '#shared/manifest/patterns.ts'
import {
  childNodes,
  combinators,
  embeddedResource,
  intOrString,
  isMetaField,
  listKeys,
  listType,
  mapType,
  preserveUnknown,
  type SchemaNode,
  validations,
} from './schemaNodes.ts'

export const mustBe = (value: string, condition: string): Check => {
  const detail = `must be ${value} if ${condition}`
  return required(
    invalidIf(field => !field.is(value), detail),
    detail,
  )
}

const nestedSchema: Rule = {
  ...sameRuleFor(
    `type title description ${listKeys} ${validations}`,
    forbidden('must be empty to be structural'),
  ),
  ...sameRuleFor(`default ${listType} ${mapType}`, forbidden('must be undefined to be structural')),
  ...sameRuleFor(
    `nullable ${preserveUnknown} ${embeddedResource} ${intOrString}`,
    forbidden('must be false to be structural'),
  ),
  additionalProperties: field => !field.is(false) && field.forbidden('must be undefined to be structural'),
  properties: map =>
    map.has('metadata') && map.entry('metadata').forbidden('must not be specified in a nested context'),
}

/** The only nested schemas that may have a type. Their `anyOf` may be inside the first `allOf` branch. */
function isIntOrStringBranch({ field, keyword, parent }: SchemaNode): boolean {
  if (keyword !== 'anyOf') return false
  // A scalar `items` is decoded as null, and the API server ignores it.
  const branches = field.parent.items.map(({ value }) =>
    Object.fromEntries(Object.entries(fieldsOf(value)).filter(([, item]) => item !== null)),
  )
  if (!isEqual(branches, [{ type: 'integer' }, { type: 'string' }])) return false
  return !parent?.isNested || (!parent.parent?.isNested && parent.field.path.endsWith('.allOf[0]'))
}

const embeddedSchema: Rule = [
  {
    type: mustBe('object', `${embeddedResource} is true`),
    additionalProperties: forbidden(`must not be used if ${embeddedResource} is set`),
  },
  when(field => !field.has(preserveUnknown), {
    properties: required([], `must not be empty if ${embeddedResource} is true without ${preserveUnknown}`),
  }),
]

const intOrStringSchema: Rule = sameRuleFor(`${preserveUnknown} ${embeddedResource}`, field =>
  field.invalid(`must be false if ${intOrString} is true`),
)

/** Kubernetes 1.31 ignores `example` and `externalDocs` here, and 1.36 does not. */
const metadataKeywords = (minor: number): readonly string[] =>
  ['type', 'default', 'properties'].concat(minor < 36 ? ['example', 'externalDocs'] : [])

const restrictsOnlyNames = (metadata: Field): boolean =>
  metadata.keys.every(key => metadataKeywords(metadata.context.minor).includes(key) || !metadata.has(key)) &&
  metadata.get('properties').keys.every(name => name === 'name' || name === 'generateName')

const rootSchema: Rule = {
  type: invalidIf(type => !type.is('object'), 'must be object at the root'),
  additionalProperties: forbidden('must not be used at the root'),
  properties: map =>
    !restrictsOnlyNames(map.entry('metadata')) &&
    map
      .entry('metadata')
      .forbidden(
        'must not specify anything other than name and generateName, but metadata is implicitly specified',
      ),
}

/** Fields that a combinator restricts must be declared outside it. The API server checks only the root's. */
function validateCompleteness(node: SchemaNode, declared: Field): Result {
  if (!isMapping(declared.value)) return declared.required(`because it is defined in ${node.field.path}`)
  return childNodes(node).map(child => {
    if (combinators.includes(child.keyword)) return validateCompleteness(child, declared)
    if (!child.isNested || child.keyword === 'additionalProperties') return false
    const field = declared.get(child.keyword)
    return validateCompleteness(child, child.keyword === 'items' ? field : field.entry(child.name))
  })
}

function validateNode(node: SchemaNode): Result {
  const { field, parent } = node
  if (node.isNested) return !isIntOrStringBranch(node) && validate(nestedSchema, field)
  const type = field.get('type')
  const position = node.keyword === 'items' ? 'for specified array items' : 'for specified object fields'
  const metaType = node.name === 'metadata' ? 'object' : 'string'
  return [
    !['type', embeddedResource, intOrString, preserveUnknown].some(keyword => field.has(keyword)) &&
      type.required(`must not be empty ${parent ? position : 'at the root'}`),
    type.is('array') && !field.has('items') && field.get('items').required('must be specified'),
    isMetaField(node) && !type.is(metaType) && type.invalid(`must be ${metaType}`, type.text),
    field.has(embeddedResource) && validate(embeddedSchema, field),
    field.has(intOrString) && validate(intOrStringSchema, field),
    !parent && [validate(rootSchema, field), validateCompleteness(node, field)],
  ]
}

function pattern(field: Field): Result {
  const error = getPatternError(field.text)
  return error !== null && field.invalid(`must be a valid regular expression, but isn't: ${error}`)
}

/** The reasons why a schema is not structural. Source: `schema/validation.go`. */
export const validateStructural = (nodes: readonly SchemaNode[]): readonly FieldProblem[] =>
  nodes
    .flatMap(node => validate([() => validateNode(node), { pattern }], node.field))
    .sort((a, b) => compareUtf8(a.message, b.message))
