/** Reads the OpenAPI schemas of a CustomResourceDefinition. */
import { at, fieldsOf, isMapping, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { formatInline } from '../generic.ts'

export interface SchemaField {
  readonly name: string
  readonly schema: unknown
  readonly isRequired: boolean
}

export interface ValidationRule {
  readonly path: string
  readonly rule: string
  readonly message: string
}

const maxDepth = 40

/** The schema of each version, in the order listed in the CRD. */
export function getVersionSchemas(crd: unknown): ReadonlyMap<string, unknown> {
  return new Map(
    listAt(crd, 'spec', 'versions').map(version => [
      textAt(version, 'name'),
      at(version, 'schema', 'openAPIV3Schema'),
    ]),
  )
}

export function getStorageVersion(crd: unknown): string {
  const versions = listAt(crd, 'spec', 'versions')
  return textAt(versions.find(version => at(version, 'storage') === true) ?? versions[0], 'name')
}

/** The schema of the items of a list or the values of a map. */
function getElementSchema(schema: unknown): unknown {
  return [at(schema, 'items'), at(schema, 'additionalProperties')].find(isMapping)
}

/** The fields of an object, or of the objects in a list or map. */
export function getSchemaFields(schema: unknown, depth = 0): readonly SchemaField[] {
  const element = getElementSchema(schema)
  if (element !== undefined && depth < maxDepth) return getSchemaFields(element, depth + 1)
  const required = stringsOf(at(schema, 'required'))
  return Object.entries(fieldsOf(at(schema, 'properties'))).map(([name, field]) => ({
    name,
    schema: field,
    isRequired: required.includes(name),
  }))
}

/** For example `[]string` or `map[string]object`, as in `kubectl explain`. */
export function formatSchemaType(schema: unknown, depth = 0): string {
  const element = getElementSchema(schema)
  if (element !== undefined && depth < maxDepth)
    return `${at(schema, 'type') === 'array' ? '[]' : 'map[string]'}${formatSchemaType(element, depth + 1)}`
  return at(schema, 'x-kubernetes-int-or-string') === true ? 'int or string' : textAt(schema, 'type') || 'any'
}

const constraintKeywords =
  'default enum format pattern minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength minItems maxItems minProperties maxProperties nullable'.split(
    ' ',
  )

export function formatConstraints(schema: unknown): readonly string[] {
  return [
    ...constraintKeywords
      .filter(name => at(schema, name) !== undefined)
      .map(name => `${name}: ${formatInline(at(schema, name))}`),
    ...(at(schema, 'x-kubernetes-preserve-unknown-fields') === true ? ['preserves unknown fields'] : []),
  ]
}

/** All CEL rules of a schema, with the path of the field that `self` refers to. */
export function collectValidationRules(schema: unknown, path = '', depth = 0): readonly ValidationRule[] {
  if (depth > maxDepth || !isMapping(schema)) return []
  return [
    ...listAt(schema, 'x-kubernetes-validations').map(rule => ({
      path: path || '(root)',
      rule: textAt(rule, 'rule'),
      message: textAt(rule, 'message') || textAt(rule, 'messageExpression'),
    })),
    ...collectValidationRules(getElementSchema(schema), `${path}[*]`, depth + 1),
    ...Object.entries(fieldsOf(schema.properties)).flatMap(([name, field]) =>
      collectValidationRules(field, path === '' ? name : `${path}.${name}`, depth + 1),
    ),
  ]
}
