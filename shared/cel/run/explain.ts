import { childrenOf, type Expr, operators } from '../syntax/ast.ts'
import { describeValue } from '../values/describe.ts'
import { CelError, ListValue, MapValue, OptionalValue, type Result, type Value } from '../values/value.ts'
import type { NodeObservation } from './frame.ts'

type Trace = ReadonlyMap<number, NodeObservation>

/** A subexpression that determined the result. */
export interface ExplainedPart {
  readonly expr: Expr
  /** Source offsets in UTF-16 code units. */
  readonly start: number
  readonly end: number
  readonly value: Result
}

export interface Explanation {
  /** The source annotated with values, such as `object.spec.replicas (7) <= 5`. */
  readonly text: string
  /** In source order. */
  readonly parts: readonly ExplainedPart[]
}

/**
 * Shows the values that determined a result: the short-circuiting operand of `&&` or `||`, the selected
 * branch of a conditional, and the element at which `all` or `exists` stopped.
 * @param trace From an evaluation with `trace: true`.
 * @param format Formats a value. Override it to redact values.
 */
export function explain(
  source: string,
  expr: Expr,
  trace: Trace,
  format: (value: Result, expr: Expr) => string = formatResult,
): Explanation {
  const explainer = new Explainer(trace)
  explainer.visit(expr)
  const parts = [...explainer.parts.values()].sort((a, b) => a.start - b.start)
  let text = ''
  let offset = 0
  for (const { expr: part, end, value } of [...parts].sort((a, b) => a.end - b.end)) {
    text += `${source.slice(offset, end)} (${format(value, part)})`
    offset = end
  }
  return { text: text + source.slice(offset), parts }
}

function formatResult(value: Result): string {
  return value instanceof CelError ? value.message : describeValue(value)
}

class Explainer {
  /** Keyed by end offset, so that each position gets one annotation. */
  readonly parts = new Map<number, ExplainedPart>()
  readonly #trace: Trace

  constructor(trace: Trace) {
    this.#trace = trace
  }

  visit(expr: Expr): void {
    switch (expr.kind) {
      case 'literal':
        return
      case 'ident':
      case 'select':
        this.#visitPath(expr)
        return
      case 'call':
        this.#visitCall(expr)
        return
      case 'comprehension':
        this.#visitMacro(expr)
        return
      default:
        for (const child of childrenOf(expr)) this.visit(child)
    }
  }

  #getValue(expr: Expr): Result | undefined {
    return this.#trace.get(expr.id)?.lastValue
  }

  /** Annotates a field path with its value, or with the error at the point where it failed. */
  #visitPath(expr: Expr & { kind: 'select' | 'ident' | 'call' }): void {
    const value = this.#getValue(expr)
    if (value !== undefined) {
      if (!(value instanceof CelError) && isCollection(value) && expr.kind === 'ident') return
      this.#annotate(expr, value)
    } else this.#visitOperand(expr)
    this.#visitKeys(expr)
  }

  /** Walks back toward the part of the path that failed. */
  #visitOperand(expr: Expr): void {
    if (expr.kind === 'select') this.visit(expr.operand)
    else if (expr.kind === 'call' && expr.args[0] !== undefined) this.visit(expr.args[0])
  }

  /** Annotates computed index keys. */
  #visitKeys(expr: Expr): void {
    if (expr.kind === 'select') this.#visitKeys(expr.operand)
    if (expr.kind !== 'call') return
    const [operand, key] = expr.args
    if (operand !== undefined) this.#visitKeys(operand)
    if (key !== undefined && key.kind !== 'literal') this.visit(key)
  }

  #visitCall(expr: Expr & { kind: 'call' }): void {
    const [first, second, third] = expr.args
    switch (expr.name) {
      case operators.and:
        this.#visitLogical(expr, false)
        return
      case operators.or:
        this.#visitLogical(expr, true)
        return
      case operators.conditional: {
        if (first === undefined) return
        this.visit(first)
        const branch = this.#getValue(first) === true ? second : third
        if (branch !== undefined) this.visit(branch)
        return
      }
      case operators.index:
      case operators.optIndex:
      case operators.optSelect:
        this.#visitPath(expr)
        return
      default:
        this.#visitFunction(expr)
    }
  }

  /** Visits the short-circuiting operand, or both if there is none. */
  #visitLogical({ args }: Expr & { kind: 'call' }, shortCircuit: boolean): void {
    const decidingArgs = args.filter(arg => this.#getValue(arg) === shortCircuit)
    const operands =
      decidingArgs.length > 0 ? decidingArgs.slice(0, 1) : args.filter(arg => this.#trace.has(arg.id))
    for (const arg of operands) this.visit(arg)
  }

  /** Annotates the result of a non-boolean function of a collection, such as `size`, or else the arguments. */
  #visitFunction(expr: Expr & { kind: 'call' }): void {
    const operands = expr.target === null ? expr.args : [expr.target, ...expr.args]
    const value = this.#getValue(expr)
    const isOperator = !/^[A-Za-z]/.test(expr.name)
    const hasCollectionArgument = operands.some(operand => {
      const operandValue = this.#getValue(operand)
      return operandValue !== undefined && !(operandValue instanceof CelError) && isCollection(operandValue)
    })
    if (!isOperator && hasCollectionArgument && value !== undefined && typeof value !== 'boolean')
      this.#annotate(expr, value)
    else for (const operand of operands) this.visit(operand)
    if (value instanceof CelError && value.nodeId === expr.id) this.#annotate(expr, value)
  }

  /** A false `all` or a true `exists` is explained by the element at which it stopped. */
  #visitMacro(expr: Expr & { kind: 'comprehension' }): void {
    const observed = this.#trace.get(expr.id)
    const stoppedEarly =
      observed?.lastValue instanceof CelError ||
      (expr.macro === 'all' && observed?.lastValue === false) ||
      (expr.macro === 'exists' && observed?.lastValue === true)
    const bindsVariable = expr.macro === 'optMap' || expr.macro === 'optFlatMap' || expr.macro === 'sortBy'
    if (stoppedEarly && observed?.element !== undefined) this.visit(expr.step)
    else if (bindsVariable) this.visit(expr.result)
    else if (observed === undefined || typeof observed.lastValue === 'boolean') this.visit(expr.range)
    else this.#annotate(expr, observed.lastValue)
  }

  #annotate(expr: Expr, value: Result): void {
    // Nodes generated by macros have no source range.
    if (expr.start >= 0 && expr.end > expr.start)
      this.parts.set(expr.end, { expr, start: expr.start, end: expr.end, value })
  }
}

/** Collections are too long to be useful as annotations. */
function isCollection(value: Value): boolean {
  const unwrapped = value instanceof OptionalValue ? (value.value ?? null) : value
  return unwrapped instanceof ListValue || unwrapped instanceof MapValue
}
