import { isMapping } from './access.ts'
export type Scalar = string | number | bigint | boolean | null

/** Identifies a list item by its key fields, ordered by field name. */
export interface KeyElement {
  readonly key: readonly (readonly [field: string, value: Scalar])[]
}

/** Identifies a set item by its value. */
export interface ValueElement {
  readonly value: Scalar
}

/**
 * A field name, list index, item key or item value. Unlike indices, keys and values survive insertions and
 * reordering.
 */
export type PathElement = string | number | KeyElement | ValueElement
export type FieldPath = readonly PathElement[]

/** Formats a path as `spec.containers[name=web].image` or `metadata.labels["a/b"]`. */
export function formatPath(path: FieldPath): string {
  let text = ''
  for (const element of path) {
    if (typeof element !== 'string') text += formatItem(element)
    else if (/^[A-Za-z_][\w-]*$/.test(element)) text += text === '' ? element : `.${element}`
    else text += `[${JSON.stringify(element)}]`
  }
  return text
}

function formatItem(element: number | KeyElement | ValueElement): string {
  if (typeof element === 'number') return `[${element}]`
  if ('value' in element) return `[=${JSON.stringify(element.value)}]`
  return `[${element.key.map(([field, value]) => `${field}=${formatScalar(value)}`).join(',')}]`
}

function formatScalar(value: Scalar): string {
  return typeof value === 'string' && /^[\w./:-]+$/.test(value) ? value : JSON.stringify(value)
}

/** Returns a string that uniquely identifies the element, for use as a map key. */
export function elementKey(element: PathElement): string {
  if (typeof element === 'string') return `f:${element}`
  if (typeof element === 'number') return `i:${element}`
  if ('value' in element) return `v:${JSON.stringify(element.value)}`
  return `k:${JSON.stringify(element.key)}`
}

export function isScalar(value: unknown): value is Scalar {
  return value === null || ['string', 'number', 'bigint', 'boolean'].includes(typeof value)
}

/**
 * Returns null if the item is not a map or a key field is not a scalar. `defaults` fills in omitted key
 * fields, such as `protocol: TCP`.
 */
export function getItemKey(
  item: unknown,
  fields: readonly string[],
  defaults?: ReadonlyMap<string, Scalar>,
): KeyElement | null {
  if (!isMapping(item)) return null
  const key: [string, Scalar][] = []
  for (const field of fields) {
    const value = Object.hasOwn(item, field) ? item[field] : (defaults?.get(field) ?? null)
    if (!isScalar(value)) return null
    key.push([field, value])
  }
  return { key }
}
