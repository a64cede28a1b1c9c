import { isDeepStrictEqual } from 'node:util'
import {
  isAppliedByKubectl,
  kubectlManager,
  lastAppliedPath,
  migrateToServerSide,
  parseLastApplied,
} from '#shared/apiserver/apply/kubectl.ts'
import { findRetainedFields, getAppliedFields, releaseFields } from '#shared/apiserver/apply/owners.ts'
import { type ApplyConflict, predictApply } from '#shared/apiserver/apply/predict.ts'
import { toYamlSafeJson, valueAt, withoutServerFields, withoutValue } from '#shared/diff/index.ts'
import type { WriteMethod } from '#shared/ipc/index.ts'
import {
  type FieldPath,
  formatPath,
  formatPointer,
  type KubeObject,
  withoutManagedFields,
} from '#shared/kube/index.ts'
import { isOwnConflict } from '../plan/conflicts.ts'
import { buildOwnershipPatch } from '../plan/ownership.ts'
import { appFieldManager, applyPatchType, jsonPatchType } from '../plan/request.ts'
import { buildUpdate } from '../plan/update.ts'
import type { PlannedRequest } from '../types.ts'
import type { WriteTarget } from './types.ts'

type ApplyMethod = Extract<WriteMethod, { type: 'apply' }>

/** Builds the server-side apply request for an object, preceded by an ownership patch if needed. */
export function buildApplyRequests(
  target: WriteTarget,
  method: ApplyMethod,
  base: PlannedRequest,
  name: string,
): readonly PlannedRequest[] {
  const { live, edit, schema, releasedPaths } = target
  const { force } = method
  const manager = chooseFieldManager(target, method)
  const baseRequest = { ...base, query: { ...base.query, fieldManager: manager } }
  const applied = edit?.applied ?? buildManifest(target, manager)
  const applyRequest = {
    ...baseRequest,
    method: 'PATCH',
    contentType: applyPatchType,
    body: toYamlSafeJson(applied),
  } as const
  if (live === null) return [{ ...applyRequest, force }]

  const transferOwnership = (current: KubeObject): KubeObject =>
    releaseFields(
      edit === null
        ? migrateToServerSide(current, { manager, ownManager: appFieldManager, schema })
        : current,
      manager,
      releasedPaths,
    )
  const liveAfterTransfer = transferOwnership(live)
  const title =
    releasedPaths.length > 0 ? `stop managing fields of ${name}` : `migrate field ownership of ${name}`
  const ownershipSteps =
    liveAfterTransfer === live
      ? []
      : [buildOwnershipPatch({ ...baseRequest, title }, live, transferOwnership)]
  const dependsOn = [...ownershipSteps.keys()]
  if (edit?.applied === null) {
    const updateRequest = {
      ...baseRequest,
      ...buildUpdate(edit.desired, live, schema),
      title: `update ${name}`,
      dependsOn,
      isAlwaysSent: ownershipSteps.length > 0,
      ...toConflictResult(edit.conflicts, force),
    }
    return [...ownershipSteps, updateRequest]
  }
  const warnings = edit === null ? getRetainedFieldWarnings(target, liveAfterTransfer, manager) : []
  if (ownershipSteps.length === 0) return [{ ...applyRequest, force, warnings }]

  const predictionInput = { applied, manager, schema, now: '' }
  const { conflicts } = predictApply({ ...predictionInput, live: liveAfterTransfer, force: false })
  const forcedFields = conflicts.map(({ path }) => formatPath(path))
  const otherConflicts = conflicts.filter(conflict => !isOwnConflict(applyRequest, conflict))
  const applyStep: PlannedRequest = {
    ...applyRequest,
    ...toConflictResult(otherConflicts, force),
    ...(forcedFields.length === 0 ? {} : { forcedFields, query: { ...applyRequest.query, force: true } }),
    dependsOn,
    warnings,
    // Send even if no values change, to update field ownership and the last-applied annotation.
    isAlwaysSent:
      releasedPaths.length > 0 || manager !== kubectlManager || !matchesLastApplied(applied, live),
    // A dry run would not reflect the ownership patch, so preview the predicted result instead.
    buildDryRun: current => ({
      ...applyRequest,
      contentType: jsonPatchType,
      body: buildReplacePatch(
        current,
        predictApply({ ...predictionInput, live: transferOwnership(current), force: true }).object,
      ),
    }),
  }
  return applyStep.knownError === undefined
    ? [...ownershipSteps, applyStep]
    : [{ ...applyStep, dependsOn: [] }]
}

/**
 * Builds the apply body. Omits the fields that keep their live values, and metadata that was copied from
 * `kubectl get -o yaml`.
 */
function buildManifest({ object, live, preservedPaths }: WriteTarget, manager: string): KubeObject {
  const omitted = [...preservedPaths, ...(manager === kubectlManager ? [lastAppliedPath] : [])]
  // Drop an up-to-date resourceVersion: the ownership patch would invalidate it, and it must not end up in
  // the last-applied annotation. Keep a stale one, so that the server rejects the apply.
  if (
    live !== null &&
    isAppliedByKubectl(live) &&
    object.metadata.resourceVersion === live.metadata.resourceVersion
  )
    omitted.push(['metadata', 'resourceVersion'])
  return omitted.reduce<unknown>(withoutValue, object) as KubeObject
}

/** Warns about fields that were dropped from the manifest but that the apply will not remove. */
function getRetainedFieldWarnings(
  { object, schema }: WriteTarget,
  live: KubeObject,
  manager: string,
): readonly string[] {
  const sharedWarnings = findRetainedFields(live, object, manager, schema).map(
    ({ path, managers }) =>
      `${formatPath(path)} is not in the manifest, but will not be removed because it is also managed by ${managers.join(', ')}.`,
  )
  if (object.kind !== 'Secret') return sharedWarnings
  const hasKey = (secret: KubeObject, key: FieldPath): boolean =>
    ['data', 'stringData'].some(field => valueAt(secret, [field, ...key]) !== undefined)
  const keyWarnings = getAppliedFields(live, manager)
    .filter(([field, ...key]) => field === 'stringData' && hasKey(live, key) && !hasKey(object, key))
    .map(
      path =>
        `${formatPath(path)} is not in the manifest, but will stay in the Secret. Server-side apply cannot remove keys that were set with stringData. Edit the Secret to remove the key.`,
    )
  return [...sharedWarnings, ...keyWarnings]
}

function matchesLastApplied(manifest: KubeObject, live: KubeObject): boolean {
  const lastApplied = parseLastApplied(live)
  if (lastApplied === null) return false
  return isDeepStrictEqual(withoutServerFields(lastApplied as KubeObject), withoutServerFields(manifest))
}

/** Uses kubectl's field manager for objects that kubectl applied, so that both tools can be used. */
function chooseFieldManager(
  { live, edit }: WriteTarget,
  { manager, isManagerExplicit }: ApplyMethod,
): string {
  const isDefault = manager === appFieldManager && isManagerExplicit !== true
  return isDefault && edit === null && live !== null && isAppliedByKubectl(live) ? kubectlManager : manager
}

/** A JSON patch that replaces the whole object. Unlike a PUT, it needs no more permissions than the apply. */
function buildReplacePatch(current: KubeObject, next: KubeObject): string {
  const removed = Object.keys(current).filter(key => !Object.hasOwn(next, key))
  return JSON.stringify([
    ...removed.map(key => ({ op: 'remove', path: formatPointer([key]) })),
    ...Object.entries(withoutManagedFields(next)).map(([key, value]) => ({
      op: 'add',
      path: formatPointer([key]),
      value,
    })),
  ])
}

function toConflictResult(
  conflicts: readonly ApplyConflict[],
  force: boolean,
): Pick<PlannedRequest, 'conflicts' | 'knownError'> {
  if (force || conflicts.length === 0) return { conflicts }
  const message = 'Some fields belong to other field managers.'
  return { conflicts, knownError: { kind: 'conflict', status: 409, reason: 'Conflict', message } }
}
