import { formatGroupResource, type KubeObject } from '#shared/kube/index.ts'
import type { ServedResource } from '../../catalog/served.ts'
import type { StoredResource } from '../../store/index.ts'
import { toText } from '../../tables/index.ts'
import { objectDetails, StatusError } from '../status.ts'

export function alreadyExists(
  resource: ServedResource,
  name: string,
  warnings: readonly string[],
): StatusError {
  const message = `${formatGroupResource(resource)} "${name}" already exists`
  return new StatusError(409, 'AlreadyExists', message, { details: objectDetails(resource, name), warnings })
}

/** Returns a Conflict error if the UID or resource version differs from the stored object's. */
export function findUpdateConflict(
  resource: ServedResource,
  { metadata }: KubeObject,
  preconditions: Readonly<Record<string, unknown>>,
): StatusError | null {
  const uid = toText(preconditions.uid)
  const version = toText(preconditions.resourceVersion)
  if (uid !== '' && uid !== metadata.uid) {
    const { uid: actual = '' } = metadata
    const reason = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${actual}`
    return conflictError(resource, metadata.name, reason)
  }
  if (version === '' || version === metadata.resourceVersion) return null
  const reason = 'the object has been modified; please apply your changes to the latest version and try again'
  return conflictError(resource, metadata.name, reason)
}

export function conflictError(resource: StoredResource, name: string, reason: string): StatusError {
  const message = `Operation cannot be fulfilled on ${formatGroupResource(resource)} "${name}": ${reason}`
  return new StatusError(409, 'Conflict', message, { details: objectDetails(resource, name) })
}

/**
 * Returns a Conflict error if a delete precondition fails. Unlike other errors, it names the kind rather than
 * the resource. Source: apiserver/pkg/registry/rest/delete.go.
 */
export function findDeleteConflict(
  { group, kind }: Pick<ServedResource, 'group' | 'kind'>,
  { metadata }: KubeObject,
  preconditions: Readonly<Record<string, unknown>>,
): StatusError | null {
  const { name, uid = '', resourceVersion = '' } = metadata
  const mismatchError = (field: string, expected: string, actual: string, reason: string): StatusError =>
    conflictError(
      { group, resource: kind },
      name,
      `the ${field} in the precondition (${expected}) does not match the ${field} in record (${actual}). ${reason}`,
    )
  const [expectedUid, expectedVersion] = [toText(preconditions.uid), toText(preconditions.resourceVersion)]
  if (expectedUid !== '' && expectedUid !== uid)
    return mismatchError('UID', expectedUid, uid, 'The object might have been deleted and then recreated')
  if (expectedVersion === '' || expectedVersion === resourceVersion) return null
  const reason = 'The object might have been modified'
  return mismatchError('ResourceVersion', expectedVersion, resourceVersion, reason)
}

/**
 * Custom resources do not allow unconditional updates.
 * @throws StatusError 422
 */
export function requireResourceVersion(
  { group, resource }: ServedResource,
  name: string,
  metadata: Readonly<Record<string, unknown>>,
): void {
  if (toText(metadata.resourceVersion) !== '') return
  const field = 'metadata.resourceVersion'
  const message = 'Invalid value: 0: must be specified for an update'
  throw new StatusError(422, 'Invalid', `${resource}.${group} "${name}" is invalid: ${field}: ${message}`, {
    details: { name, group, kind: resource, causes: [{ reason: 'FieldValueInvalid', message, field }] },
  })
}

export const timeoutError = (): StatusError =>
  new StatusError(504, 'Timeout', 'Timeout: request did not complete within the allotted timeout', {
    details: {},
  })
