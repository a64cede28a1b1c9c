import type { AuthorizationQuery } from '#shared/rbac/request.ts'
import type { CompiledExpression } from '../environment.ts'
import { PendingAuthorizationError } from '../libraries/authorizer.ts'
import type { NodeObservation } from '../run/frame.ts'
import { CelError, type Value } from '../values/value.ts'
import { type AdmissionInput, createActivation } from './activation.ts'
import { type DeclaredVariables, LazyVariables } from './variables.ts'

/** Total CEL cost allowed for each group of expressions. Source: `apis/cel/config.go`. */
export const costBudgets = {
  /** Applies per binding and parameter. Message expressions share this budget. */
  validations: 10_000_000,
  auditAnnotations: 10_000_000,
  matchConditions: 2_500_000,
  /** Per mutation. */
  mutation: 10_000_000,
} as const

export const outOfBudgetMessage =
  'validation failed due to running out of cost budget, no further validation rules will be run'

export type Outcome =
  | {
      readonly kind: 'value'
      readonly value: Value
      /** Includes the cost of any variables that this expression was the first to use. */
      readonly cost: number
      readonly trace: ReadonlyMap<number, NodeObservation>
    }
  | {
      readonly kind: 'error'
      /** The API server's error message. */
      readonly message: string
      readonly cost: number
      readonly trace: ReadonlyMap<number, NodeObservation>
    }
  /** No further expressions in the group are evaluated. */
  | { readonly kind: 'outOfBudget'; readonly message: string }
  /** An authorizer decision is missing. Resolve it and evaluate the group again. */
  | { readonly kind: 'needsAuthorization'; readonly query: AuthorizationQuery }

export interface GroupOptions {
  readonly input: AdmissionInput
  readonly variables: DeclaredVariables
  /** A value from `costBudgets`, or the remaining budget of another group. */
  readonly budget: number
  readonly trace?: boolean
  readonly isCanceled?: (() => boolean) | undefined
}

/**
 * Expressions that share a cost budget and variable values, such as a policy's validations for one binding
 * and parameter.
 */
export class EvaluationGroup {
  readonly #options: GroupOptions
  readonly #variables: LazyVariables
  readonly #activation: ReturnType<typeof createActivation>
  #remainingBudget: number

  constructor(options: GroupOptions) {
    this.#options = options
    this.#remainingBudget = options.budget
    this.#activation = createActivation(options.input, () => this.#variables)
    this.#variables = new LazyVariables(options.variables, compiled =>
      compiled.evaluate({ activation: this.#activation, isCanceled: options.isCanceled }),
    )
  }

  get remainingBudget(): number {
    return this.#remainingBudget
  }

  evaluate(compiled: CompiledExpression): Outcome {
    if (this.#remainingBudget < 0) return { kind: 'outOfBudget', message: outOfBudgetMessage }
    if (compiled.issues.length > 0)
      return { kind: 'error', message: `compilation error: ${compiled.message}`, cost: 0, trace: new Map() }
    try {
      return this.#run(compiled)
    } catch (error) {
      if (error instanceof PendingAuthorizationError)
        return { kind: 'needsAuthorization', query: error.query }
      throw error
    }
  }

  #run(compiled: CompiledExpression): Outcome {
    const { trace = false, isCanceled } = this.#options
    const evaluation = compiled.evaluate({ activation: this.#activation, trace, isCanceled })
    const cost = evaluation.cost + this.#variables.takeCost()
    this.#remainingBudget = cost > this.#remainingBudget ? -1 : this.#remainingBudget - cost
    if (this.#remainingBudget < 0) return { kind: 'outOfBudget', message: outOfBudgetMessage }
    const { result } = evaluation
    if (!(result instanceof CelError)) return { kind: 'value', value: result, cost, trace: evaluation.trace }
    const message = `expression '${compiled.source}' resulted in error: ${result.message}`
    return { kind: 'error', message, cost, trace: evaluation.trace }
  }
}
