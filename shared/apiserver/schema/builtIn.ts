import { getOrCreate } from '#shared/async/index.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import {
  at,
  type Fields,
  isMapping,
  type JsonObject,
  maxJsonDepth,
  ownValue,
  stringsOf,
} from '#shared/kube/index.ts'
import { findDecodeErrors } from './decode.ts'
import { validateBuiltInMetadata } from './metadata.ts'
import { type FieldProblem, notSupported, required } from './problem.ts'
import { evaluateRules } from './rules.ts'
import { hasRules, RuleTree } from './ruleTree.ts'
import { childPath, createResolver, readStructural, type StructuralSchema } from './structuralSchema.ts'

export interface ValidateOptions {
  readonly isUpdate: boolean
  /** The stored object, for updates. */
  readonly old?: JsonObject | null
  /** Empty for the object itself. */
  readonly subresource?: string
  /** The API server's minor version. */
  readonly minor?: number
}

/**
 * Checks an object against the OpenAPI schema of a built-in kind: field types and unknown fields, and, if the
 * object can be decoded, its metadata, required fields and enums.
 */
export function validateBuiltInSchema(
  { root, schemas }: SchemaSet,
  object: JsonObject,
  { isUpdate, old = null, subresource = '', minor = 36 }: ValidateOptions,
): readonly FieldProblem[] {
  const { schema, rules } = compileSchema({ root, schemas }, minor)
  const decodeErrors = findDecodeErrors(schema, object)
  if (decodeErrors.some(({ stage }) => stage === 'decode')) return decodeErrors
  return [
    ...decodeErrors,
    ...validateBuiltInMetadata(object, isUpdate ? old : null),
    ...validateFields(schema, object, subresource === 'status' ? 'spec' : 'status'),
    ...evaluateRules(rules, object, isUpdate ? old : null).errors,
  ]
}

/** What remains after a Go client decodes the object. An object that it cannot decode is returned unchanged. */
export function dropUnknownFields<Value>(
  schemas: SchemaSet,
  object: Value,
  minor = 36,
): { readonly value: Value; readonly dropped: readonly string[] } {
  const { schema } = compileSchema(schemas, minor)
  const problems = findDecodeErrors(schema, object)
  if (problems.length === 0 || problems.some(({ stage }) => stage === 'decode'))
    return { value: object, dropped: [] }
  const value = copyValue(object) as Value
  findDecodeErrors(schema, value, Reflect.deleteProperty)
  return { value, dropped: problems.map(({ field }) => field) }
}

/** A round trip through JSON text would fail on a bigint. */
function copyValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyValue)
  if (!isMapping(value)) return value
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, copyValue(item)]))
}

/** @param ignoredField The top-level field that this write cannot change. */
function validateFields(
  schema: StructuralSchema,
  object: JsonObject,
  ignoredField: string,
): readonly FieldProblem[] {
  const rest = Object.fromEntries(
    Object.entries(object).filter(([name]) => name !== 'metadata' && name !== ignoredField),
  )
  return [...validateValue(schema, rest, '', 0)].filter(({ field }) => field !== ignoredField)
}

function* validateValue(
  schema: StructuralSchema,
  value: unknown,
  path: string,
  depth: number,
): Generator<FieldProblem> {
  if (depth > maxJsonDepth) return
  if (Array.isArray(value)) {
    const { items } = schema
    if (items !== null)
      for (const [index, element] of value.entries())
        yield* validateValue(items, element, `${path}[${index}]`, depth + 1)
    return
  }
  if (!isMapping(value)) {
    const values = ownValue(schema.json, 'enum')
    // An empty string counts as unset.
    if (!Array.isArray(values) || typeof value !== 'string' || value === '' || values.includes(value)) return
    yield notSupported(
      path,
      value,
      values.filter(option => typeof option === 'string' && option !== '').sort(),
    )
    return
  }
  yield* validateRequired(schema.json, value, path)
  for (const [name, field] of Object.entries(value)) {
    const childSchema = schema.properties.get(name)
    if (childSchema !== undefined) yield* validateValue(childSchema, field, childPath(path, name), depth + 1)
    else if (schema.additional) yield* validateValue(schema.additional, field, `${path}[${name}]`, depth + 1)
  }
}

/** Fields that schemas mark as required only because they are always serialized, even if empty. */
const alwaysSerializedFields: ReadonlySet<string> = new Set([
  ...['apiVersion', 'kind', 'metadata', 'serviceName', 'endpoints', 'rules', 'podSelector', 'template'],
  ...['podManagementPolicy', 'revision', 'value', 'current', 'message', 'lastTransitionTime', 'spec'],
])

function* validateRequired(schema: Fields, value: Fields, path: string): Generator<FieldProblem> {
  for (const name of stringsOf(schema.required)) {
    if (alwaysSerializedFields.has(name)) continue
    const type = at(schema.properties, name, 'type')
    // A missing number or boolean decodes to zero or false, which may be valid.
    if (type === 'integer' || type === 'number' || type === 'boolean') continue
    const field = ownValue(value, name)
    const isMissing =
      field === undefined || field === null || field === '' || (Array.isArray(field) && field.length === 0)
    if (isMissing) yield required(childPath(path, name))
  }
}

interface CompiledSchema {
  readonly schema: StructuralSchema
  /** Null if the schema has no validation rules. */
  readonly rules: RuleTree | null
}

/** Schema objects are stable across traces, so they can be cache keys. */
const schemaCache = new WeakMap<object, Map<string, CompiledSchema>>()

function compileSchema({ root, schemas }: SchemaSet, minor: number): CompiledSchema {
  const byRoot = getOrCreate(schemaCache, schemas, () => new Map())
  return getOrCreate(byRoot, `${minor}/${root}`, () => {
    const resolve = createResolver(schemas)
    // Load through a `$ref` so that the schema keeps its name.
    const schema = readStructural({ $ref: `#/components/schemas/${root}` }, resolve)
    const rules = hasRules(schema) ? new RuleTree(schema, schema, true, { minor, resolve }) : null
    return { schema, rules }
  })
}
