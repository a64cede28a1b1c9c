import type { Expr } from '#shared/cel/index.ts'
import { literalText, nodesOf, type SeenExpression } from './expressions.ts'

/** A field that a mutation sets. */
export interface WrittenField {
  /** Field names only, without list indices. */
  readonly path: readonly string[]
  /** The list item's name or the map key if it is a literal, such as `proxy`. Otherwise empty. */
  readonly item: string
  /** The literal value as text. Null if it is computed. */
  readonly value: string | null
}

/** Returns the fields that an apply configuration sets, based on the types that it constructs. */
export function appliedFields(compiled: SeenExpression): readonly WrittenField[] {
  const found: WrittenField[] = []
  for (const node of nodesOf(compiled.expr)) {
    if (node.kind !== 'struct' || !/^Object(\.|$)/.test(node.typeName)) continue
    const base = node.typeName.split('.').slice(1)
    const name = node.fields.find(({ field }) => field === 'name')
    const item = literalText(name?.value) ?? ''
    for (const { field, value } of node.fields) {
      if (isStructural(value)) continue
      const path = [...base, field]
      if (value.kind === 'map') {
        for (const { key, value: entry } of value.entries)
          found.push({ path, item: literalText(key) ?? '', value: written(entry) })
      } else found.push({ path, item, value: written(value) })
    }
  }
  return found
}

// Nested structs are visited separately.
function isStructural(value: Expr): boolean {
  if (value.kind === 'struct') return true
  for (const node of nodesOf(value))
    if (node.kind === 'struct' && node.typeName.startsWith('Object')) return true
  return false
}

function written(value: Expr): string | null {
  if (value.kind !== 'literal') return null
  return 'value' in value.literal
    ? `${value.literal.type} ${String(value.literal.value)}`
    : value.literal.type
}

/** The literal parts of a JSON Patch operation. */
export interface WrittenOperation {
  readonly op: string
  /** Null if it is computed. */
  readonly path: string | null
  readonly value: string | null
}

export function patchOperations(compiled: SeenExpression): readonly WrittenOperation[] {
  const found: WrittenOperation[] = []
  for (const node of nodesOf(compiled.expr)) {
    if (node.kind !== 'struct' || node.typeName !== 'JSONPatch') continue
    const field = (name: string): Expr | undefined => node.fields.find(each => each.field === name)?.value
    const value = field('value')
    found.push({
      op: literalText(field('op')) ?? '',
      path: literalText(field('path')),
      value: value === undefined ? null : written(value),
    })
  }
  return found
}

/**
 * Whether a JSON Patch value has `Object` structs in a list or map with no enclosing struct. The API server
 * panics when it converts these. See `patchJson`.
 */
export function hasBareObjects(compiled: SeenExpression): boolean {
  for (const node of nodesOf(compiled.expr)) {
    if (node.kind !== 'struct' || node.typeName !== 'JSONPatch') continue
    const value = node.fields.find(({ field }) => field === 'value')?.value
    if (value !== undefined && holdsBareObject(value, false)) return true
  }
  return false
}

function holdsBareObject(expr: Expr, isWithin: boolean): boolean {
  switch (expr.kind) {
    case 'struct':
      return isWithin && /^Object(\.|$)/.test(expr.typeName)
    case 'list':
      return expr.elements.some(each => holdsBareObject(each, true))
    case 'map':
      return expr.entries.some(({ value }) => holdsBareObject(value, true))
    case 'call':
      if (isSumOfItems(expr))
        return itemsOf(expr).some(each => each.kind !== 'struct' && holdsBareObject(each, false))
      return valueArguments(expr).some(each => holdsBareObject(each, isWithin))
    // The `map` macro appends to its result in `step`.
    case 'comprehension':
      return holdsBareObject(expr.macro === 'filter' ? expr.range : expr.step, isWithin)
    default:
      return false
  }
}

/** For a concatenation of non-empty lists, the API server converts the items to JSON first. */
const isSumOfItems = (expr: Expr): boolean =>
  expr.kind === 'call' && expr.name === '_+_' && expr.args.every(each => isFilled(each) || isSumOfItems(each))

const isFilled = (expr: Expr): boolean => expr.kind === 'list' && expr.elements.length > expr.optional.length

const itemsOf = (expr: Expr): readonly Expr[] =>
  expr.kind === 'call' ? expr.args.flatMap(itemsOf) : expr.kind === 'list' ? expr.elements : []

/** Returns the arguments that can become the call's result or a part of it. */
function valueArguments(call: Extract<Expr, { kind: 'call' }>): readonly Expr[] {
  if (call.name === '_?_:_') return call.args.slice(1)
  return ['_+_', 'of', 'optional.of', 'dyn'].includes(call.name) ? call.args : []
}

/** Whether a mutation is conditional: it uses a ternary, a list predicate or a `test` operation. */
export function isGuarded(compiled: SeenExpression): boolean {
  for (const node of nodesOf(compiled.expr)) {
    if (node.kind === 'call' && node.name === '_?_:_') return true
    if (node.kind === 'comprehension' && ['exists', 'all', 'exists_one', 'filter'].includes(node.macro))
      return true
  }
  return patchOperations(compiled).some(({ op }) => op === 'test')
}
