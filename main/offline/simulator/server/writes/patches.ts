import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { applyMergePatch } from '#shared/apiserver/patch/mergePatch.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { isMapping, type JsonObject } from '#shared/kube/index.ts'
import { readValues } from '#shared/manifest/objects.ts'
import { parseJson, unsupportedMediaType } from '../body.ts'
import { badRequest, StatusError } from '../status.ts'
import { strategicMerge } from './strategicMerge.ts'

const jsonPatchType = 'application/json-patch+json'
const mergePatchType = 'application/merge-patch+json'
const strategicType = 'application/strategic-merge-patch+json'
const applyPatchType = 'application/apply-patch+yaml'

export const isApply = (mediaType: string): boolean => mediaType === applyPatchType

/** The API server's limit on operations in a JSON patch. */
const maxOperations = 10_000

/**
 * @param schema the object's schema, or null if its kind does not support strategic merge patches
 * @throws StatusError 415 for an unsupported patch type
 */
export function checkPatchType(mediaType: string, schema: SchemaSet | null): void {
  const strategicTypes = schema === null ? [] : [strategicType]
  const supported = [jsonPatchType, mergePatchType, ...strategicTypes, applyPatchType]
  if (!supported.includes(mediaType)) throw unsupportedMediaType(supported)
}

/**
 * Parses a YAML or JSON body.
 * @throws StatusError 400
 */
export function parseApplyBody(body: string): unknown {
  const parsed = readValues(body)
  if (!parsed.ok) throw badRequest(`error decoding YAML: ${parsed.message}`)
  return parseJson(JSON.stringify(parsed.values[0] ?? null), 'error decoding YAML')
}

/**
 * Applies a patch whose type has passed `checkPatchType`.
 * @throws StatusError 400, 413, 422
 */
export function patchObject(
  object: JsonObject,
  body: string,
  mediaType: string,
  schema: SchemaSet | null,
): JsonObject {
  const patch = parseJson(body, 'error decoding patch')
  if (mediaType === jsonPatchType) return applyOperations(object, patch)
  if (!isMapping(patch)) throw badRequest('error decoding patch: the patch must be an object')
  if (mediaType === strategicType && schema !== null)
    return strategicMerge(object, patch as JsonObject, schema)
  return applyMergePatch(object, patch as JsonObject)
}

function applyOperations(object: JsonObject, patch: unknown): JsonObject {
  if (!Array.isArray(patch)) throw badRequest('error decoding patch: a JSON patch must be an array')
  if (patch.length > maxOperations)
    throw new StatusError(
      413,
      'RequestEntityTooLarge',
      `The allowed maximum operations in a JSON patch is ${maxOperations}, got ${patch.length}`,
    )
  const result = applyJsonPatch(object, patch)
  if (result.type === 'undecodable') throw badRequest(`error decoding patch: ${result.message}`)
  if (result.type === 'failed' || !isMapping(result.document)) throw patchFailedError()
  return result.document as JsonObject
}

/** The real API server gives no further detail either. */
const patchFailedError = (): StatusError =>
  new StatusError(422, 'Invalid', 'the server rejected our request due to an error in our request', {
    details: {},
  })
