import type { Expr } from '../syntax/ast.ts'
import { ArrayList, EntriesMap, MutableMap } from '../values/containers.ts'
import { formatValue } from '../values/show.ts'
import { CelError, isError, OptionalValue, type Result, type Value } from '../values/value.ts'
import type { Frame, NodeEvaluator } from './frame.ts'
import { baseCost, constant, type NodePlanner, type PlannedNode, structType } from './planned.ts'

const absent = Symbol('absent')

/** Unwraps the value of a `?` element or entry. */
function unwrapOptional(value: Value, createError: () => CelError): Value | CelError | typeof absent {
  if (!(value instanceof OptionalValue)) return createError()
  return value.value === undefined ? absent : value.value
}

/** Returns null unless every node is a constant. */
function constantValues(planned: readonly PlannedNode[]): readonly Value[] | null {
  const values: Value[] = []
  for (const node of planned) {
    if (node.kind !== 'constant') return null
    values.push(node.value)
  }
  return values
}

/** A list of constants is folded at plan time and costs nothing. */
export function planList(
  planner: NodePlanner,
  { elements, optional, id }: Expr & { kind: 'list' },
): PlannedNode {
  const planned = elements.map(element => planner.plan(element))
  const values = optional.length === 0 ? constantValues(planned) : null
  if (values !== null) return constant(new ArrayList(values))
  const steps = planned.map(({ run }) => run)
  const optionalIndexes = new Set(optional)
  return withCost(baseCost.list, frame => buildList(frame, steps, optionalIndexes, id))
}

function buildList(
  frame: Frame,
  steps: readonly NodeEvaluator[],
  optionalIndexes: ReadonlySet<number>,
  id: number,
): Result {
  const values: Value[] = []
  for (let index = 0; index < steps.length; index++) {
    const value = steps[index]?.(frame) ?? null
    if (isError(value)) return value
    if (!optionalIndexes.has(index)) {
      values.push(value)
      continue
    }
    const unwrapped = unwrapOptional(
      value,
      () =>
        new CelError(
          `cannot initialize optional list element from non-optional value ${formatValue(value)}`,
          id,
        ),
    )
    if (unwrapped === absent) continue
    if (isError(unwrapped)) return unwrapped
    values.push(unwrapped)
  }
  return new ArrayList(values)
}

/** A map of constants is folded at plan time and costs nothing. */
export function planMap(planner: NodePlanner, { entries, id }: Expr & { kind: 'map' }): PlannedNode {
  const plannedEntries = entries.map(({ key, value, optional }) => ({
    key: planner.plan(key),
    value: planner.plan(value),
    optional,
  }))
  const keys = constantValues(plannedEntries.map(({ key }) => key))
  const values = plannedEntries.some(({ optional }) => optional)
    ? null
    : constantValues(plannedEntries.map(({ value }) => value))
  if (keys !== null && values !== null)
    return constant(EntriesMap.of(keys.map((key, index) => [key, values[index] ?? null])))
  return withCost(baseCost.map, frame => {
    const builder = new MutableMap()
    for (const entry of plannedEntries) {
      const key = entry.key.run(frame)
      if (isError(key)) return key
      const value = entry.value.run(frame)
      if (isError(value)) return value
      const unwrapped = entry.optional
        ? unwrapOptional(value, () => notOptionalError(formatValue(key), value, id))
        : value
      if (unwrapped === absent) builder.remove(key)
      else if (isError(unwrapped)) return unwrapped
      else builder.set(key, unwrapped)
    }
    return builder.build()
  })
}

export function planStruct(planner: NodePlanner, expr: Expr & { kind: 'struct' }): PlannedNode {
  const { construct } = planner.context
  const type = structType(planner.context, expr)
  const plannedFields = expr.fields.map(({ field, value, optional }) => ({
    field,
    run: planner.plan(value).run,
    optional,
  }))
  return withCost(baseCost.struct, frame => {
    const fields = new Map<string, Value>()
    for (const { field, run, optional } of plannedFields) {
      const value = run(frame)
      if (isError(value)) return value
      const unwrapped = optional
        ? unwrapOptional(value, () => notOptionalError(field, value, expr.id))
        : value
      if (unwrapped === absent) fields.delete(field)
      else if (isError(unwrapped)) return unwrapped
      else fields.set(field, unwrapped)
    }
    return construct(type, fields)
  })
}

const notOptionalError = (field: string, value: Value, id: number): CelError =>
  new CelError(
    `cannot initialize optional entry '${field}' from non-optional value ${formatValue(value)}`,
    id,
  )

/** The cost is charged even if construction fails. */
function withCost(cost: number, step: NodeEvaluator): PlannedNode {
  const run: NodeEvaluator = frame => {
    const result = step(frame)
    frame.cost.charge(cost)
    return result
  }
  return { kind: 'step', run }
}
