import { createHash } from 'node:crypto'
import { valueAt } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { at, type FieldPath, type KubeObject } from '#shared/kube/index.ts'
import { parseRequestBody, parseRequestPath } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'
import type { PlannedRequest } from '../types.ts'

/** The inferred result of a write whose response was lost. */
export interface WriteOutcome {
  readonly state: 'applied' | 'notApplied' | 'unknown'
  /** A user-facing explanation. */
  readonly text: string
  /** The current object, if the write was applied. */
  readonly object?: KubeObject | null
}

const applied = (text: string): WriteOutcome => ({ state: 'applied', text })
const notApplied = (text: string): WriteOutcome => ({ state: 'notApplied', text })
const unknown = (text: string): WriteOutcome => ({ state: 'unknown', text })

/** A field that a write changes, with digests of its value before and after. */
export interface FieldDigest {
  readonly path: FieldPath
  readonly before: string
  readonly after: string
}

/**
 * Hashes the fields that the user changed (`mine`), to check later whether the write was applied.
 * managedFields is not enough: its timestamps have one-second precision, and removals leave no entry.
 */
export function getFieldDigests({ step, live, result }: PlannedStep): readonly FieldDigest[] {
  return step.changes
    .filter(({ cause }) => cause.by === 'mine')
    .map(({ path }) => ({ path, before: digestAt(live, path), after: digestAt(result, path) }))
}

export function digestAt(object: unknown, path: FieldPath): string {
  return createHash('sha256')
    .update(JSON.stringify([valueAt(object, path)]))
    .digest('base64')
}

/** Whether the write may have succeeded despite the error. */
export function isOutcomeUnknown(error: AppErrorBody): boolean {
  if (error.kind === 'unreachable') return !failedBeforeSending(error)
  if (error.kind === 'cancelled') return true
  // Admission runs before storage, so a failed webhook call means that nothing was stored.
  return error.kind === 'serverFault' && !/failed calling webhook/.test(error.message)
}

/** Whether the connection failed before the request could be sent. */
function failedBeforeSending({ reason = '' }: AppErrorBody): boolean {
  return /^(?:ENOTFOUND|EAI_|ECONNREFUSED|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT|CERT_|ERR_TLS|DEPTH_ZERO|SELF_SIGNED|UNABLE_TO)/.test(
    reason,
  )
}

/** Whether the outcome can be determined by reading the object. */
export function canVerifyOutcome(request: PlannedRequest): boolean {
  if (request.ref === null || request.method === 'GET') return false
  const subresource = parseRequestPath(request)?.subresource ?? ''
  return subresource !== 'token' && !subresource.startsWith('proxy')
}

/**
 * Infers a write's outcome from the object. Returns `unknown` if the evidence is inconclusive.
 * @param before the object just before sending
 * @param current the object now, or null if it does not exist
 */
export function inferOutcome(
  request: PlannedRequest,
  before: KubeObject | null,
  current: KubeObject | null,
  digests: readonly FieldDigest[],
): WriteOutcome {
  const subresource = parseRequestPath(request)?.subresource ?? ''
  if (request.method === 'DELETE' || subresource === 'eviction') return inferDeletion(before, current)
  if (current === null) return inferFromMissingObject(before)
  if (before !== null && before.metadata.uid !== current.metadata.uid)
    return unknown('The result is unknown because the object was recreated in the meantime.')
  if (before !== null && before.metadata.resourceVersion === current.metadata.resourceVersion)
    return notApplied('The change was not applied: the object is unchanged.')
  if (subresource === 'binding') return inferBinding(request, current)
  return inferFromFields(request, before, current, digests)
}

function inferDeletion(before: KubeObject | null, current: KubeObject | null): WriteOutcome {
  if (current === null) return applied('The object was deleted.')
  if (before !== null && before.metadata.uid !== current.metadata.uid)
    return applied('The object was deleted, and a new object with the same name exists.')
  if (current.metadata.deletionTimestamp === undefined)
    return notApplied('The object still exists and is not being deleted.')
  return before?.metadata.deletionTimestamp === undefined
    ? applied('The object is being deleted.')
    : unknown('The object was already being deleted before the request.')
}

function inferFromMissingObject(before: KubeObject | null): WriteOutcome {
  return before === null
    ? notApplied('The change was not applied: the object does not exist.')
    : unknown('The result is unknown because the object was deleted in the meantime.')
}

function inferBinding(request: PlannedRequest, current: KubeObject): WriteOutcome {
  const node = at(parseRequestBody(request), 'target', 'name')
  if (at(current, 'spec', 'nodeName') === node) return applied(`The Pod is bound to node ${String(node)}.`)
  return notApplied('The Pod is not bound to the requested node.')
}

function inferFromFields(
  request: PlannedRequest,
  before: KubeObject | null,
  current: KubeObject,
  digests: readonly FieldDigest[],
): WriteOutcome {
  const manager = String(request.query?.fieldManager ?? '')
  const matchesSide = (side: 'before' | 'after'): boolean =>
    digests.length > 0 && digests.every(digest => digestAt(current, digest.path) === digest[side])
  if (!matchesSide('before') && lastWriteTime(current, manager) > lastWriteTime(before, manager))
    return applied(`The change was applied: managedFields shows an update by ${manager}.`)
  if (before === null && manager !== '' && (current.metadata.managedFields ?? []).length > 0)
    return notApplied('The change was not applied: another client created an object with this name.')
  if (matchesSide('after')) return applied('The change was applied: the object has the requested values.')
  if (matchesSide('before'))
    return notApplied('The change was not applied: the fields still have their previous values.')
  return unknown('The result is unknown because another client changed the object in the meantime.')
}

/** Returns the manager's latest managedFields timestamp, or an empty string. */
function lastWriteTime(object: KubeObject | null, manager: string): string {
  const entries = (object?.metadata.managedFields ?? []).filter(entry => entry.manager === manager)
  const times = entries.map(({ time = '' }) => time)
  return times.sort().at(-1) ?? ''
}
