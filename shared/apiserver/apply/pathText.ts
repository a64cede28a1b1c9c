import { assertNever } from '#shared/errors/index.ts'
import type { FieldPath, PathElement, Scalar } from '#shared/kube/index.ts'

/**
 * Formats a path as in apply conflicts: `.spec.ports[port=80,protocol="TCP"].name`. Source:
 * fieldpath/path.go.
 */
export function formatServerPath(path: FieldPath): string {
  return path.map(formatElement).join('')
}

function formatElement(element: PathElement): string {
  switch (typeof element) {
    case 'string':
      return `.${element}`
    case 'number':
      return `[${element}]`
    case 'object':
      if ('value' in element) return `[=${formatValue(element.value)}]`
      return `[${element.key.map(([name, value]) => `${name}=${formatValue(value)}`).join(',')}]`
    default:
      return assertNever(element)
  }
}

const formatValue = (value: Scalar): string => JSON.stringify(value)
