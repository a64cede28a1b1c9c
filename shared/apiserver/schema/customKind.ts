import type { GroupVersionKind, JsonObject } from '#shared/kube/index.ts'
import type { FieldProblem } from './problem.ts'
import type { RuleOutcome } from './rules.ts'

/** The CRD's conversion strategy. */
export type Conversion = 'None' | 'Webhook'

export interface RoundTripResult {
  readonly object: JsonObject
  readonly problem?: FieldProblem
}

/** One version of a CRD. */
export interface CustomKind {
  readonly kind: GroupVersionKind
  readonly isNamespaced: boolean
  readonly hasStatus: boolean
  readonly conversion: Conversion
  /** Names of all versions, served or not. */
  readonly versions: readonly string[]
  /** The deprecation warning for this version, or null. */
  readonly deprecation: string | null
  /** Decodes a request body: prunes unknown fields and applies defaults. */
  pruneAndDefault(object: JsonObject): {
    readonly object: JsonObject
    readonly problems: readonly FieldProblem[]
  }
  /** Applies defaults without pruning, as the API server does after a mutation. */
  withDefaults(object: JsonObject): JsonObject
  /**
   * Simulates writing to and reading from storage, which drops malformed metadata and fields that the storage
   * version lacks. Reports a problem if conversion fails.
   */
  roundTrip(object: JsonObject): RoundTripResult
  /**
   * Restores server-managed metadata from the old object. A status write changes only the status, and any
   * other write preserves it.
   */
  prepare(object: JsonObject, old: JsonObject | null, subresource: string): JsonObject
  /** Validates metadata, schema and list types, but not CEL rules. */
  validate(object: JsonObject, old: JsonObject | null, subresource?: string): RuleOutcome
  /** Evaluates `x-kubernetes-validations` rules. */
  validateRules(object: JsonObject, old: JsonObject | null): RuleOutcome
  /** Runs `validate`, then `validateRules` unless there are blocking errors. */
  validateAll(object: JsonObject, old: JsonObject | null, subresource?: string): RuleOutcome
}
