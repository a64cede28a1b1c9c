import type { Comprehension } from '../syntax/ast.ts'
import { MutableList, MutableMap } from '../values/containers.ts'
import { goTypeName } from '../values/goTypes.ts'
import { CelError, isError, ListValue, MapValue, type Result, type Value } from '../values/value.ts'
import { CancellationError, type Frame, type NodeEvaluator } from './frame.ts'
import type { NodePlanner, PlannedNode } from './planned.ts'

/** A planned comprehension (cel-go's `evalFold`). Slots are indexes into `frame.locals`. */
interface Fold {
  readonly id: number
  readonly range: NodeEvaluator
  readonly condition: NodeEvaluator
  readonly step: NodeEvaluator
  readonly result: NodeEvaluator
  readonly accumulatorSlot: number
  readonly firstVarSlot: number
  readonly secondVarSlot: number | null
}

/** The number of iterations between cancellation checks. */
const cancelCheckInterval = 128

export function planComprehension(planner: NodePlanner, expr: Comprehension): PlannedNode {
  const initial = planner.plan(expr.initial)
  const range = planner.plan(expr.range).run
  const [accumulatorSlot, firstVarSlot, secondVarSlot] = [
    planner.newSlot(),
    planner.newSlot(),
    planner.newSlot(),
  ]
  const accumulatorLocal = {
    name: expr.accumulator,
    slot: accumulatorSlot,
    initial: planInitialValue(initial),
  }
  const variables = [{ name: expr.variable, slot: firstVarSlot, initial: null }]
  if (expr.secondVariable !== null)
    variables.push({ name: expr.secondVariable, slot: secondVarSlot, initial: null })
  const fold: Fold = planner.withLocals([accumulatorLocal], () => ({
    id: expr.id,
    range,
    ...planner.withLocals(variables, () => ({
      condition: planner.plan(expr.condition).run,
      step: planner.plan(expr.step).run,
    })),
    result: planner.plan(expr.result).run,
    accumulatorSlot,
    firstVarSlot,
    secondVarSlot: expr.secondVariable === null ? null : secondVarSlot,
  }))
  return { kind: 'step', run: frame => runFold(frame, fold) }
}

/** Replaces an empty list or map with a mutable one, so that accumulation takes linear time. */
function planInitialValue({ run }: PlannedNode): NodeEvaluator {
  return frame => {
    const value = run(frame)
    if (value instanceof ListValue && value.size === 0) return new MutableList()
    return value instanceof MapValue && value.size === 0 ? new MutableMap() : value
  }
}

/** The accumulator may hold an error, because a later element can still decide `all` or `exists`. */
function runFold(frame: Frame, fold: Fold): Result {
  const range = fold.range(frame)
  if (isError(range)) return range
  frame.locals[fold.accumulatorSlot] = undefined
  if (range instanceof ListValue) foldList(frame, fold, range)
  else if (range instanceof MapValue) foldMap(frame, fold, range)
  else {
    const message =
      fold.secondVarSlot === null
        ? `got '${goTypeName(range)}', expected iterable type`
        : `unsupported comprehension range type: ${goTypeName(range)}`
    return new CelError(message, fold.secondVarSlot === null ? null : fold.id)
  }
  const result = fold.result(frame)
  return result instanceof MutableList || result instanceof MutableMap ? result.build() : result
}

function foldList(frame: Frame, fold: Fold, list: ListValue): void {
  const { locals } = frame
  for (let index = 0; index < list.size; index++) {
    const element = list.find(index)
    if (fold.secondVarSlot === null) locals[fold.firstVarSlot] = element
    else {
      locals[fold.firstVarSlot] = BigInt(index)
      locals[fold.secondVarSlot] = element
    }
    if (!shouldContinue(frame, fold)) return
    runIteration(frame, fold, frame.trace === null ? null : BigInt(index), element)
  }
}

function foldMap(frame: Frame, fold: Fold, map: MapValue): void {
  const { locals } = frame
  for (const key of map.keys()) {
    locals[fold.firstVarSlot] = key
    const value = fold.secondVarSlot === null && frame.trace === null ? null : (map.find(key) ?? null)
    if (fold.secondVarSlot !== null) locals[fold.secondVarSlot] = value
    if (!shouldContinue(frame, fold)) return
    runIteration(frame, fold, key, value)
  }
}

const shouldContinue = (frame: Frame, { condition }: Fold): boolean => condition(frame) !== false

function runIteration(frame: Frame, fold: Fold, key: Value, value: Result): void {
  frame.locals[fold.accumulatorSlot] = fold.step(frame)
  frame.trace?.set(fold.id, { lastValue: null, element: { key, value } })
  frame.iterations += 1
  if (frame.iterations % cancelCheckInterval === 0 && frame.isCanceled())
    throw new CancellationError('operation interrupted')
}
