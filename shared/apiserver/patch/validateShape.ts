import { formatGoLiteral, formatGoType, formatGoValue } from '#shared/apiserver/go/index.ts'
import { NonJsonValue } from '#shared/cel/kubernetes/index.ts'
import { isMapping, maxJsonDepth } from '#shared/kube/index.ts'
import { getElementKey } from './elements.ts'
import type { ListSchema, MapSchema, MergeSchema, Scalar } from './shapeResolver.ts'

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
export function narrowSchema(schema: MergeSchema, value: unknown): MergeSchema {
  if (Array.isArray(value))
    return schema.list === null ? schema : { scalar: null, list: schema.list, map: null }
  if (value instanceof NonJsonValue) return schema
  if (isMapping(value)) return schema.map === null ? schema : { scalar: null, list: null, map: schema.map }
  if (value === null || value === undefined || schema.scalar === null) return schema
  return { scalar: schema.scalar, list: null, map: null }
}

interface ShapeOptions {
  readonly allowDuplicates: boolean
  /** Identifies list elements by index instead of by key. */
  readonly usesIndexPaths?: boolean
}

/** Type-checks a value. Source: structured-merge-diff, `validate.go`. */
export function validateShape(
  schema: MergeSchema | null,
  value: unknown,
  options: ShapeOptions,
  path = '',
  depth = 0,
): readonly ShapeError[] {
  if (schema === null) return [{ path, message: 'schema error: no type found matching: inlined type' }]
  if (depth > maxJsonDepth) return []
  const { map, scalar, list } = narrowSchema(schema, value)
  const context = { options, path, depth: depth + 1 }
  if (map !== null) return validateMap(map, value, context)
  if (scalar !== null) return validateScalar(scalar, value).map(message => ({ path, message }))
  return list === null ? [] : validateList(list, value, context)
}

interface ValidationContext {
  readonly options: ShapeOptions
  readonly path: string
  readonly depth: number
}

function validateMap(
  map: MapSchema,
  value: unknown,
  { options, path, depth }: ValidationContext,
): readonly ShapeError[] {
  if (value === null || value === undefined) return []
  if (!isMapping(value) || value instanceof NonJsonValue)
    return [{ path, message: `expected map, got &{${formatGoValue(value)}}` }]
  const errors: ShapeError[] = []
  for (const [name, fieldValue] of Object.entries(value)) {
    const getFieldSchema = map.field(name)?.shape ?? map.additional
    const childPath = `${path}.${name}`
    if (getFieldSchema === undefined) {
      errors.push({ path: childPath, message: 'field not declared in schema' })
      break
    }
    errors.push(...validateShape(getFieldSchema(), fieldValue, options, childPath, depth))
  }
  return errors
}

function validateList(
  list: ListSchema,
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
      if (!options.usesIndexPaths) childPath = key.text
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
