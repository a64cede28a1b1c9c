import {
  apiVersionOf,
  at,
  type Fields,
  type GroupVersionKind,
  isMapping,
  type Json,
  type JsonObject,
  objectOf,
  objectsAt,
  stringOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { checkSchema } from './check.ts'
import { type CoerceResult, coerceEmbedded } from './coerce.ts'
import { Correlation } from './correlation.ts'
import { withoutNulls, withSchemaDefaults } from './defaults.ts'
import { getDeprecationWarning } from './deprecation.ts'
import { validateEmbeddedResources } from './embedded.ts'
import { validateListTypes } from './listTypes.ts'
import { getFinalizerWarnings, validateMetadata, validateMetadataUpdate } from './metadata.ts'
import { dropMalformedMetadata, findMetadataErrors, normalizeMetadata } from './objectMeta.ts'
import { type FieldProblem, invalid, unknownField } from './problem.ts'
import { prune } from './prune.ts'
import { evaluateRules, type RuleOutcome } from './rules.ts'
import { hasRules, RuleTree } from './ruleTree.ts'
import { validateScalePaths } from './scale.ts'
import { prepareWrite } from './strategy.ts'
import { readStructural, type StructuralSchema } from './structuralSchema.ts'

/** Error types that make the API server skip CEL rules. */
const blockingReasons: ReadonlySet<FieldProblem['reason']> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
])

const rulesSkippedMessage =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

const readSchema = (version: Fields): StructuralSchema =>
  readStructural(at(version, 'schema', 'openAPIV3Schema'))

/** Decodes, prepares and validates the objects of one CRD version. Source: `registry/customresource`. */
export class CustomKind {
  readonly kind: GroupVersionKind
  readonly isNamespaced: boolean
  readonly hasStatus: boolean
  readonly conversion: 'None' | 'Webhook'
  /** Names of all versions, served or not. */
  readonly versions: readonly string[]
  /** The deprecation warning for this version, or null. */
  readonly deprecationWarning: string | null
  readonly #schema: StructuralSchema
  /** The storage version's schema. Null if this is the storage version or a webhook converts it. */
  readonly #storageSchema: StructuralSchema | null
  /** Set for legacy CRDs that were created without pruning. */
  readonly #preservesUnknown: boolean
  readonly #scale: unknown
  readonly #minor: number
  readonly #rules: RuleTree | null

  constructor(spec: Fields, version: Fields, minor: number) {
    const versions = objectsAt(spec, 'versions')
    const storage = versions.find(item => item.storage === true) ?? version
    const schema = readSchema(version)
    this.kind = {
      group: stringOf(spec.group),
      version: stringOf(version.name),
      kind: textAt(spec.names, 'kind'),
    }
    this.isNamespaced = spec.scope === 'Namespaced'
    this.hasStatus = isMapping(at(version.subresources, 'status'))
    this.conversion = at(spec.conversion, 'strategy') === 'Webhook' ? 'Webhook' : 'None'
    this.versions = stringsOf(versions.map(({ name }) => name))
    this.deprecationWarning = getDeprecationWarning(this.kind, version, versions)
    this.#schema = schema
    this.#storageSchema = storage === version || this.conversion === 'Webhook' ? null : readSchema(storage)
    this.#preservesUnknown = spec.preserveUnknownFields === true
    this.#scale = at(version.subresources, 'scale')
    this.#minor = minor
    this.#rules = hasRules(schema)
      ? new RuleTree(schema, schema, true, { minor, resolve: () => undefined })
      : null
  }

  /** Decodes a request body: prunes unknown fields and applies defaults. */
  pruneAndDefault(object: JsonObject): { object: JsonObject; problems: readonly FieldProblem[] } {
    const { metadata } = object
    const { value, problems } = this.#prune(object, this.#schema)
    const defaulted = this.withDefaults(objectOf(value))
    if (metadata === undefined) return { object: defaulted, problems }
    return {
      object: { ...defaulted, metadata: normalizeMetadata(metadata) },
      problems: [...findMetadataErrors(metadata), ...problems],
    }
  }

  #prune(object: Json, schema: StructuralSchema): CoerceResult {
    if (this.#preservesUnknown) return coerceEmbedded(object, schema)
    const pruned = prune(object, schema)
    const coerced = coerceEmbedded(withoutNulls(pruned.value, schema), schema)
    return { value: coerced.value, problems: [...pruned.prunedPaths.map(unknownField), ...coerced.problems] }
  }

  /** Applies defaults without pruning, as the API server does after a mutation. */
  withDefaults(object: JsonObject): JsonObject {
    return objectOf(withSchemaDefaults(object, this.#schema))
  }

  /**
   * Simulates writing to and reading from storage, which drops malformed metadata and fields that the storage
   * version lacks. Reports a problem if conversion fails.
   */
  roundTrip(object: JsonObject): { readonly object: JsonObject; readonly problem?: FieldProblem } {
    const { metadata } = object
    const problem = findMetadataErrors(metadata).find(({ stage }) => stage === 'decode')
    // Without conversion, malformed metadata is stored and then dropped on read.
    if (problem !== undefined && this.#storageSchema !== null) return { object, problem }
    const storageSchema = this.#storageSchema ?? this.#schema
    const persisted = withSchemaDefaults(this.#prune(object, storageSchema).value, storageSchema)
    const restored = objectOf(
      this.#storageSchema === null ? persisted : this.#prune(persisted, this.#schema).value,
    )
    if (metadata === undefined) return { object: restored }
    return { object: { ...restored, metadata: normalizeMetadata(dropMalformedMetadata(metadata)) } }
  }

  prepare(object: JsonObject, old: JsonObject | null, subresource: string): JsonObject {
    return prepareWrite(object, old, { subresource, hasStatus: this.hasStatus })
  }

  /** Validates metadata, schema and list types, but not CEL rules. */
  validate(object: JsonObject, old: JsonObject | null, subresource = ''): RuleOutcome {
    const typeMetaErrors = Object.entries({ kind: this.kind.kind, apiVersion: apiVersionOf(this.kind) })
      .filter(([name, expected]) => object[name] !== expected)
      .map(([name, expected]) => invalid(name, object[name] ?? '', `must be ${expected}`))
    if (typeMetaErrors.length > 0) return { errors: typeMetaErrors, warnings: [] }
    const schema = this.#schema
    const isStatus = subresource === 'status' && old !== null
    const metadataOptions = { isNamespaced: this.isNamespaced, nameFormat: 'subdomain' } as const
    const errors = [
      ...(old === null ? validateMetadata(object, metadataOptions) : validateMetadataUpdate(object, old)),
      ...this.#validateSchema(object, old, isStatus ? 'status' : ''),
      ...validateScalePaths(this.#scale, object, !isStatus),
      ...(isStatus ? [] : validateEmbeddedResources(object, schema)),
      // List errors are ignored if the old object already had any.
      ...(validateListTypes(old, schema).length > 0 ? [] : validateListTypes(object, schema)),
    ]
    return { errors, warnings: isStatus ? [] : getFinalizerWarnings(object, old) }
  }

  /** @param field The top-level field to validate, or an empty string for the whole object. */
  #validateSchema(object: JsonObject, old: JsonObject | null, field: string): readonly FieldProblem[] {
    const schema = field ? this.#schema.properties.get(field) : this.#schema
    const value = field ? object[field] : object
    if (schema === undefined || value === undefined) return []
    const correlation = old && new Correlation(value, field ? old[field] : old, schema)
    const { failures } = checkSchema(schema.json, value, '', { minor: this.#minor }, correlation)
    return failures.map(({ toProblem }) => toProblem(field))
  }

  /** Evaluates `x-kubernetes-validations` rules. */
  validateRules(object: JsonObject, old: JsonObject | null): RuleOutcome {
    return evaluateRules(this.#rules, object, old)
  }

  /** Runs `validate`, then `validateRules` unless there are blocking errors. */
  validateAll(object: JsonObject, old: JsonObject | null, subresource = ''): RuleOutcome {
    const { errors, warnings } = this.validate(object, old, subresource)
    if (this.#rules !== null && errors.some(({ reason }) => blockingReasons.has(reason)))
      return { errors: [...errors, invalid('', null, rulesSkippedMessage)], warnings }
    const ruleOutcome = this.validateRules(object, old)
    return { errors: [...errors, ...ruleOutcome.errors], warnings: [...ruleOutcome.warnings, ...warnings] }
  }
}
