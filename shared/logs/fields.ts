import { isMapping } from '#shared/kube/index.ts'

export interface FieldLimits {
  /** Maximum number of fields after flattening. */
  readonly maxFields: number
  /** Maximum length of one value. */
  readonly maxLength: number
  /** Maximum combined length of all values. */
  readonly maxTotal: number
}

const defaultLimits: FieldLimits = { maxFields: 100, maxLength: 2000, maxTotal: 8000 }
/** Objects nested deeper than this are shown as JSON instead of flattened. */
const maxDepth = 5

/**
 * Flattens a JSON log line into dotted keys (`request.path`) and string values. Arrays stay as JSON. Extra
 * fields are dropped and long values truncated. Returns null if the line is not a JSON object.
 */
export function parseJsonFields(
  text: string,
  limits: FieldLimits = defaultLimits,
): Readonly<Record<string, string>> | null {
  const object = parseObject(text)
  if (object === null) return null
  const fields = new Map<string, string>()
  let totalLength = 0
  const addField = (key: string, value: unknown): boolean => {
    if (fields.size >= limits.maxFields || totalLength >= limits.maxTotal) return false
    const fullText = stringify(value)
    const maxLength = Math.min(limits.maxLength, limits.maxTotal - totalLength)
    const truncated = fullText.length > maxLength ? `${fullText.slice(0, maxLength)}…` : fullText
    totalLength += truncated.length
    fields.set(key, truncated)
    return true
  }
  flatten(object, '', 1, addField)
  return Object.fromEntries(fields)
}

/** Returns the value at a dotted key, or undefined. */
export function getJsonField(text: string, key: string): string | undefined {
  const object = parseObject(text)
  return object === null ? undefined : lookup(object, key, 1)
}

function lookup(object: Readonly<Record<string, unknown>>, key: string, depth: number): string | undefined {
  if (Object.hasOwn(object, key)) {
    const value = object[key]
    return isMapping(value) && Object.keys(value).length > 0 && depth < maxDepth
      ? undefined
      : stringify(value)
  }
  if (depth >= maxDepth) return undefined
  for (let dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
    const head = key.slice(0, dot)
    const child = Object.hasOwn(object, head) ? object[head] : undefined
    const value = isMapping(child) ? lookup(child, key.slice(dot + 1), depth + 1) : undefined
    if (value !== undefined) return value
  }
  return undefined
}

/** Returns false once `addField` reaches a limit. */
function flatten(
  object: Readonly<Record<string, unknown>>,
  prefix: string,
  depth: number,
  addField: (key: string, value: unknown) => boolean,
): boolean {
  for (const [name, value] of Object.entries(object)) {
    const key = `${prefix}${name}`
    const shouldContinue =
      isMapping(value) && depth < maxDepth && Object.keys(value).length > 0
        ? flatten(value, `${key}.`, depth + 1, addField)
        : addField(key, value)
    if (!shouldContinue) return false
  }
  return true
}

/** Detects numbers, such as IDs, that would lose digits as doubles. */
const longNumberPattern = /\d{16}/

function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  const line = text.trim()
  if (!line.startsWith('{') || !line.endsWith('}')) return null
  try {
    const value: unknown = longNumberPattern.test(line) ? JSON.parse(line, preserveDigits) : JSON.parse(line)
    return isMapping(value) ? value : null
  } catch {
    return null
  }
}

function preserveDigits(
  this: unknown,
  _key: string,
  value: unknown,
  context?: { readonly source?: string },
): unknown {
  const isInexact = typeof value === 'number' && !Number.isSafeInteger(value)
  return isInexact && context?.source !== undefined ? context.source : value
}

function stringify(value: unknown): string {
  if (typeof value === 'string') return value
  try {
    return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value)
  } catch {
    // Too deeply nested to serialize.
    return '…'
  }
}
