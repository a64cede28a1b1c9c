import { at, type Json, type JsonObject, listAt, listOf, objectOf } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'
import { toText } from '../tables/index.ts'

/**
 * The result of a delete. The object is either removed, or keeps a deletionTimestamp until its finalizers
 * are cleared and its grace period ends.
 */
export interface DeletionResult {
  readonly object: JsonObject
  readonly isRemoved: boolean
}

export const orphanFinalizer = 'orphan'
export const foregroundFinalizer = 'foregroundDeletion'
export const crdFinalizer = 'customresourcecleanup.apiextensions.k8s.io'

const isResource = (resource: StoredResource, group: string, plural: string): boolean =>
  resource.group === group && resource.resource === plural

/**
 * Source: apiserver, pkg/registry/rest/delete.go and pkg/registry/generic/registry/store.go.
 * @param now milliseconds since the epoch
 */
export function applyDeletion(
  object: JsonObject,
  resource: StoredResource,
  options: JsonObject,
  now: number,
): DeletionResult {
  if (isResource(resource, '', 'namespaces')) return deleteNamespace(object, now)
  const metadata = objectOf(object.metadata)
  const isCrd = isResource(resource, 'apiextensions.k8s.io', 'customresourcedefinitions')
  const finalizers = [
    ...new Set([...computeFinalizers(metadata, resource, options), ...(isCrd ? [crdFinalizer] : [])]),
  ]
  const graceSeconds = isResource(resource, '', 'pods') ? getGraceSeconds(object, options) : 0
  // A CRD gets only a deletionTimestamp.
  const marked = isCrd
    ? { ...metadata, deletionTimestamp: metadata.deletionTimestamp ?? formatTimestamp(now) }
    : markDeleted(metadata, graceSeconds, now)
  const { finalizers: _finalizers, ...rest } = marked
  const deleted = {
    ...object,
    metadata: { ...rest, ...(finalizers.length === 0 ? {} : { finalizers }) },
  }
  return {
    object: isCrd ? withTerminatingCondition(deleted, now) : deleted,
    isRemoved:
      finalizers.length === 0 && Number((marked as JsonObject).deletionGracePeriodSeconds ?? 0) === 0,
  }
}

/** The end of the year 9999, the latest time that RFC 3339 can represent. */
const maxTimestampMs = 253_402_300_799_000

export const formatTimestamp = (epochMs: number): string =>
  new Date(Math.min(epochMs, maxTimestampMs)).toISOString().replace(/\.\d+Z$/, 'Z')

/** A repeated delete can only shorten the grace period. */
function markDeleted(metadata: JsonObject, graceSeconds: number, now: number): JsonObject {
  const deletedAt = toText(metadata.deletionTimestamp)
  if (deletedAt !== '') {
    const previousSeconds = Number(metadata.deletionGracePeriodSeconds ?? 0)
    if (graceSeconds >= previousSeconds) return metadata
    const deletionTimestamp = formatTimestamp(Date.parse(deletedAt) - (previousSeconds - graceSeconds) * 1000)
    return { ...metadata, deletionTimestamp, deletionGracePeriodSeconds: graceSeconds }
  }
  const { generation } = metadata
  return {
    ...metadata,
    ...(typeof generation === 'number' && generation > 0 ? { generation: generation + 1 } : {}),
    deletionTimestamp: formatTimestamp(now + graceSeconds * 1000),
    deletionGracePeriodSeconds: graceSeconds,
  }
}

/** Returns 0 for unscheduled or finished Pods. Source: kubernetes/pkg/registry/core/pod/strategy.go. */
function getGraceSeconds(pod: JsonObject, { gracePeriodSeconds }: JsonObject): number {
  const isScheduled = (at(pod, 'spec', 'nodeName') ?? '') !== ''
  const hasEnded = ['Failed', 'Succeeded'].includes(String(at(pod, 'status', 'phase')))
  if (!isScheduled || hasEnded) return 0
  const defaultSeconds = Number(at(pod, 'spec', 'terminationGracePeriodSeconds') ?? 30)
  const seconds = typeof gracePeriodSeconds === 'number' ? gracePeriodSeconds : defaultSeconds
  // Negative values are treated as one second.
  return seconds < 0 ? 1 : seconds
}

/** For backward compatibility, Jobs and ReplicationControllers orphan their Pods by default. */
const orphanByDefault = new Set(['batch/jobs', '/replicationcontrollers'])

function computeFinalizers(
  metadata: JsonObject,
  { group, resource }: StoredResource,
  options: JsonObject,
): string[] {
  const existing = listOf(metadata.finalizers).map(item => toText(item))
  const policy = toText(options.propagationPolicy)
  const orphan = options.orphanDependents
  const isExplicit = policy !== '' || typeof orphan === 'boolean'
  const isOrphaning = isExplicit
    ? policy === 'Orphan' || orphan === true
    : existing.includes(orphanFinalizer) ||
      (!existing.includes(foregroundFinalizer) && orphanByDefault.has(`${group}/${resource}`))
  const isForeground = isExplicit ? policy === 'Foreground' : existing.includes(foregroundFinalizer)
  return [
    ...existing.filter(item => item !== orphanFinalizer && item !== foregroundFinalizer),
    ...(isOrphaning ? [orphanFinalizer] : []),
    ...(isForeground ? [foregroundFinalizer] : []),
  ]
}

/** A namespace enters the Terminating phase and is removed only after its finalizers are cleared. */
function deleteNamespace(object: JsonObject, now: number): DeletionResult {
  const metadata = objectOf(object.metadata)
  const hasFinalizers = [object.metadata, object.spec].some(part => listAt(part, 'finalizers').length > 0)
  if (toText(metadata.deletionTimestamp) !== '') return { object, isRemoved: !hasFinalizers }
  const deleted: JsonObject = {
    ...object,
    metadata: { ...metadata, deletionTimestamp: formatTimestamp(now) },
    status: { ...objectOf(object.status), phase: 'Terminating' },
  }
  return { object: deleted, isRemoved: false }
}

function withTerminatingCondition(object: JsonObject, now: number): JsonObject {
  const status = objectOf(object.status)
  const condition = {
    type: 'Terminating',
    status: 'True',
    lastTransitionTime: formatTimestamp(now),
    reason: 'InstanceDeletionPending',
    message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  }
  const others = listOf(status.conditions).filter(item => at(item, 'type') !== 'Terminating') as Json[]
  return { ...object, status: { ...status, conditions: [...others, condition] } }
}

/** Whether a terminating object has no finalizers or grace period left. */
export function isDeletionComplete(object: JsonObject, resource: StoredResource): boolean {
  const { metadata, spec } = object
  if (toText(at(metadata, 'deletionTimestamp')) === '' || listAt(metadata, 'finalizers').length > 0)
    return false
  if (isResource(resource, '', 'namespaces')) return listAt(spec, 'finalizers').length === 0
  return Number(at(metadata, 'deletionGracePeriodSeconds') ?? 0) === 0
}

/** Resources whose DELETE returns the object (`ReturnDeletedObject` in kubernetes/pkg/registry). */
const resourcesReturningObject = new Set([
  ...['pods', 'services', 'persistentvolumeclaims', 'persistentvolumes', 'resourcequotas', 'serviceaccounts'],
  ...['podtemplates', 'replicationcontrollers'],
])

/** Returns the object if it still exists or its kind returns deleted objects, and a Status otherwise. */
export function buildDeleteResponse(
  original: JsonObject,
  { object, isRemoved }: DeletionResult,
  { group, resource }: StoredResource,
): object {
  if (!isRemoved || (group === '' && resource === 'pods')) return object
  if (group === '' && resourcesReturningObject.has(resource)) return original
  const metadata = objectOf(object.metadata)
  const details = {
    name: metadata.name,
    ...(group === '' ? {} : { group }),
    kind: resource,
    ...(metadata.uid === undefined ? {} : { uid: metadata.uid }),
  }
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details }
}
