import { type Expr, operators } from '../syntax/ast.ts'
import { equal } from '../values/equality.ts'
import { compilePattern } from '../values/patterns.ts'
import {
  CelError,
  isError,
  ListValue,
  matchesType,
  OpaqueValue,
  OptionalValue,
  type Result,
  typeNameOf,
  type Value,
} from '../values/value.ts'
import { withNodeId } from './attributes.ts'
import { CostMeter, type Frame, type NodeEvaluator } from './frame.ts'
import type { CostFunction, FunctionDefinition } from './functions.ts'
import { planSetMembership } from './membership.ts'
import { constant, type NodePlanner, PlanError, type PlannedNode } from './planned.ts'
import { shorterOperandCost } from './sizes.ts'

/** Conversions of a constant argument are folded at plan time. */
const conversions = new Set([
  ...['bool', 'bytes', 'double', 'duration', 'dyn', 'int', 'string', 'timestamp', 'type', 'uint'],
])

/** Compiles a call to a `Step`, the closure that evaluates it. "Plan" is cel-go's term for this phase. */
export function planCall(planner: NodePlanner, expr: Expr & { kind: 'call' }): PlannedNode {
  const reference = planner.context.references.get(expr.id)
  const name = reference?.type === 'function' ? reference.name : expr.name
  const isMember = reference?.type === 'function' ? reference.member : expr.target !== null
  const operands = isMember && expr.target !== null ? [expr.target, ...expr.args] : expr.args
  const args = operands.map(operand => planner.plan(operand))
  const steps = args.map(({ run }) => run)
  const specialStep = planSpecialCall(name, steps, expr.id)
  if (specialStep !== null) return { kind: 'step', run: specialStep }
  const overloads = planner.context.functions.get(name) ?? []
  const matching = reference?.type === 'function' ? reference.overloads : []
  const candidates = overloads.filter(overload => matching.includes(overload))
  const resolved = candidates.length === 1 ? candidates[0] : undefined
  const [first, second] = args
  const isListMembership = name === operators.in && resolved?.args[1]?.kind === 'list'
  if (isListMembership && first !== undefined && second?.kind === 'constant') {
    const membershipPlan =
      second.value instanceof ListValue ? planSetMembership(first.run, second.value) : null
    if (membershipPlan !== null) return membershipPlan
  }
  const call = { name, id: expr.id, args, steps, isMember, overloads, resolved }
  const run = planFunction(call)
  if (conversions.has(name) && args.length === 1 && first?.kind === 'constant') return foldConstant(run)
  return { kind: 'step', run }
}

/** Evaluates a call with constant arguments at plan time. */
function foldConstant(run: NodeEvaluator): PlannedNode {
  const value = run({
    activation: { resolve: () => undefined },
    cost: new CostMeter(Number.POSITIVE_INFINITY),
    locals: [],
    trace: null,
    isCanceled: () => false,
    iterations: 0,
  })
  if (isError(value)) throw new PlanError(value.message)
  return constant(value)
}

function planSpecialCall(
  name: string,
  [first, second]: readonly NodeEvaluator[],
  id: number,
): NodeEvaluator | null {
  if (first === undefined) return null
  if (name === operators.notStrictlyFalse) return planNotStrictlyFalse(first)
  if (second === undefined) return null
  switch (name) {
    case operators.and:
      return planLogical(first, second, false, id)
    case operators.or:
      return planLogical(first, second, true, id)
    case operators.equals:
      return planEquality(first, second, true)
    case operators.notEquals:
      return planEquality(first, second, false)
    case 'or':
      return planOptionalOr(first, second, false)
    case 'orValue':
      return planOptionalOr(first, second, true)
    default:
      return null
  }
}

/** Returns `shortCircuit` if either side has that value, even if the other side is an error. */
function planLogical(
  left: NodeEvaluator,
  right: NodeEvaluator,
  shortCircuit: boolean,
  id: number,
): NodeEvaluator {
  return frame => {
    const lhs = left(frame)
    if (lhs === shortCircuit) return shortCircuit
    const rhs = right(frame)
    if (rhs === shortCircuit) return shortCircuit
    if (typeof lhs !== 'boolean') return nonBooleanError(lhs, id)
    return typeof rhs === 'boolean' ? !shortCircuit : nonBooleanError(rhs, id)
  }
}

const nonBooleanError = (value: Result, id: number): CelError =>
  isError(value) ? withNodeId(value, id) : new CelError('no such overload', id)

function planEquality(left: NodeEvaluator, right: NodeEvaluator, expectEqual: boolean): NodeEvaluator {
  return frame => {
    const lhs = left(frame)
    const rhs = right(frame)
    const customCost = expectEqual && lhs instanceof OpaqueValue ? lhs.equalityCost : null
    frame.cost.charge(customCost ?? shorterOperandCost([lhs, rhs]))
    if (isError(lhs)) return lhs
    if (isError(rhs)) return rhs
    if (expectEqual && lhs instanceof OpaqueValue && rhs !== null && !lhs.isComparableWith(rhs))
      return new CelError('no such overload')
    return equal(lhs, rhs) === expectEqual
  }
}

/** True for anything but `false`, so that a macro continues past errors. */
function planNotStrictlyFalse(operand: NodeEvaluator): NodeEvaluator {
  return frame => {
    const value = operand(frame)
    frame.cost.charge(1)
    return typeof value === 'boolean' ? value : true
  }
}

/** Implements `or` and `orValue`, which evaluate their argument lazily. */
function planOptionalOr(left: NodeEvaluator, right: NodeEvaluator, shouldUnwrap: boolean): NodeEvaluator {
  return frame => {
    const optional = left(frame)
    if (!(optional instanceof OptionalValue)) return optional
    if (optional.value === undefined) return right(frame)
    return shouldUnwrap ? optional.value : optional
  }
}

interface Call {
  readonly name: string
  readonly id: number
  readonly args: readonly PlannedNode[]
  readonly steps: readonly NodeEvaluator[]
  readonly isMember: boolean
  /** All overloads of the function. */
  readonly overloads: readonly FunctionDefinition[]
  /** Set if type checking narrowed the call to a single overload. */
  readonly resolved: FunctionDefinition | undefined
}

type Apply = (args: readonly Value[]) => Result

function planFunction(call: Call): NodeEvaluator {
  const { id, overloads, resolved, args, steps } = call
  const cost =
    resolved === undefined
      ? overloads.find(({ hasDynamicCost }) => hasDynamicCost === true)?.cost
      : resolved.cost
  // In cel-go, a singleton is one implementation shared by all overloads of a function.
  const sharedImpl = overloads.find(definition => definition.singletonBinding !== undefined)?.singletonBinding
  const apply = withErrorNodeId(sharedImpl ?? dispatch(call), id)
  const applyRegex = planConstantRegex(call)
  if (applyRegex !== null) return planVariadic(steps, withErrorNodeId(applyRegex, id), cost)
  const isDispatched = sharedImpl === undefined && resolved === undefined && overloads.length > 1
  const [first, second] = steps
  if (isDispatched || args.length > 2 || first === undefined) return planVariadic(steps, apply, cost)
  if (second === undefined) return planUnary(first, apply, cost)
  return planBinary(first, second, apply, cost)
}

/** Calls the resolved overload, or else the first one that accepts the runtime values. */
function dispatch({ name, overloads, resolved }: Call): Apply {
  const candidates = resolved === undefined ? overloads : [resolved]
  const isUnguarded = candidates.some(definition => definition.omitTypesInError === true)
  return args => {
    for (const definition of candidates) if (accepts(definition, args)) return definition.call(args)
    return isUnguarded ? new CelError('no such overload') : noSuchOverload(name, args)
  }
}

/** Compiles a constant regex at plan time. Returns null if the call has none. */
function planConstantRegex({ overloads, resolved, args, isMember }: Call): Apply | null {
  const definition = resolved ?? overloads.find(({ member }) => member === isMember)
  const index = definition?.patternIndex
  if (definition === undefined || index === undefined) return null
  const argument = args[index]
  if (argument?.kind !== 'constant' || typeof argument.value !== 'string') return null
  const pattern = compilePattern(argument.value)
  if (pattern instanceof CelError) throw new PlanError(pattern.message)
  const candidates = resolved === undefined ? overloads : [resolved]
  return values => {
    const overload = candidates.find(candidate => accepts(candidate, values))
    if (overload !== undefined) return overload.call(values)
    // cel-go's optimized regex call omits argument types from this error.
    return new CelError('no such overload')
  }
}

function withErrorNodeId(apply: Apply, id: number): Apply {
  return args => {
    const result = apply(args)
    return result instanceof CelError ? withNodeId(result, id) : result
  }
}

function planUnary(operand: NodeEvaluator, apply: Apply, cost: CostFunction | undefined): NodeEvaluator {
  return frame => {
    const value = operand(frame)
    const result = isError(value) ? value : apply([value])
    frame.cost.charge(cost === undefined ? 1 : cost([value], result))
    return result
  }
}

/** Evaluates both operands before returning an error. */
function planBinary(
  left: NodeEvaluator,
  right: NodeEvaluator,
  apply: Apply,
  cost: CostFunction | undefined,
): NodeEvaluator {
  return frame => {
    const lhs = left(frame)
    const rhs = right(frame)
    const result = isError(lhs) ? lhs : isError(rhs) ? rhs : apply([lhs, rhs])
    frame.cost.charge(cost === undefined ? 1 : cost([lhs, rhs], result))
    return result
  }
}

/** Stops at the first argument error. The call is charged only if that was the last argument. */
function planVariadic(
  steps: readonly NodeEvaluator[],
  apply: Apply,
  cost: CostFunction | undefined,
): NodeEvaluator {
  return (frame: Frame) => {
    const values: Value[] = []
    for (const step of steps) {
      const value = step(frame)
      if (isError(value)) {
        if (values.length === steps.length - 1)
          frame.cost.charge(cost === undefined ? 1 : cost([...values, value], value))
        return value
      }
      values.push(value)
    }
    const result = apply(values)
    frame.cost.charge(cost === undefined ? 1 : cost(values, result))
    return result
  }
}

function accepts({ args: parameterTypes }: FunctionDefinition, args: readonly Value[]): boolean {
  if (parameterTypes.length !== args.length) return false
  for (let index = 0; index < parameterTypes.length; index++) {
    const [type, value] = [parameterTypes[index], args[index]]
    if (type === undefined || value === undefined || !matchesType(type, value)) return false
  }
  return true
}

function noSuchOverload(name: string, args: readonly Value[]): CelError {
  return new CelError(`no such overload: ${name}(${args.map(typeNameOf).join(', ')})`)
}
