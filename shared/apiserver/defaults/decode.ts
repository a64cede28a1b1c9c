import { apiVersionOf, type GroupVersionKind, type JsonObject } from '#shared/kube/index.ts'
import { DecodeError, readStruct } from './read.ts'
import { findStructName, getStruct } from './table.ts'
import { writeStruct } from './write.ts'

/** An object as admission sees it. */
export interface DefaultingResult {
  readonly object: JsonObject
  /** Notes on defaults that depend on the clock or on feature gates. */
  readonly assumptions: readonly string[]
  /** The decoding error. If set, `object` is the unchanged input. */
  readonly problem?: string
}

/** Whether the API server decodes objects of the kind into a Go type, with defaults. */
export const isBuiltIn = (kind: GroupVersionKind): boolean =>
  findStructName(apiVersionOf(kind), kind.kind) !== undefined

/** Returns the API server's message for a decoding error, or undefined for any other error. */
function toDecodeMessage(error: unknown): string | undefined {
  if (error instanceof DecodeError) return error.message
  // A stack overflow approximates the API server's limit of 10,000 nesting levels.
  return error instanceof RangeError ? 'json: exceeded max depth' : undefined
}

/**
 * Decodes an object like the API server: applies defaults, drops unknown fields, and canonicalizes quantities
 * and times. Custom resources are returned unchanged. Invalid input does not throw.
 */
export function withDefaults(kind: GroupVersionKind, object: JsonObject): DefaultingResult {
  const name = findStructName(apiVersionOf(kind), kind.kind)
  if (name === undefined) return { object, assumptions: [] }
  const assumptions = new Set<string>()
  try {
    const struct = getStruct(name)
    const fields = readStruct(object, struct)
    fields.apiVersion = apiVersionOf(kind)
    fields.kind = kind.kind
    return {
      object: writeStruct(fields, struct, { withDefaults: true, assumptions }),
      assumptions: [...assumptions],
    }
  } catch (error) {
    const problem = toDecodeMessage(error)
    if (problem === undefined) throw error
    return { object, assumptions: [], problem }
  }
}
