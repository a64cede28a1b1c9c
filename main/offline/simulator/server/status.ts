import { notInSnapshotReason } from '#shared/errors/index.ts'
import { formatGroupResource } from '#shared/kube/index.ts'
import type { StoredResource } from '../store/index.ts'

/** A non-2xx response. Handlers throw it, and the server sends it as a `Status` object. */
export class StatusError extends Error {
  readonly status: StatusBody
  /** Warnings collected before the error occurred. */
  readonly warnings: readonly string[]

  constructor(code: number, reason: string, message: string, extra: StatusExtra = {}) {
    super(message)
    this.warnings = extra.warnings ?? []
    this.status = {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: extra.metadata ?? {},
      status: 'Failure',
      message,
      ...(reason === '' ? {} : { reason }),
      ...(extra.details === undefined ? {} : { details: extra.details }),
      code,
    }
  }
}

interface StatusExtra {
  readonly metadata?: object
  readonly details?: object
  readonly warnings?: readonly string[]
}

interface StatusBody {
  readonly metadata: object
  readonly kind: 'Status'
  readonly apiVersion: 'v1'
  readonly status: 'Failure'
  readonly message: string
  readonly reason?: string
  readonly details?: object
  readonly code: number
}

export const badRequest = (message: string): StatusError => new StatusError(400, 'BadRequest', message)

/** The group-version is served, but has no such resource. */
export const unknownResource = (): StatusError =>
  new StatusError(404, 'NotFound', 'the server could not find the requested resource', { details: {} })

/** Used instead of an empty list, which would imply that the cluster has no objects of this kind. */
export const kindNotInSnapshot = (kind: string): StatusError =>
  new StatusError(
    404,
    notInSnapshotReason,
    `The snapshot contains no ${kind} objects. Some may exist in the cluster.`,
  )

/** Rejects connections to a Pod, since no real containers are running. */
export const cannotConnectToPod = (isSnapshot: boolean): StatusError =>
  new StatusError(
    400,
    'NothingRuns',
    isSnapshot
      ? 'Cannot connect to a Pod in an offline snapshot.'
      : 'Cannot connect to a Pod in the sample cluster, because its Pods are simulated.',
  )

/** The `details` of a Status about one object. */
export function objectDetails({ group, resource }: StoredResource, name: string): object {
  return { name, ...(group === '' ? {} : { group }), kind: resource }
}

export function objectNotFound(resource: StoredResource, name: string): StatusError {
  const details = objectDetails(resource, name)
  return new StatusError(404, 'NotFound', `${formatGroupResource(resource)} "${name}" not found`, { details })
}

export const methodNotAllowed = (message: string): StatusError =>
  new StatusError(405, 'MethodNotAllowed', message, { details: {} })

export function invalidOptions(kind: string, reason: string, field: string, message: string): StatusError {
  return new StatusError(422, 'Invalid', `${kind}.meta.k8s.io "" is invalid: ${field}: ${message}`, {
    details: { group: 'meta.k8s.io', kind, causes: [{ reason, message, field }] },
  })
}

export const forbiddenOption = (kind: string, field: string, detail: string): StatusError =>
  invalidOptions(kind, 'FieldValueForbidden', field, `Forbidden: ${detail}`)

export const forbiddenVersionMatch = (detail: string): StatusError =>
  forbiddenOption('ListOptions', 'resourceVersionMatch', detail)

export function unsupportedOption(
  kind: string,
  field: string,
  value: unknown,
  supported: string[],
): StatusError {
  const message = `Unsupported value: ${JSON.stringify(value)}: supported values: ${supported.map(option => `"${option}"`).join(', ')}`
  return invalidOptions(kind, 'FieldValueNotSupported', field, message)
}

export function versionTooLarge(requested: number, current: number): StatusError {
  const message = `Timeout: Too large resource version: ${requested}, current: ${current}`
  return new StatusError(504, 'Timeout', message, {
    details: {
      causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
      retryAfterSeconds: 1,
    },
  })
}

export const versionTooOld = (requested: number, oldest: number): StatusError =>
  new StatusError(410, 'Expired', `too old resource version: ${requested} (${oldest})`)

/** @param restartToken continue token for the remaining items at the current resource version */
export function continueExpired(restartToken: string): StatusError {
  const message =
    'The provided continue parameter is too old to display a consistent list result. You can start a new ' +
    'list without the continue parameter, or use the continue token in this response to retrieve the ' +
    'remainder of the results. Continuing with the provided token results in an inconsistent list - ' +
    'objects that were created, modified, or deleted between the time the first chunk was returned and now ' +
    'may show up in the list.'
  return new StatusError(410, 'Expired', message, { metadata: { continue: restartToken } })
}
