import type { Field } from '#shared/apiserver/validation/field.ts'
import { isMapping } from '#shared/kube/index.ts'

/** A schema and its position in a CRD. */
export interface SchemaNode {
  readonly field: Field
  readonly parent: SchemaNode | null
  /** The parent's keyword that contains the schema. Empty at the root. */
  readonly keyword: string
  /** The property name, if the keyword is `properties`. */
  readonly name: string
  /** Whether the schema is inside `allOf`, `anyOf`, `oneOf` or `not`. */
  readonly isNested: boolean
}

export const embeddedResource = 'x-kubernetes-embedded-resource'
export const preserveUnknown = 'x-kubernetes-preserve-unknown-fields'
export const intOrString = 'x-kubernetes-int-or-string'
export const listType = 'x-kubernetes-list-type'
export const listKeys = 'x-kubernetes-list-map-keys'
export const mapType = 'x-kubernetes-map-type'
export const validations = 'x-kubernetes-validations'

export const combinators: readonly string[] = ['not', 'allOf', 'oneOf', 'anyOf']

export function childNodes(parent: SchemaNode): readonly SchemaNode[] {
  return ['additionalProperties', 'properties', ...combinators, 'items']
    .filter(keyword => parent.field.has(keyword))
    .flatMap(keyword => {
      const field = parent.field.get(keyword)
      const node = {
        field,
        parent,
        keyword,
        name: '',
        isNested: parent.isNested || combinators.includes(keyword),
      }
      if (keyword === 'properties')
        return field.keys.map(name => ({ ...node, name, field: field.entry(name) }))
      return isMapping(field.value) ? [node] : field.items.map(item => ({ ...node, field: item }))
    })
}

const withDescendants = (node: SchemaNode): readonly SchemaNode[] => [
  node,
  ...childNodes(node).flatMap(withDescendants),
]

/** A root schema and every schema below it, parents first. */
export const listNodes = (field: Field): readonly SchemaNode[] =>
  field.isSet ? withDescendants({ field, parent: null, keyword: '', name: '', isNested: false }) : []

/** The nodes from the root to `node`, inclusive. */
export const pathTo = (node: SchemaNode): readonly SchemaNode[] =>
  node.parent ? [...pathTo(node.parent), node] : [node]

export const isResource = ({ parent, field }: SchemaNode): boolean => !parent || field.has(embeddedResource)

export const isMetaField = ({ parent, name }: SchemaNode): boolean =>
  parent !== null && ['apiVersion', 'kind', 'metadata'].includes(name) && isResource(parent)
