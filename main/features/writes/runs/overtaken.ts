import { isAppliedBy, managersOf } from '#shared/apiserver/apply/owners.ts'
import { changesOf, compare, withoutServerFields } from '#shared/diff/index.ts'
import { type FieldPath, formatPath, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { isWithin } from '../plan/changes.ts'
import { valueAt } from '../plan/fields.ts'
import { applyBody, applyType, bodyOf } from '../plan/place.ts'
import type { PlannedStep } from '../plan/step.ts'
import { changedSince } from '../plan/update.ts'

/**
 * Throws if a field that the plan sets now has neither its reviewed nor its desired value. A patch or forced
 * apply would silently overwrite it.
 * @param before the object just before sending
 * @throws AppError `conflict`
 */
export function refuseOvertaken(
  { step, request, live, result }: PlannedStep,
  before: KubeObject | null,
): void {
  if (request.method !== 'PATCH' && request.method !== 'PUT') return
  // Otherwise an apply would recreate the object with only the edited fields.
  if (live !== null && live.metadata.uid !== before?.metadata.uid) throw changedSince([])
  if (before === null || before.metadata.resourceVersion === live?.metadata.resourceVersion) return
  const applied = request.contentType === applyType ? bodyOf(request) : null
  const overtaken = [
    ...step.changes.filter(({ cause }) => cause.by === 'mine').map(({ path }) => path),
    ...(applied === null || live === null ? [] : changedOf(applied, request, live, before)),
  ].filter(path => {
    const now = valueAt(before, path)
    return !isSame(now, valueAt(live, path)) && !isSame(now, valueAt(result ?? applied, path))
  })
  if (overtaken.length > 0) throw changedSince(overtaken)
}

/**
 * An apply also sets fields that the review showed as unchanged, forces whole subtrees, and removes fields
 * that another user has since applied under the same manager.
 */
function changedOf(
  applied: unknown,
  { takes = [], query }: PlannedStep['request'],
  live: KubeObject,
  now: KubeObject,
): readonly FieldPath[] {
  const managedFields = (now.metadata.managedFields ?? []).filter(entry =>
    isAppliedBy(entry, String(query?.fieldManager)),
  )
  const appliersOf = managersOf({ ...now, metadata: { ...now.metadata, managedFields } })
  return changesOf(compare(withoutServerFields(live), withoutServerFields(now)))
    .map(({ path }) => path)
    .filter(
      path =>
        valueAt(applied, path) !== undefined ||
        appliersOf(path).length > 0 ||
        takes.some(field => isWithin(formatPath(path), field)),
    )
}

/**
 * Adds a precondition to an apply body, so that the checks made before sending still hold when the server
 * writes. Returns null if the body is not an object.
 */
export function boundTo(body: string, { metadata }: KubeObject, by: Binding): string | null {
  const applied = bodyOf({ body })
  if (!isMapping(applied?.metadata)) return null
  return applyBody({ ...applied, metadata: { [by]: metadata[by], ...applied.metadata } })
}

export type Binding = 'resourceVersion' | 'uid'

const isSame = (one: unknown, other: unknown): boolean => compare(one, other).type === 'same'
