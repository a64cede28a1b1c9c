import type { KindSchema, SchemaField } from '#shared/ipc/index.ts'
import { type Fields, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'

const prefix = '#/components/schemas/'
/** Guards against reference cycles. No real schema has a chain this long. */
const mostReferences = 16

/** A node in a kind's schema tree. */
export interface SchemaNode {
  readonly path: readonly string[]
  readonly name: string
  /** The schema after resolving references. */
  readonly schema: Fields
  /** The schema before resolving references. Its description, default and extensions take precedence. */
  readonly outer: Fields
  readonly reference: string
  /** Names of the schemas referenced between the root and this node. */
  readonly above: readonly string[]
  readonly isRequired: boolean
}

export function rootNode({ root, schemas }: KindSchema): SchemaNode {
  return {
    ...{ path: [], name: '', schema: fieldsOf(schemas[root]), outer: {}, reference: root },
    ...{ above: [], isRequired: false },
  }
}

/** Descends through list items and map values to the node that declares properties. */
export function holderOf(set: KindSchema, node: SchemaNode): SchemaNode {
  let holder = node
  for (let depth = 0; depth < mostReferences; depth++) {
    if (Object.keys(fieldsOf(holder.schema.properties)).length > 0) return holder
    const inside = insideOf(set, holder)
    if (inside === null) return holder
    holder = inside
  }
  return holder
}

/** The item of a list, or the value of a map. */
function insideOf(set: KindSchema, node: SchemaNode): SchemaNode | null {
  const { items, additionalProperties } = node.schema
  if (typeof items === 'object' && items !== null) return nodeOf(set, node, '[]', items, false)
  return typeof additionalProperties === 'object' && additionalProperties !== null
    ? nodeOf(set, node, '{}', additionalProperties, false)
    : null
}

/** Returns a node's fields, sorted by name. */
export function childrenOf(set: KindSchema, node: SchemaNode): readonly SchemaNode[] {
  const holder = holderOf(set, node)
  const required = new Set(listOf(holder.schema.required))
  return Object.entries(fieldsOf(holder.schema.properties))
    .map(([name, schema]) => nodeOf(set, holder, name, schema, required.has(name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Returns the node at `path`, or null. The `[]` and `{}` steps for lists and maps are optional. */
export function nodeAt(set: KindSchema, path: readonly string[]): SchemaNode | null {
  let node = rootNode(set)
  for (const step of path) {
    const next = step === '[]' || step === '{}' ? insideOf(set, node) : childNamed(set, node, step)
    if (next === null) return null
    node = next
  }
  return node
}

function childNamed(set: KindSchema, node: SchemaNode, name: string): SchemaNode | null {
  const holder = holderOf(set, node)
  const properties = fieldsOf(holder.schema.properties)
  if (!Object.hasOwn(properties, name)) return null
  return nodeOf(set, holder, name, properties[name], listOf(holder.schema.required).includes(name))
}

function nodeOf(
  set: KindSchema,
  parent: SchemaNode,
  name: string,
  schema: unknown,
  isRequired: boolean,
): SchemaNode {
  const outer = fieldsOf(schema)
  let target = outer
  let reference = ''
  for (let step = 0; step < mostReferences; step++) {
    const next = referenceOf(target)
    if (next === '' || !Object.hasOwn(set.schemas, next)) break
    reference = next
    target = fieldsOf(set.schemas[next])
  }
  return {
    path: [...parent.path, name],
    ...{ name, schema: target, outer, reference, isRequired },
    above: parent.reference === '' ? parent.above : [...parent.above, parent.reference],
  }
}

/** Reads a `$ref`, or a single-element `allOf`, which OpenAPI uses to give a reference a default. */
function referenceOf(schema: Fields): string {
  const own = stringOf(schema.$ref)
  const only = listOf(schema.allOf)
  const text = own !== '' || only.length !== 1 ? own : stringOf(fieldsOf(only[0]).$ref)
  return text.startsWith(prefix) ? text.slice(prefix.length) : ''
}

/** Whether the node's type is also one of its ancestors. */
export function isRecursive(set: KindSchema, node: SchemaNode): boolean {
  const { reference, above } = holderOf(set, node)
  return reference !== '' && above.includes(reference)
}

export function describeNode(set: KindSchema, node: SchemaNode): SchemaField {
  const say = (name: string): unknown => node.outer[name] ?? node.schema[name]
  const holder = holderOf(set, node)
  return {
    path: node.path,
    name: node.name,
    type: typeOf(set, node),
    documentation: stringOf(node.outer.description) || stringOf(node.schema.description),
    isRequired: node.isRequired,
    isNullable: say('nullable') === true,
    listType:
      stringOf(say('x-kubernetes-list-type')) ||
      (say('x-kubernetes-patch-strategy') === 'merge' ? 'merge' : ''),
    listKeys: keysOf(say),
    defaultValue: say('default') === undefined ? '' : JSON.stringify(say('default')),
    choices: listOf(say('enum')).map(choice =>
      typeof choice === 'string' ? choice : JSON.stringify(choice),
    ),
    constraints: constraintsOf({ ...node.schema, ...node.outer }),
    rules: listOf(say('x-kubernetes-validations')).map(rule => ({
      rule: stringOf(fieldsOf(rule).rule),
      message: stringOf(fieldsOf(rule).message) || stringOf(fieldsOf(rule).messageExpression),
    })),
    hasFields: Object.keys(fieldsOf(holder.schema.properties)).length > 0,
    isRecursive: isRecursive(set, node),
  }
}

function keysOf(say: (name: string) => unknown): readonly string[] {
  const keys = listOf(say('x-kubernetes-list-map-keys')).map(String)
  const merge = stringOf(say('x-kubernetes-patch-merge-key'))
  return keys.length > 0 || merge === '' ? keys : [merge]
}

/** Examples: `list of Container`, `map of string`, `integer (int32)`. */
export function typeOf(set: KindSchema, node: SchemaNode, depth = 0): string {
  const { schema } = node
  if (depth > 8) return 'object'
  if (schema['x-kubernetes-int-or-string'] === true || schema.format === 'int-or-string')
    return 'integer or string'
  const inside = insideOf(set, node)
  if (schema.type === 'array') return `list of ${inside === null ? 'any' : typeOf(set, inside, depth + 1)}`
  const hasFields = Object.keys(fieldsOf(schema.properties)).length > 0
  if (!hasFields && inside !== null) return `map of ${typeOf(set, inside, depth + 1)}`
  const named = node.reference.split('.').at(-1) ?? ''
  if (schema.type === 'string' || schema.type === undefined) {
    if (named !== '' && !hasFields && named !== 'JSON') return named
    if (schema.type === undefined) return hasFields ? 'object' : 'any'
  }
  if (hasFields && named !== '') return named
  const format = stringOf(schema.format)
  return format === '' ? stringOf(schema.type) : `${stringOf(schema.type)} (${format})`
}

const limits: readonly (readonly [string, (value: string) => string])[] = [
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

function constraintsOf(schema: Fields): readonly string[] {
  const found = limits.flatMap(([name, say]) => {
    const value = schema[name]
    return typeof value === 'number' || typeof value === 'string' ? [say(String(value))] : []
  })
  return [
    ...found,
    ...(schema.uniqueItems === true && schema.type === 'array' ? ['unique items'] : []),
    ...(schema['x-kubernetes-preserve-unknown-fields'] === true ? ['preserves unknown fields'] : []),
    ...(schema['x-kubernetes-embedded-resource'] === true
      ? ['embedded resource with apiVersion and kind']
      : []),
  ]
}
