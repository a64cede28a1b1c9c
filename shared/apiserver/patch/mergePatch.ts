import { isMapping, type Json, type JsonObject, objectOf } from '#shared/kube/index.ts'

/** Applies a JSON merge patch (RFC 7386). */
export function applyMergePatch(object: JsonObject, patch: JsonObject): JsonObject {
  const result: Record<string, Json> = Object.assign(Object.create(null), object)
  for (const [name, value] of Object.entries(patch)) {
    if (value === null) delete result[name]
    else if (isMapping(value)) result[name] = applyMergePatch(objectOf(result[name]), objectOf(value))
    else result[name] = value
  }
  return result
}
