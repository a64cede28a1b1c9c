import { type GroupVersionKind, isMapping, type Json, type JsonObject, ownValue } from '#shared/kube/index.ts'
import { checkSchema } from './check.ts'
import { coerceEmbedded } from './coerce.ts'
import { Correlation } from './correlation.ts'
import type { Conversion, CustomKind, RoundTripResult } from './customKind.ts'
import { withoutNulls, withSchemaDefaults } from './defaults.ts'
import { validateEmbeddedResources } from './embedded.ts'
import { validateListTypes } from './listTypes.ts'
import { finalizerWarnings, validateMetadata, validateMetadataUpdate } from './metadata.ts'
import { decodeMetadata, dropMalformedMetadata, normalizeMetadata } from './objectMeta.ts'
import { type FieldProblem, invalid, unknownField } from './problem.ts'
import { prune } from './prune.ts'
import { evaluateRules, type RuleOutcome } from './rules.ts'
import { hasRules, RuleTree } from './ruleTree.ts'
import { type ScalePaths, validateScalePaths } from './scale.ts'
import { prepareWrite } from './strategy.ts'
import type { Structural } from './structural.ts'

export interface CustomResourceOptions {
  readonly kind: GroupVersionKind
  readonly isNamespaced: boolean
  readonly hasStatus: boolean
  readonly scale: ScalePaths | null
  readonly conversion: Conversion
  readonly versions: readonly string[]
  readonly deprecation: string | null
  readonly schema: Structural
  /** The storage version's schema. Null if this is the storage version or a webhook converts it. */
  readonly storage: Structural | null
  /** Set for legacy CRDs that were created without pruning. */
  readonly preservesUnknown: boolean
  readonly minor: number
}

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

/** Decodes, prepares and validates custom resources. Source: `registry/customresource`. */
export class CustomResource implements CustomKind {
  readonly #options: CustomResourceOptions
  readonly #rules: RuleTree | null

  constructor(options: CustomResourceOptions) {
    this.#options = options
    const { schema, minor } = options
    const treeOptions = { minor, resolve: () => undefined }
    this.#rules = hasRules(schema) ? new RuleTree(schema, schema, true, treeOptions) : null
  }

  get kind(): GroupVersionKind {
    return this.#options.kind
  }

  get isNamespaced(): boolean {
    return this.#options.isNamespaced
  }

  get hasStatus(): boolean {
    return this.#options.hasStatus
  }

  get conversion(): Conversion {
    return this.#options.conversion
  }

  get versions(): readonly string[] {
    return this.#options.versions
  }

  get deprecation(): string | null {
    return this.#options.deprecation
  }

  pruneAndDefault(object: JsonObject): {
    readonly object: JsonObject
    readonly problems: readonly FieldProblem[]
  } {
    const metadata = ownValue(object, 'metadata') as Json | undefined
    const { value, problems } = this.#prune(object, this.#options.schema)
    const defaulted = this.withDefaults(fieldsOf(value))
    if (metadata === undefined) return { object: defaulted, problems }
    return {
      object: { ...defaulted, metadata: normalizeMetadata(metadata) },
      problems: [...decodeMetadata(metadata), ...problems],
    }
  }

  #prune(
    object: Json,
    schema: Structural,
  ): { readonly value: Json; readonly problems: readonly FieldProblem[] } {
    if (this.#options.preservesUnknown) return coerceEmbedded(object, schema)
    const pruned = prune(object, schema)
    const coerced = coerceEmbedded(withoutNulls(pruned.value, schema), schema)
    return { value: coerced.value, problems: [...pruned.unknown.map(unknownField), ...coerced.problems] }
  }

  withDefaults(object: JsonObject): JsonObject {
    return fieldsOf(withSchemaDefaults(object, this.#options.schema))
  }

  roundTrip(object: JsonObject): RoundTripResult {
    const { schema, storage } = this.#options
    const metadata = ownValue(object, 'metadata') as Json | undefined
    const malformed = metadata === undefined ? undefined : decodeMetadata(metadata).find(isMalformed)
    // Without conversion, malformed metadata is stored and then dropped on read.
    if (malformed !== undefined && storage !== null) return { object, problem: malformed }
    const persisted = withSchemaDefaults(this.#prune(object, storage ?? schema).value, storage ?? schema)
    const restored = fieldsOf(storage === null ? persisted : this.#prune(persisted, schema).value)
    return {
      object:
        metadata === undefined
          ? restored
          : { ...restored, metadata: normalizeMetadata(dropMalformedMetadata(metadata)) },
    }
  }

  prepare(object: JsonObject, old: JsonObject | null, subresource: string): JsonObject {
    return prepareWrite(object, old, { subresource, hasStatus: this.#options.hasStatus })
  }

  validate(object: JsonObject, old: JsonObject | null, subresource = ''): RuleOutcome {
    const { schema, isNamespaced, scale } = this.#options
    const typeErrors = this.#validateTypeMeta(object)
    if (typeErrors.length > 0) return { errors: typeErrors, warnings: [] }
    if (subresource === 'status' && old !== null)
      return { errors: this.#validateStatus(object, old), warnings: [] }
    const rules = { isNamespaced, nameFormat: 'subdomain' } as const
    const errors = [
      ...(old === null ? validateMetadata(object, rules) : validateMetadataUpdate(object, old)),
      ...this.#validateSchema(schema, object, old === null ? null : new Correlation(object, old, schema), ''),
      ...(scale === null ? [] : validateScalePaths(scale, object, true)),
      ...validateEmbeddedResources(object, schema),
      ...this.#validateLists(object, old),
    ]
    return { errors, warnings: finalizerWarnings(object, old) }
  }

  #validateStatus(object: JsonObject, old: JsonObject): readonly FieldProblem[] {
    const { schema, scale } = this.#options
    const status = schema.properties.get('status')
    const value = ownValue(object, 'status')
    const isChecked = status !== undefined && value !== undefined
    return [
      ...validateMetadataUpdate(object, old),
      ...(isChecked
        ? this.#validateSchema(
            status,
            value,
            new Correlation(value, ownValue(old, 'status'), status),
            'status',
          )
        : []),
      ...(scale === null ? [] : validateScalePaths(scale, object, false)),
      ...this.#validateLists(object, old),
    ]
  }

  /** List errors are ignored if the old object already had any. */
  #validateLists(object: JsonObject, old: JsonObject | null): readonly FieldProblem[] {
    const { schema } = this.#options
    return old !== null && validateListTypes(old, schema).length > 0 ? [] : validateListTypes(object, schema)
  }

  #validateSchema(
    schema: Structural,
    value: unknown,
    correlation: Correlation | null,
    root: string,
  ): readonly FieldProblem[] {
    const { failures } = checkSchema(schema.json, value, '', { minor: this.#options.minor }, correlation)
    return failures.map(({ toProblem }) => toProblem(root))
  }

  #validateTypeMeta(object: JsonObject): readonly FieldProblem[] {
    const { group, version, kind } = this.#options.kind
    const expected: readonly (readonly [name: string, value: string])[] = [
      ['kind', kind],
      ['apiVersion', `${group}/${version}`],
    ]
    return expected.flatMap(([name, value]) => {
      const actual = ownValue(object, name) ?? ''
      return actual === value ? [] : [invalid(name, actual, `must be ${value}`)]
    })
  }

  validateRules(object: JsonObject, old: JsonObject | null): RuleOutcome {
    if (this.#rules === null) return { errors: [], warnings: [] }
    const correlation = old === null ? null : new Correlation(object, old, this.#options.schema)
    return evaluateRules(this.#rules, object, old ?? undefined, correlation)
  }

  validateAll(object: JsonObject, old: JsonObject | null, subresource = ''): RuleOutcome {
    const { errors, warnings } = this.validate(object, old, subresource)
    if (this.#rules === null) return { errors, warnings }
    if (errors.some(({ reason }) => blockingReasons.has(reason)))
      return { errors: [...errors, invalid('', null, rulesSkippedMessage)], warnings }
    const rules = this.validateRules(object, old)
    return { errors: [...errors, ...rules.errors], warnings: [...rules.warnings, ...warnings] }
  }
}

const isMalformed = ({ stage }: FieldProblem): boolean => stage === 'decode'

const fieldsOf = (value: Json): JsonObject => (isMapping(value) ? (value as JsonObject) : {})
