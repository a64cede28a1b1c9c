import { runtimeTypeName } from '../check/types.ts'
import { type Expr, operators } from '../syntax/ast.ts'
import { goTypeName } from '../values/goTypes.ts'
import { CelError, OptionalValue, TypeValue, UintValue, type Value } from '../values/value.ts'
import type { Attribute } from './attribute.ts'
import { ConditionalAttribute, isKey, PathAttribute, withNodeId } from './attributes.ts'
import { planCall } from './calls.ts'
import { planComprehension } from './fold.ts'
import { type NodeEvaluator, recordValue } from './frame.ts'
import { planList, planMap, planStruct } from './literals.ts'
import {
  baseCost,
  constant,
  type LocalVariable,
  type NodePlanner,
  type PlanContext,
  PlanError,
  type PlannedNode,
} from './planned.ts'

/**
 * Compiles a checked expression into a reusable function.
 * @throws PlanError if a constant subexpression fails to evaluate.
 */
export function plan(expr: Expr, context: PlanContext): NodeEvaluator {
  return new Planner(context).plan(expr).run
}

class Planner implements NodePlanner {
  readonly context: PlanContext
  /** Variables of macros in scope, innermost last. */
  readonly #locals: LocalVariable[] = []
  #nextSlot = 0

  constructor(context: PlanContext) {
    this.context = context
  }

  plan(expr: Expr): PlannedNode {
    const planned = this.#planUntraced(expr)
    // Attribute paths record their own trace entries.
    const isPath = planned.kind === 'attribute' && planned.attribute instanceof PathAttribute
    if (!this.context.traced || (isPath && expr.kind !== 'call')) return planned
    const { id } = expr
    const run: NodeEvaluator = frame => {
      const result = planned.run(frame)
      if (frame.trace !== null) recordValue(frame.trace, id, result)
      return result
    }
    return { ...planned, run }
  }

  newSlot(): number {
    return this.#nextSlot++
  }

  withLocals<T>(locals: readonly LocalVariable[], callback: () => T): T {
    this.#locals.push(...locals)
    const result = callback()
    this.#locals.length -= locals.length
    return result
  }

  #planUntraced(expr: Expr): PlannedNode {
    const reference = this.context.references.get(expr.id)
    if (reference?.type === 'variable') {
      // cel-go treats any identifier of type `type` as a type name, even if it is a variable.
      if (this.context.types.get(expr.id)?.kind === 'type')
        throw new PlanError(`reference to undefined type: ${reference.name}`)
      return this.#planVariable(reference.name, expr.id)
    }
    if (reference?.type === 'typeName' && expr.kind !== 'struct')
      return constant(new TypeValue(runtimeTypeName(reference.of)))
    switch (expr.kind) {
      case 'literal':
        return constant(literalValue(expr))
      case 'ident':
        return this.#planVariable(expr.name, expr.id)
      case 'select':
        return this.#planSelect(expr)
      case 'call':
        return this.#planCall(expr)
      case 'list':
        return planList(this, expr)
      case 'map':
        return planMap(this, expr)
      case 'struct':
        return planStruct(this, expr)
      case 'comprehension':
        return planComprehension(this, expr)
    }
  }

  #planVariable(name: string, id: number): PlannedNode {
    const read = this.#createReader(name, id)
    if (!this.context.traced) {
      const attribute = new PathAttribute(read)
      // Macros read their variables in every iteration. Only an optional needs the attribute.
      const run: NodeEvaluator = frame => {
        const value = read(frame)
        const result = value instanceof OptionalValue ? attribute.resolve(frame) : value
        frame.cost.charge(baseCost.access)
        return result
      }
      return { kind: 'attribute', attribute, run }
    }
    return toPlannedNode(
      new PathAttribute(frame => {
        const result = read(frame)
        if (frame.trace !== null) recordValue(frame.trace, id, result)
        return result
      }),
    )
  }

  #createReader(name: string, id: number): NodeEvaluator {
    const local = this.#locals.findLast(candidate => candidate.name === name)
    if (local === undefined)
      return frame => {
        const value = frame.activation.resolve(name)
        return value === undefined ? new CelError(`no such attribute(s): ${name}`, id) : value
      }
    const { slot, initial: initialize } = local
    return frame => {
      const cached = frame.locals[slot]
      if (cached !== undefined) return cached
      const initialValue = initialize === null ? null : initialize(frame)
      frame.locals[slot] = initialValue
      return initialValue
    }
  }

  #planSelect(expr: Expr & { kind: 'select' }): PlannedNode {
    const attribute = this.#planAttribute(expr.operand)
    const { id, field, testOnly } = expr
    attribute.addQualifier({
      id,
      isOptional: false,
      isPresenceTest: testOnly,
      key: field,
      evaluateKey: null,
      isAttributeKey: false,
    })
    if (!testOnly) return toPlannedNode(attribute)
    // A presence test is free. cel-go refunds the access cost even for a conditional, which was never charged
    // for it.
    const isConditional = attribute instanceof ConditionalAttribute
    const run: NodeEvaluator = frame => {
      const present = attribute.resolve(frame)
      if (isConditional) frame.cost.charge(-baseCost.access)
      return present instanceof OptionalValue ? present.value !== undefined : present
    }
    return { kind: 'attribute', attribute, run }
  }

  /** Plans an expression as an attribute, wrapping it in a path if needed. */
  #planAttribute(expr: Expr): Attribute {
    const planned = this.plan(expr)
    return planned.kind === 'attribute' ? planned.attribute : new PathAttribute(planned.run)
  }

  #planCall(expr: Expr & { kind: 'call' }): PlannedNode {
    const [first, second, third] = expr.args
    if (first !== undefined && second !== undefined) {
      if (expr.name === operators.index) return this.#planIndex(expr.id, first, second, false)
      if (expr.name === operators.optIndex || expr.name === operators.optSelect)
        return this.#planIndex(expr.id, first, second, true)
      if (expr.name === operators.conditional && third !== undefined)
        return this.#planConditional(expr.id, first, second, third)
    }
    return planCall(this, expr)
  }

  #planIndex(id: number, operand: Expr, keyExpr: Expr, isOptional: boolean): PlannedNode {
    const attribute = this.#planAttribute(operand)
    const key = this.plan(keyExpr)
    if (key.kind === 'constant' && !isKey(key.value))
      throw new PlanError(`invalid qualifier type: ${goTypeName(key.value)}`)
    // An attribute used as a key is resolved without its base cost.
    const compute = key.kind === 'attribute' ? toStep(key.attribute) : key.run
    attribute.addQualifier({
      id,
      isOptional,
      isPresenceTest: false,
      key: key.kind === 'constant' ? key.value : undefined,
      evaluateKey: key.kind === 'constant' ? null : compute,
      isAttributeKey: key.kind === 'attribute' && !this.#isLocal(keyExpr),
    })
    return toPlannedNode(attribute)
  }

  #isLocal(expr: Expr): boolean {
    return expr.kind === 'ident' && this.#locals.some(({ name }) => name === expr.name)
  }

  #planConditional(id: number, condition: Expr, whenTrue: Expr, whenFalse: Expr): PlannedNode {
    const { run } = this.plan(condition)
    return toPlannedNode(
      new ConditionalAttribute(id, run, this.#planAttribute(whenTrue), this.#planAttribute(whenFalse)),
      id,
    )
  }
}

const toStep =
  (attribute: Attribute): NodeEvaluator =>
  frame =>
    attribute.resolve(frame)

/** A standalone path costs 1, and a conditional costs nothing. */
function toPlannedNode(attribute: Attribute, id: number | null = null): PlannedNode {
  const cost = attribute instanceof ConditionalAttribute ? 0 : baseCost.access
  const run: NodeEvaluator = frame => {
    const result = attribute.resolve(frame)
    frame.cost.charge(cost)
    return result instanceof CelError && id !== null ? withNodeId(result, id) : result
  }
  return { kind: 'attribute', attribute, run }
}

function literalValue({ literal }: Expr & { kind: 'literal' }): Value {
  if (literal.type === 'null') return null
  return literal.type === 'uint' ? new UintValue(literal.value) : literal.value
}
