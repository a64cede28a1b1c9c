import { compareUtf8, formatGoNumber, toGoJson } from '#shared/apiserver/go/index.ts'
import { NonJsonValue } from '#shared/cel/kubernetes/index.ts'
import { isMapping, maxJsonDepth, ownValue } from '#shared/kube/index.ts'
import { quoteGo } from '#shared/text/index.ts'
import type { ListSchema } from './shapeResolver.ts'

/** Identifies an element of an associative list. */
export interface ElementKey {
  /** Canonical form, used for equality checks. */
  readonly identity: string
  /** The path segment in API server messages, such as `[name="a"]`. */
  readonly text: string
}

/** Returns the element's key, or the API server's error message if it has none. */
export function getElementKey(listSchema: ListSchema, element: unknown): ElementKey | string {
  return listSchema.keys.length > 0 ? getMapListKey(listSchema, element) : getSetKey(element)
}

function getMapListKey(listSchema: ListSchema, element: unknown): ElementKey | string {
  if (element === null || element === undefined)
    return 'associative list with keys may not have a null element'
  if (!isMapping(element) || element instanceof NonJsonValue)
    return 'associative list with keys may not have non-map elements'
  const values: [name: string, value: unknown][] = []
  for (const key of listSchema.keys) {
    const elementSchema = listSchema.element()
    if (Object.hasOwn(element, key)) values.push([key, ownValue(element, key)])
    else if (elementSchema === null)
      return `couldn't find default value for ${key}: invalid elementType for list`
    else if (elementSchema.map === null)
      return `couldn't find default value for ${key}: associative list may not have non-map types`
    else {
      const defaultValue = elementSchema.map.field(key)?.default
      if (defaultValue !== undefined && defaultValue !== null) values.push([key, defaultValue])
    }
  }
  if (values.length === 0)
    return `associative list with keys has an element that omits all key fields [${listSchema.keys.map(quoteGo).join(' ')}] (and doesn't have default values for any key fields)`
  values.sort(([a], [b]) => compareUtf8(a, b))
  return {
    identity: JSON.stringify(values.map(([name, value]) => [name, toGoJson(value)])),
    text: `[${values.map(([name, value]) => `${name}=${formatValue(value)}`).join(',')}]`,
  }
}

/** All non-JSON values share this key. */
const undefinedText = '{{undefined}}'

function getSetKey(element: unknown): ElementKey | string {
  if (element === null || element === undefined)
    return "associative list without keys has an element that's an explicit null"
  if (element instanceof NonJsonValue) return { identity: undefinedText, text: `[=${undefinedText}]` }
  if (Array.isArray(element)) return 'not supported: associative list with lists as elements'
  if (isMapping(element)) return "associative list without keys has an element that's a map type"
  return { identity: toGoJson(element), text: `[=${formatValue(element)}]` }
}

function formatValue(value: unknown, depth = 0): string {
  if (depth > maxJsonDepth) return '…'
  if (value === null || value === undefined) return 'null'
  if (typeof value === 'string') return quoteGo(value)
  if (typeof value === 'number' || typeof value === 'bigint') return formatGoNumber(value)
  if (Array.isArray(value)) return `[${value.map(item => formatValue(item, depth + 1)).join(',')}]`
  if (!isMapping(value)) return String(value)
  return Object.keys(value)
    .sort(compareUtf8)
    .map(name => `${name}=${formatValue(ownValue(value, name), depth + 1)}`)
    .join('')
}
