import { deepest } from '#shared/apiserver/go/index.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { type Fields, isMapping, type JsonObject, ownValue } from '#shared/kube/index.ts'
import { Correlation } from './correlation.ts'
import { decodeProblems } from './decode.ts'
import { childPath } from './fieldPath.ts'
import { builtInMetadataProblems } from './metadata.ts'
import { type FieldProblem, notSupported, required } from './problem.ts'
import { evaluateRules } from './rules.ts'
import { hasRules, RuleTree } from './ruleTree.ts'
import { readStructural, type Structural } from './structural.ts'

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
export function validateAgainst(
  { root, schemas }: SchemaSet,
  object: JsonObject,
  { isUpdate, old = null, subresource = '', minor = 36 }: ValidateOptions,
): readonly FieldProblem[] {
  const decoded = decodeProblems(schemas, root, object)
  if (decoded.some(({ stage }) => stage === 'decode')) return decoded
  const { schema, rules } = readPublished({ root, schemas }, minor)
  return [
    ...decoded,
    ...builtInMetadataProblems(object, isUpdate ? old : null),
    ...fieldProblems(schema, object, subresource === 'status' ? 'spec' : 'status'),
    ...(rules === null ? [] : ruleProblems(rules, schema, object, isUpdate ? old : null)),
  ]
}

/** @param ignoredField The top-level field that this write cannot change. */
function fieldProblems(schema: Structural, object: JsonObject, untouched: string): readonly FieldProblem[] {
  const rest = Object.fromEntries(
    Object.entries(object).filter(([name]) => name !== 'metadata' && name !== untouched),
  )
  return [...problemsOf(schema, rest, '', 0)].filter(({ field }) => field !== untouched)
}

function* problemsOf(
  schema: Structural,
  value: unknown,
  path: string,
  depth: number,
): Generator<FieldProblem> {
  if (depth > deepest) return
  if (Array.isArray(value)) {
    const { items } = schema
    if (items !== null)
      for (const [index, element] of value.entries())
        yield* problemsOf(items, element, `${path}[${index}]`, depth + 1)
    return
  }
  if (!isMapping(value)) {
    const values = ownValue(schema.json, 'enum')
    // An empty string counts as unset.
    if (!Array.isArray(values) || typeof value !== 'string' || value === '' || values.includes(value)) return
    yield notSupported(path, value, values.filter(one => typeof one === 'string' && one !== '').sort())
    return
  }
  yield* missingFields(schema.json, value, path)
  for (const [name, field] of Object.entries(value)) {
    const inside = schema.properties.get(name)
    if (inside !== undefined) yield* problemsOf(inside, field, childPath(path, name), depth + 1)
    else if (schema.additional) yield* problemsOf(schema.additional, field, `${path}[${name}]`, depth + 1)
  }
}

/** Fields that schemas mark as required only because they are always serialized, even if empty. */
const written: ReadonlySet<string> = new Set([
  ...['apiVersion', 'kind', 'metadata', 'serviceName', 'endpoints', 'rules', 'podSelector', 'template'],
  ...['podManagementPolicy', 'revision', 'value', 'current', 'message', 'lastTransitionTime', 'spec'],
])

function* missingFields(schema: Fields, value: Fields, path: string): Generator<FieldProblem> {
  const names = ownValue(schema, 'required')
  const properties = ownValue(schema, 'properties')
  for (const name of Array.isArray(names) ? names : []) {
    if (typeof name !== 'string' || written.has(name)) continue
    const member = isMapping(properties) ? ownValue(properties, name) : undefined
    const type = isMapping(member) ? ownValue(member, 'type') : undefined
    // A missing number or boolean decodes to zero or false, which may be valid.
    if (type === 'integer' || type === 'number' || type === 'boolean') continue
    const field = ownValue(value, name)
    const isMissing =
      field === undefined || field === null || field === '' || (Array.isArray(field) && field.length === 0)
    if (isMissing) yield required(childPath(path, name))
  }
}

function ruleProblems(
  rules: RuleTree,
  schema: Structural,
  object: JsonObject,
  old: JsonObject | null,
): readonly FieldProblem[] {
  const correlation = old === null ? null : new Correlation(object, old, schema)
  return evaluateRules(rules, object, old ?? undefined, correlation).errors
}

interface Published {
  readonly schema: Structural
  /** Null if the schema has no validation rules. */
  readonly rules: RuleTree | null
}

/** Schema objects are stable across traces, so they can be cache keys. */
const known = new WeakMap<object, Map<string, Published>>()

function readPublished({ root, schemas }: SchemaSet, minor: number): Published {
  const roots = known.get(schemas) ?? new Map<string, Published>()
  known.set(schemas, roots)
  const key = `${minor}/${root}`
  const before = roots.get(key)
  if (before !== undefined) return before
  const resolve = (reference: string): unknown =>
    ownValue(schemas, reference.slice(reference.lastIndexOf('/') + 1))
  // Load through a `$ref` so that the schema keeps its name.
  const schema = readStructural({ $ref: `#/components/schemas/${root}` }, resolve)
  const rules = hasRules(schema) ? new RuleTree(schema, schema, true, { minor, resolve }) : null
  const read = { schema, rules }
  roots.set(key, read)
  return read
}
