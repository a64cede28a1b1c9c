import { type FieldPath, formatPath, type PathElement } from '#shared/kube/index.ts'

/**
 * Formats a path as in apply conflicts: `.spec.ports[port=80,protocol="TCP"].name`. Source:
 * fieldpath/path.go.
 */
export function formatServerPath(path: FieldPath): string {
  return path.map(formatElement).join('')
}

function formatElement(element: PathElement): string {
  if (typeof element === 'string') return `.${element}`
  if (typeof element === 'number' || 'value' in element) return formatPath([element])
  return `[${element.key.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`
}
