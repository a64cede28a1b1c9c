import { once } from '#shared/async/index.ts'
import { type Type, types } from '../check/types.ts'
import { type CompiledExpression, Environment, type Evaluation, expressionCostLimit } from '../environment.ts'
import { kubernetesLibraries } from '../libraries/index.ts'
import { CelError, OptionalValue, type Result } from '../values/value.ts'
import { type ResolveReference, readSchema, type Schema, withResourceFields } from './schema.ts'
import { type DeclaredSchema, declareSchema } from './schemaTypes.ts'
import { toTypedValue } from './schemaValues.ts'
import { createTypeProvider } from './structs.ts'

/** The total CEL cost allowed for all rules of one custom resource. */
export const rulesCostBudget = 10_000_000

export interface RuleOptions {
  /** The Kubernetes minor version whose CEL features are available. */
  readonly minor: number
  /** Schema of the node that has the rules, as JSON. */
  readonly schema: unknown
  /** Whether it is the schema of the whole resource. */
  readonly isRoot: boolean
  /** Whether `oldSelf` is an optional value, so that rules also run if there is no old value. */
  readonly hasOptionalOldSelf: boolean
  readonly resolve?: ResolveReference
}

/** A compiled `rule` or `messageExpression`. */
export interface Rule {
  readonly compiled: CompiledExpression
  /** The API server's compile error, or null. */
  readonly error: string | null
  /** A rule that uses `oldSelf` needs an old value, unless `optionalOldSelf` is set. */
  readonly usesOldSelf: boolean
}

export interface RuleInput {
  /** The node's JSON value. Rules are not evaluated for absent or null values. */
  readonly self: unknown
  /** Undefined if there is no old value. */
  readonly oldSelf?: unknown
  readonly costLimit?: number
  readonly trace?: boolean
}

/** Compiles and evaluates the validation rules at one node of a schema. */
export class RuleCompiler {
  readonly #schema: Schema
  readonly #hasOptionalOldSelf: boolean
  readonly #environment: Environment | null

  constructor({ minor, schema, isRoot, hasOptionalOldSelf, resolve }: RuleOptions) {
    const parsed = readSchema(schema, resolve)
    this.#schema = isRoot ? withResourceFields(parsed) : parsed
    this.#hasOptionalOldSelf = hasOptionalOldSelf
    const declared = declareSchema(parsed, 'selfType', isRoot)
    this.#environment = declared === null ? null : createRuleEnvironment(minor, declared, hasOptionalOldSelf)
  }

  /** Returns null if the schema has no CEL type. */
  compileRule(expression: string): Rule | null {
    return this.#compile(expression, types.bool, 'cel expression must evaluate to a bool', '')
  }

  compileMessage(expression: string): Rule | null {
    const typeError = 'messageExpression must evaluate to a string'
    return this.#compile(expression, types.string, typeError, 'messageExpression ')
  }

  #compile(expression: string, expected: Type, typeError: string, prefix: string): Rule | null {
    if (this.#environment === null) return null
    const compiled = this.#environment.compile(expression)
    const hasWrongType = compiled.type.kind !== expected.kind
    const error = compiled.issues.length > 0 ? prefix + compiled.message : hasWrongType ? typeError : null
    const references = [...(compiled.checked?.references.values() ?? [])]
    const usesOldSelf = references.some(
      reference => reference.type === 'variable' && reference.name === 'oldSelf',
    )
    return { compiled, error, usesOldSelf }
  }

  evaluate({ compiled }: Rule, input: RuleInput): Evaluation {
    const self = once(() => toTypedValue(input.self, this.#schema))
    const oldSelf = once(() => this.#resolveOldSelf(input.oldSelf))
    return compiled.evaluate({
      activation: {
        resolve: name => (name === 'self' ? self() : name === 'oldSelf' ? oldSelf() : undefined),
      },
      costLimit: input.costLimit ?? expressionCostLimit,
      trace: input.trace === true,
    })
  }

  #resolveOldSelf(json: unknown): Result {
    if (!this.#hasOptionalOldSelf)
      return json === undefined
        ? new CelError('no such attribute(s): oldSelf')
        : toTypedValue(json, this.#schema)
    if (json === undefined || json === null) return OptionalValue.none
    const value = toTypedValue(json, this.#schema)
    return value instanceof CelError ? value : OptionalValue.of(value)
  }
}

function createRuleEnvironment(
  minor: number,
  declared: DeclaredSchema,
  hasOptionalOldSelf: boolean,
): Environment {
  const oldSelf = hasOptionalOldSelf ? types.optional(declared.type) : declared.type
  return new Environment({
    minor,
    variables: new Map([
      ['self', declared.type],
      ['oldSelf', oldSelf],
    ]),
    libraries: kubernetesLibraries,
    // Since 1.31, reserved words can be used as field names without escaping.
    provider: createTypeProvider(declared.structs, minor >= 31),
  })
}
