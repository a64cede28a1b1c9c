import { formatGoType, formatGoValue, isInt64 } from '#shared/apiserver/go/index.ts'
import { isMapping, ownValue, stringOf } from '#shared/kube/index.ts'
import { type FieldProblem, invalid } from './problem.ts'

/** Validates the fields that a CRD's scale subresource maps to. Source: `customresource/validator.go`. */
export function validateScalePaths(scale: unknown, object: unknown, includeSpec: boolean): FieldProblem[] {
  if (!isMapping(scale)) return []
  const selectorPath = stringOf(scale.labelSelectorPath)
  return [
    ...(includeSpec ? validateReplicas(stringOf(scale.specReplicasPath), object) : []),
    ...validateReplicas(stringOf(scale.statusReplicasPath), object),
    ...(selectorPath === '' ? [] : validateSelector(selectorPath, object)),
  ]
}

function validateReplicas(path: string, object: unknown): readonly FieldProblem[] {
  const value = getNestedField(path, object)
  if (value instanceof AccessorError) return [invalid(path, 0, value.message)]
  if (value === undefined) return []
  if (typeof value !== 'number' || !isInt64(value))
    return [invalid(path, 0, formatTypeError(path, value, 'int64'))]
  if (value < 0) return [invalid(path, value, 'should be a non-negative integer')]
  return value > 2 ** 31 - 1 ? [invalid(path, value, 'should be less than or equal to 2147483647')] : []
}

function validateSelector(path: string, object: unknown): readonly FieldProblem[] {
  const value = getNestedField(path, object)
  if (value instanceof AccessorError) return [invalid(path, '', value.message)]
  return value === undefined || typeof value === 'string'
    ? []
    : [invalid(path, '', formatTypeError(path, value, 'string'))]
}

const formatTypeError = (path: string, value: unknown, expected: string): string =>
  `${path} accessor error: ${formatGoValue(value)} is of the type ${formatGoType(value)}, expected ${expected}`

class AccessorError extends Error {}

function getNestedField(path: string, object: unknown): unknown {
  let current = object
  const names = path.replace(/^\./, '').split('.')
  for (const [index, name] of names.entries()) {
    if (current === null) return undefined
    if (!isMapping(current))
      return new AccessorError(
        formatTypeError(`.${names.slice(0, index).join('.')}`, current, 'map[string]interface{}'),
      )
    if (!Object.hasOwn(current, name)) return undefined
    current = ownValue(current, name)
  }
  return current
}
