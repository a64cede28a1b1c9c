import type { Result, Value } from '../values/value.ts'

/** Aborts an evaluation. Unlike a CEL error, it cannot be absorbed by `&&` or `||`. */
export class CancellationError extends Error {}

/** Values of the variables an expression may use. */
export interface Activation {
  /** Undefined for a variable that has no value. */
  resolve(name: string): Result | undefined
}

/** Tracks the cost of an evaluation and enforces a limit. */
export class CostMeter {
  readonly #limit: number
  spent = 0

  /** @param limit Pass `Infinity` for no limit. */
  constructor(limit: number) {
    this.#limit = limit
  }

  /** @throws CancellationError if the limit is exceeded. */
  charge(cost: number): void {
    this.spent += cost
    // The API server's unsigned counter wraps around if it goes negative.
    if (this.spent > this.#limit || this.spent < 0)
      throw new CancellationError('operation cancelled: actual cost limit exceeded')
  }
}

/** A node's last value. A macro body is evaluated once per element. */
export interface NodeObservation {
  readonly lastValue: Result
  /** For a macro: the last element that it visited. */
  readonly element?: ObservedElement
}

export interface ObservedElement {
  /** The list index or map key. */
  readonly key: Value
  readonly value: Result
}

/** The state of one evaluation. */
export interface Frame {
  readonly activation: Activation
  readonly cost: CostMeter
  /** Macro variables by slot. Undefined until first use. */
  readonly locals: (Result | undefined)[]
  /** Node values by ID, or null if tracing is disabled. */
  readonly trace: Map<number, NodeObservation> | null
  /** Polled during evaluation. Returning true aborts it. */
  readonly isCanceled: () => boolean
  /** The total number of iterations across all macros. */
  iterations: number
}

export type NodeEvaluator = (frame: Frame) => Result

/** Records a node's value in the trace. */
export function recordValue(trace: Map<number, NodeObservation>, id: number, lastValue: Result): void {
  trace.set(id, { ...trace.get(id), lastValue })
}
