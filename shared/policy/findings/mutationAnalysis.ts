import type { Expr } from '#shared/cel/index.ts'
import { type ExpressionSummary, literalText, walkExpr } from './expressions.ts'

/** A field that a mutation sets. */
export interface MutatedField {
  /** Field names only, without list indices. */
  readonly path: readonly string[]
  /** The list item's name or the map key if it is a literal, such as `proxy`. Otherwise empty. */
  readonly itemKey: string
  /** The literal's type and value, such as `int 3`. Null if the value is computed. */
  readonly value: string | null
}

/** Returns the fields that an apply configuration sets, based on the types that it constructs. */
export function getAppliedFields(compiled: ExpressionSummary): readonly MutatedField[] {
  const results: MutatedField[] = []
  for (const node of walkExpr(compiled.expr)) {
    if (node.kind !== 'struct' || !/^Object(\.|$)/.test(node.typeName)) continue
    const base = node.typeName.split('.').slice(1)
    const name = node.fields.find(({ field }) => field === 'name')
    const itemKey = literalText(name?.value) ?? ''
    for (const { field, value } of node.fields) {
      if (containsStruct(value)) continue
      const path = [...base, field]
      if (value.kind === 'map') {
        for (const { key, value: entry } of value.entries)
          results.push({ path, itemKey: literalText(key) ?? '', value: formatLiteral(entry) })
      } else results.push({ path, itemKey, value: formatLiteral(value) })
    }
  }
  return results
}

// Nested structs are visited separately.
function containsStruct(value: Expr): boolean {
  if (value.kind === 'struct') return true
  for (const node of walkExpr(value))
    if (node.kind === 'struct' && node.typeName.startsWith('Object')) return true
  return false
}

function formatLiteral(value: Expr): string | null {
  if (value.kind !== 'literal') return null
  return 'value' in value.literal
    ? `${value.literal.type} ${String(value.literal.value)}`
    : value.literal.type
}

/** The literal parts of a JSON Patch operation. */
export interface StaticPatchOperation {
  readonly op: string
  /** Null if it is computed. */
  readonly path: string | null
  readonly value: string | null
}

export function getPatchOperations(compiled: ExpressionSummary): readonly StaticPatchOperation[] {
  const results: StaticPatchOperation[] = []
  for (const node of walkExpr(compiled.expr)) {
    if (node.kind !== 'struct' || node.typeName !== 'JSONPatch') continue
    const getField = (name: string): Expr | undefined => node.fields.find(item => item.field === name)?.value
    const value = getField('value')
    results.push({
      op: literalText(getField('op')) ?? '',
      path: literalText(getField('path')),
      value: value === undefined ? null : formatLiteral(value),
    })
  }
  return results
}

/**
 * Whether a JSON Patch value has `Object` structs in a list or map with no enclosing struct. The API server
 * panics when it converts these. See `toPatchJson`.
 */
export function hasNestedObjectLiterals(compiled: ExpressionSummary): boolean {
  for (const node of walkExpr(compiled.expr)) {
    if (node.kind !== 'struct' || node.typeName !== 'JSONPatch') continue
    const value = node.fields.find(({ field }) => field === 'value')?.value
    if (value !== undefined && containsBareObject(value, false)) return true
  }
  return false
}

function containsBareObject(expr: Expr, isInCollection: boolean): boolean {
  switch (expr.kind) {
    case 'struct':
      return isInCollection && /^Object(\.|$)/.test(expr.typeName)
    case 'list':
      return expr.elements.some(item => containsBareObject(item, true))
    case 'map':
      return expr.entries.some(({ value }) => containsBareObject(value, true))
    case 'call':
      if (isListConcatenation(expr))
        return flattenItems(expr).some(item => item.kind !== 'struct' && containsBareObject(item, false))
      return valueArguments(expr).some(item => containsBareObject(item, isInCollection))
    // The `map` macro appends to its result in `step`.
    case 'comprehension':
      return containsBareObject(expr.macro === 'filter' ? expr.range : expr.step, isInCollection)
    default:
      return false
  }
}

/** For a concatenation of non-empty lists, the API server converts the items to JSON first. */
const isListConcatenation = (expr: Expr): boolean =>
  expr.kind === 'call' &&
  expr.name === '_+_' &&
  expr.args.every(item => isNonEmptyList(item) || isListConcatenation(item))

const isNonEmptyList = (expr: Expr): boolean =>
  expr.kind === 'list' && expr.elements.length > expr.optional.length

const flattenItems = (expr: Expr): readonly Expr[] =>
  expr.kind === 'call' ? expr.args.flatMap(flattenItems) : expr.kind === 'list' ? expr.elements : []

/** Returns the arguments that can become the call's result or a part of it. */
function valueArguments(call: Extract<Expr, { kind: 'call' }>): readonly Expr[] {
  if (call.name === '_?_:_') return call.args.slice(1)
  return ['_+_', 'of', 'optional.of', 'dyn'].includes(call.name) ? call.args : []
}

/** Whether a mutation is conditional: it uses a ternary, a list predicate or a `test` operation. */
export function isConditional(compiled: ExpressionSummary): boolean {
  for (const node of walkExpr(compiled.expr)) {
    if (node.kind === 'call' && node.name === '_?_:_') return true
    if (node.kind === 'comprehension' && ['exists', 'all', 'exists_one', 'filter'].includes(node.macro))
      return true
  }
  return getPatchOperations(compiled).some(({ op }) => op === 'test')
}
