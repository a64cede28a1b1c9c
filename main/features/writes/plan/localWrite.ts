/** Computes the object that a request submits to admission, without the API server. */
import { parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { predictApply } from '#shared/apiserver/apply/predict.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { applyMergePatch } from '#shared/apiserver/patch/mergePatch.ts'
import type { MergeSchema } from '#shared/diff/index.ts'
import {
  formatPath,
  isEqual,
  isMapping,
  type JsonObject,
  type KubeObject,
  parseApiVersion,
  tryParseJsonExact,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { Caveat, PlannedRequest, WritePrediction } from '../types.ts'
import { getMergeSchema } from '../work/jobs.ts'
import { isOwnConflict } from './conflicts.ts'
import { prepareForRecreate } from './prepareForRecreate.ts'
import { applyPatchType, isManifest, parseManifestBody, patchContentTypes } from './request.ts'
import type { SchemaLookup } from './schemas.ts'
import { toPreviewRequest } from './step.ts'

/** Returns null if only the API server can compute the result, as for a strategic merge patch. */
export async function writeLocally(
  original: PlannedRequest,
  live: KubeObject | null,
  getSchema: SchemaLookup,
): Promise<WritePrediction | null> {
  if (original.method === 'DELETE') return live && accept(live, null)
  const isOwnershipKnown = (live?.metadata.managedFields ?? []).length > 0
  const request = isOwnershipKnown ? toPreviewRequest(original, live) : original
  if (request.method === 'PATCH' && request.contentType !== applyPatchType) {
    const patched = live && patchLocally(request, live as unknown as JsonObject)
    return isManifest(patched) ? accept(live, patched) : null
  }
  const manifest = parseManifestBody(request)
  if (manifest === null) return null
  if (request.method === 'POST' && live !== null)
    return { type: 'rejected', message: 'The object already exists.' }
  if (request.method !== 'PATCH' || live === null) return accept(live, manifest)
  return applyLocally(request, live, manifest, getMergeSchema(await getSchema(manifest)))
}

/** A handwritten snapshot lacks the defaults, which would look like changes. */
function accept(
  live: KubeObject | null,
  after: KubeObject | null,
  caveats: readonly Caveat[] = [],
): WritePrediction {
  return { type: 'accepted', change: { before: live && addDefaults(live), after }, caveats }
}

function patchLocally({ body, contentType }: PlannedRequest, live: JsonObject): unknown {
  const patch = typeof body === 'string' ? tryParseJsonExact(body) : null
  if (contentType === patchContentTypes.merge && isMapping(patch))
    return applyMergePatch(live, patch as JsonObject)
  const result =
    contentType === patchContentTypes.json && Array.isArray(patch) ? applyJsonPatch(live, patch) : null
  return result?.type === 'patched' ? result.document : null
}

function applyLocally(
  request: PlannedRequest,
  live: KubeObject,
  applied: KubeObject,
  schema: MergeSchema,
): WritePrediction {
  const options = { applied, schema, manager: String(request.query?.fieldManager), now: '', force: true }
  const lastApplied = live.metadata.managedFields?.length ? null : parseLastApplied(live)
  // `kubectl get` omits managedFields, but the annotation still shows which fields were applied.
  const { managedFields = [] } = isManifest(lastApplied)
    ? predictApply({ ...options, live: null, applied: lastApplied }).object.metadata
    : live.metadata
  const input = { ...options, live: { ...live, metadata: { ...live.metadata, managedFields } } }
  const { conflicts } = predictApply({ ...input, force: request.force === true })
  const conflict = conflicts.find(item => !isOwnConflict(request, item))
  if (conflict !== undefined) {
    const field = formatPath(conflict.path)
    return {
      type: 'rejected',
      reason: 'Conflict',
      field,
      message: `${field} is managed by ${conflict.managers.join(', ')}.`,
    }
  }
  const { object } = predictApply(input)
  if (managedFields.length > 0 || isEqual(getSettings(object), getSettings(applied)))
    return accept(live, object)
  const text = `${request.objectLabel ?? request.kind} has no managedFields, so the fields that the manifest omits may or may not be removed. Create snapshots with --show-managed-fields.`
  return accept(live, object, [{ type: 'gaps', text }])
}

/** The fields that a manifest decides, without those that the cluster assigns. */
function getSettings(object: KubeObject): object {
  const { metadata: _metadata, status: _status, ...settings } = prepareForRecreate(addDefaults(object))
  return settings
}

export function addDefaults(object: KubeObject): KubeObject {
  const kind = { ...parseApiVersion(object.apiVersion), kind: object.kind }
  return withDefaults(kind, object as unknown as JsonObject).object as unknown as KubeObject
}

export function isSameContent({ before, after }: ObjectChange): boolean {
  return (
    before !== null && after !== null && isEqual(withoutManagedFields(before), withoutManagedFields(after))
  )
}
