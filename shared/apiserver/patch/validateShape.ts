import { formatGoLiteral, formatGoType, formatGoValue } from '#shared/apiserver/go/index.ts'
import { ForeignValue } from '#shared/cel/kubernetes/index.ts'
import { isMapping, maxJsonDepth } from '#shared/kube/index.ts'
import { getElementKey } from './elements.ts'
import type { ListShape, MapShape, Scalar, Shape } from './shapes.ts'

export interface ShapeError {
  /** In API server format, such as `.spec.containers[name="a"].image`. Empty at the root. */
  readonly path: string
  readonly message: string
}

/** Joins errors in the API server's format. */
export function formatShapeErrors(errors: readonly ShapeError[]): string {
  const texts = errors.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`))
  return texts.length === 1 ? (texts[0] ?? '') : ['errors:', ...texts.map(text => `  ${text}`)].join('\n')
}

/** Narrows a union schema to the variant that matches the value. */
export function narrowShape(shape: Shape, value: unknown): Shape {
  if (Array.isArray(value)) return shape.list === null ? shape : { scalar: null, list: shape.list, map: null }
  if (value instanceof ForeignValue) return shape
  if (isMapping(value)) return shape.map === null ? shape : { scalar: null, list: null, map: shape.map }
  if (value === null || value === undefined || shape.scalar === null) return shape
  return { scalar: shape.scalar, list: null, map: null }
}

/** Type-checks a value. Source: structured-merge-diff, `validate.go`. */
export function validateShape(
  shape: Shape | null,
  value: unknown,
  options: { readonly allowDuplicates: boolean },
  path = '',
  depth = 0,
): readonly ShapeError[] {
  if (shape === null) return [{ path, message: 'schema error: no type found matching: inlined type' }]
  if (depth > maxJsonDepth) return []
  const { map, scalar, list } = narrowShape(shape, value)
  const context = { options, path, depth: depth + 1 }
  if (map !== null) return validateMap(map, value, context)
  if (scalar !== null) return validateScalar(scalar, value).map(message => ({ path, message }))
  return list === null ? [] : validateList(list, value, context)
}

interface ValidationContext {
  readonly options: { readonly allowDuplicates: boolean }
  readonly path: string
  readonly depth: number
}

function validateMap(
  map: MapShape,
  value: unknown,
  { options, path, depth }: ValidationContext,
): readonly ShapeError[] {
  if (value === null || value === undefined) return []
  if (!isMapping(value) || value instanceof ForeignValue)
    return [{ path, message: `expected map, got &{${formatGoValue(value)}}` }]
  const errors: ShapeError[] = []
  for (const [name, field] of Object.entries(value)) {
    const shape = map.field(name)?.shape ?? map.rest
    const childPath = `${path}.${name}`
    if (shape === undefined) {
      errors.push({ path: childPath, message: 'field not declared in schema' })
      break
    }
    errors.push(...validateShape(shape(), field, options, childPath, depth))
  }
  return errors
}

function validateList(
  list: ListShape,
  value: unknown,
  { options, path, depth }: ValidationContext,
): readonly ShapeError[] {
  if (value === null || value === undefined) return []
  if (!Array.isArray(value)) return [{ path, message: `expected list, got &{${formatGoValue(value)}}` }]
  const errors: ShapeError[] = []
  const seen = new Set<string>()
  for (const [index, element] of value.entries()) {
    let childPath = `[${index}]`
    if (!list.isAtomic) {
      const key = getElementKey(list, element)
      if (typeof key === 'string') {
        errors.push({ path, message: `element ${index}: ${key}` })
        break
      }
      if (seen.has(key.identity) && !options.allowDuplicates)
        errors.push({ path, message: `duplicate entries for key ${key.text}` })
      seen.add(key.identity)
      childPath = key.text
    }
    errors.push(...validateShape(list.element(), element, options, path + childPath, depth))
  }
  return errors
}

/** Returns at most one error. */
export function validateScalar(scalar: Scalar, value: unknown): readonly string[] {
  if (value === null || value === undefined) return []
  const isNumber = typeof value === 'number' || typeof value === 'bigint'
  switch (scalar) {
    case 'numeric':
      return isNumber ? [] : [`expected numeric (int or float), got ${formatGoType(value)}`]
    case 'string':
      return typeof value === 'string'
        ? []
        : [`expected string, got &value.valueUnstructured{Value:${formatGoLiteral(value)}}`]
    case 'boolean':
      return typeof value === 'boolean' ? [] : [`expected boolean, got &{${formatGoValue(value)}}`]
    case 'untyped':
      return typeof value === 'object' ? [`expected any scalar, got &{${formatGoValue(value)}}`] : []
  }
}
