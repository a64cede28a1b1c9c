import { createManagerLookup, isAppliedBy } from '#shared/apiserver/apply/owners.ts'
import { compare, listChanges, toYamlSafeJson, valueAt, withoutServerFields } from '#shared/diff/index.ts'
import { type FieldPath, formatPath, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { isWithin } from '../plan/changes.ts'
import { applyPatchType, parseRequestBody } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
import { concurrentChangeError } from '../plan/update.ts'

/**
 * Throws if another client has changed a field since the review, unless it now has the desired value. A patch
 * or forced apply would silently overwrite that change.
 * @param current the object as read just before sending
 * @throws AppError `conflict`
 */
export function assertNoConcurrentChanges(
  { step, request, live: reviewed, result }: PlannedStep,
  current: KubeObject | null,
): void {
  if (request.method !== 'PATCH' && request.method !== 'PUT') return
  // Fail if the object was deleted or replaced: an apply would recreate it with only the edited fields.
  if (reviewed !== null && reviewed.metadata.uid !== current?.metadata.uid) throw concurrentChangeError([])
  if (current === null || current.metadata.resourceVersion === reviewed?.metadata.resourceVersion) return
  const applyBody = request.contentType === applyPatchType ? parseRequestBody(request) : null
  const changedPaths = [
    ...step.changes.filter(({ cause }) => cause.by === 'mine').map(({ path }) => path),
    ...(applyBody === null || reviewed === null
      ? []
      : findAffectedPaths(applyBody, request, reviewed, current)),
  ].filter(path => {
    const value = valueAt(current, path)
    return !isSame(value, valueAt(reviewed, path)) && !isSame(value, valueAt(result ?? applyBody, path))
  })
  if (changedPaths.length > 0) throw concurrentChangeError(changedPaths)
}

/**
 * Returns the concurrently changed fields that a server-side apply would overwrite: fields in the request
 * body, fields under a forced path, and fields since applied under the same field manager.
 */
function findAffectedPaths(
  applyBody: unknown,
  { forcedFields = [], query }: PlannedStep['request'],
  reviewed: KubeObject,
  current: KubeObject,
): readonly FieldPath[] {
  const managedFields = (current.metadata.managedFields ?? []).filter(entry =>
    isAppliedBy(entry, String(query?.fieldManager)),
  )
  const getManagers = createManagerLookup({ ...current, metadata: { ...current.metadata, managedFields } })
  return listChanges(compare(withoutServerFields(reviewed), withoutServerFields(current)))
    .map(({ path }) => path)
    .filter(
      path =>
        valueAt(applyBody, path) !== undefined ||
        getManagers(path).length > 0 ||
        forcedFields.some(field => isWithin(formatPath(path), field)),
    )
}

/**
 * Adds a precondition to an apply body, so that the checks made before sending still hold when the server
 * writes. Returns null if the body is not an object.
 */
export function withPrecondition(
  body: string,
  { metadata }: KubeObject,
  field: PreconditionField,
): string | null {
  const applyBody = parseRequestBody({ body })
  if (!isMapping(applyBody?.metadata)) return null
  return toYamlSafeJson({ ...applyBody, metadata: { [field]: metadata[field], ...applyBody.metadata } })
}

export type PreconditionField = 'resourceVersion' | 'uid'

const isSame = (a: unknown, b: unknown): boolean => compare(a, b).type === 'same'
