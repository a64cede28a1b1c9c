import type { Reference } from '../check/declarations.ts'
import { type Type, types } from '../check/types.ts'
import type { Expr } from '../syntax/ast.ts'
import type { Result, Value } from '../values/value.ts'
import type { Attribute } from './attribute.ts'
import type { Frame, NodeEvaluator } from './frame.ts'
import type { FunctionTable } from './functions.ts'

export interface PlanContext {
  readonly references: ReadonlyMap<number, Reference>
  readonly types: ReadonlyMap<number, Type>
  readonly functions: FunctionTable
  readonly construct: (type: Type, fields: ReadonlyMap<string, Value>) => Result
  /** Whether to record node values. */
  readonly traced: boolean
}

/** A constant subexpression failed, so the API server cannot instantiate the program. */
export class PlanError extends Error {}

/** A node compiled for evaluation. Constants can be folded, and attributes can take more qualifiers. */
export type PlannedNode =
  | { readonly kind: 'constant'; readonly value: Value; readonly run: NodeEvaluator }
  | { readonly kind: 'attribute'; readonly attribute: Attribute; readonly run: NodeEvaluator }
  | { readonly kind: 'step'; readonly run: NodeEvaluator }

/** In CEL cost units. */
export const baseCost = { access: 1, list: 10, map: 30, struct: 40 } as const

export const constant = (value: Value): PlannedNode => ({ kind: 'constant', value, run: () => value })

export interface LocalVariable {
  readonly name: string
  readonly slot: number
  /** Lazily initializes an accumulator. */
  readonly initial: ((frame: Frame) => Result) | null
}

export interface NodePlanner {
  readonly context: PlanContext
  plan(expr: Expr): PlannedNode
  newSlot(): number
  /** Runs `callback` with `locals` in scope. */
  withLocals<T>(locals: readonly LocalVariable[], callback: () => T): T
}

export function structType(context: PlanContext, expr: Expr & { kind: 'struct' }): Type {
  const reference = context.references.get(expr.id)
  return reference?.type === 'typeName' ? reference.of : types.struct(expr.typeName)
}
