import type { KindSchema, SchemaField } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, listOf, referenceOf, stringOf } from '#shared/kube/index.ts'

const refPrefix = '#/components/schemas/'
/** Guards against reference cycles. No real schema has a chain this long. */
const maxRefDepth = 16

/** A node in a kind's schema tree. */
export interface SchemaNode {
  readonly path: readonly string[]
  readonly name: string
  /** The schema after resolving references. */
  readonly schema: Fields
  /** The schema before resolving references. Its description, default and extensions take precedence. */
  readonly rawSchema: Fields
  /** The name of the referenced schema; empty for an inline schema. */
  readonly reference: string
  /** Names of the schemas referenced between the root and this node. */
  readonly ancestors: readonly string[]
  readonly isRequired: boolean
}

export function rootNode({ root, schemas }: KindSchema): SchemaNode {
  const schema = fieldsOf(schemas[root])
  return { path: [], name: '', schema, rawSchema: {}, reference: root, ancestors: [], isRequired: false }
}

/** Descends through list items and map values to the node that declares properties. */
export function unwrapCollections(kindSchema: KindSchema, node: SchemaNode): SchemaNode {
  let objectNode = node
  for (let depth = 0; depth < maxRefDepth; depth++) {
    if (Object.keys(fieldsOf(objectNode.schema.properties)).length > 0) return objectNode
    const element = getElementNode(kindSchema, objectNode)
    if (element === null) return objectNode
    objectNode = element
  }
  return objectNode
}

/** The item of a list, or the value of a map. */
function getElementNode(kindSchema: KindSchema, node: SchemaNode): SchemaNode | null {
  const { items, additionalProperties } = node.schema
  if (typeof items === 'object' && items !== null) return createNode(kindSchema, node, '[]', items, false)
  return typeof additionalProperties === 'object' && additionalProperties !== null
    ? createNode(kindSchema, node, '{}', additionalProperties, false)
    : null
}

/** Returns a node's fields, sorted by name. */
export function childrenOf(kindSchema: KindSchema, node: SchemaNode): readonly SchemaNode[] {
  const objectNode = unwrapCollections(kindSchema, node)
  const required = new Set(listOf(objectNode.schema.required))
  return Object.entries(fieldsOf(objectNode.schema.properties))
    .map(([name, schema]) => createNode(kindSchema, objectNode, name, schema, required.has(name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Returns the node at `path`, or null. The `[]` and `{}` segments for lists and maps are optional. */
export function nodeAt(kindSchema: KindSchema, path: readonly string[]): SchemaNode | null {
  let node = rootNode(kindSchema)
  for (const segment of path) {
    const next =
      segment === '[]' || segment === '{}'
        ? getElementNode(kindSchema, node)
        : childrenOf(kindSchema, node).find(({ name }) => name === segment)
    if (!next) return null
    node = next
  }
  return node
}

function createNode(
  kindSchema: KindSchema,
  parent: SchemaNode,
  name: string,
  schema: unknown,
  isRequired: boolean,
): SchemaNode {
  const rawSchema = fieldsOf(schema)
  let target = rawSchema
  let reference = ''
  for (let depth = 0; depth < maxRefDepth; depth++) {
    const ref = referenceOf(target)
    const next = ref?.startsWith(refPrefix) ? ref.slice(refPrefix.length) : ''
    if (next === '' || !Object.hasOwn(kindSchema.schemas, next)) break
    reference = next
    target = fieldsOf(kindSchema.schemas[next])
  }
  const ancestors = parent.reference === '' ? parent.ancestors : [...parent.ancestors, parent.reference]
  return { path: [...parent.path, name], name, schema: target, rawSchema, reference, isRequired, ancestors }
}

/** Whether the node's type is also one of its ancestors. */
export function isRecursive(kindSchema: KindSchema, node: SchemaNode): boolean {
  const { reference, ancestors } = unwrapCollections(kindSchema, node)
  return reference !== '' && ancestors.includes(reference)
}

export function describeNode(kindSchema: KindSchema, node: SchemaNode): SchemaField {
  const getKeyword = (name: string): unknown => node.rawSchema[name] ?? node.schema[name]
  const objectNode = unwrapCollections(kindSchema, node)
  return {
    path: node.path,
    name: node.name,
    type: formatType(kindSchema, node),
    documentation: stringOf(node.rawSchema.description) || stringOf(node.schema.description),
    isRequired: node.isRequired,
    isNullable: getKeyword('nullable') === true,
    listType:
      stringOf(getKeyword('x-kubernetes-list-type')) ||
      (getKeyword('x-kubernetes-patch-strategy') === 'merge' ? 'merge' : ''),
    listKeys: getListKeys(getKeyword),
    defaultValue: getKeyword('default') === undefined ? '' : JSON.stringify(getKeyword('default')),
    choices: listOf(getKeyword('enum')).map(choice =>
      typeof choice === 'string' ? choice : JSON.stringify(choice),
    ),
    constraints: describeConstraints({ ...node.schema, ...node.rawSchema }),
    rules: listOf(getKeyword('x-kubernetes-validations')).map(rule => ({
      rule: stringOf(fieldsOf(rule).rule),
      message: stringOf(fieldsOf(rule).message) || stringOf(fieldsOf(rule).messageExpression),
    })),
    hasFields: Object.keys(fieldsOf(objectNode.schema.properties)).length > 0,
    isRecursive: isRecursive(kindSchema, node),
  }
}

function getListKeys(getKeyword: (name: string) => unknown): readonly string[] {
  const keys = listOf(getKeyword('x-kubernetes-list-map-keys')).map(String)
  const mergeKey = stringOf(getKeyword('x-kubernetes-patch-merge-key'))
  return keys.length > 0 || mergeKey === '' ? keys : [mergeKey]
}

/** Examples: `list of Container`, `map of string`, `integer (int32)`. */
export function formatType(kindSchema: KindSchema, node: SchemaNode, depth = 0): string {
  const { schema } = node
  if (depth > 8) return 'object'
  if (schema['x-kubernetes-int-or-string'] === true || schema.format === 'int-or-string')
    return 'integer or string'
  const element = getElementNode(kindSchema, node)
  if (schema.type === 'array')
    return `list of ${element === null ? 'any' : formatType(kindSchema, element, depth + 1)}`
  const hasFields = Object.keys(fieldsOf(schema.properties)).length > 0
  if (!hasFields && element !== null) return `map of ${formatType(kindSchema, element, depth + 1)}`
  const typeName = node.reference.split('.').at(-1) ?? ''
  if (schema.type === 'string' || schema.type === undefined) {
    if (typeName !== '' && !hasFields && typeName !== 'JSON') return typeName
    if (schema.type === undefined) return hasFields ? 'object' : 'any'
  }
  if (hasFields && typeName !== '') return typeName
  const format = stringOf(schema.format)
  return format === '' ? stringOf(schema.type) : `${stringOf(schema.type)} (${format})`
}

const constraintFormats: readonly (readonly [string, (value: string) => string])[] = [
  ['minimum', value => `at least ${value}`],
  ['maximum', value => `at most ${value}`],
  ['multipleOf', value => `a multiple of ${value}`],
  ['minLength', value => `at least ${value} characters`],
  ['maxLength', value => `at most ${value} characters`],
  ['minItems', value => `at least ${value} items`],
  ['maxItems', value => `at most ${value} items`],
  ['minProperties', value => `at least ${value} entries`],
  ['maxProperties', value => `at most ${value} entries`],
  ['pattern', value => `matches ${value}`],
]

function describeConstraints(schema: Fields): readonly string[] {
  const constraints = constraintFormats.flatMap(([name, format]) => {
    const value = schema[name]
    return typeof value === 'number' || typeof value === 'string' ? [format(String(value))] : []
  })
  if (schema.uniqueItems === true && schema.type === 'array') constraints.push('unique items')
  if (schema['x-kubernetes-preserve-unknown-fields'] === true) constraints.push('preserves unknown fields')
  if (schema['x-kubernetes-embedded-resource'] === true)
    constraints.push('embedded resource with apiVersion and kind')
  return constraints
}
