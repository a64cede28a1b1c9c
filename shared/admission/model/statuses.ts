import { forbidden as forbiddenStatus } from '#shared/apiserver/plugins/statuses.ts'
import type { TraceRequest, TraceStatus } from '#shared/apiserver/request/types.ts'
import { fieldsOf, type GroupVersionKind, type JsonObject, stringOf } from '#shared/kube/index.ts'

export const internalError = (message: string): TraceStatus => ({
  code: 500,
  reason: 'InternalError',
  message: `Internal error occurred: ${message}`,
  causes: [{ message }],
})

/** The API server panicked and closed the connection without a status. */
export const connectionDropped = (detail: string): TraceStatus => ({ code: 0, reason: '', message: detail })

export const badRequest = (message: string): TraceStatus => ({ code: 400, reason: 'BadRequest', message })

/** A 403 that uses the request's name, or no name if it is empty. */
export function forbiddenNamed({ resource, name }: TraceRequest, detail: string): TraceStatus {
  return forbiddenStatus(resource, name, detail)
}

/**
 * An admission plugin's 403. Falls back to the object's `name`, then its `generateName`. Source: apiserver,
 * pkg/admission/errors.go.
 */
export function forbidden(request: TraceRequest, object: JsonObject | null, detail: string): TraceStatus {
  if (request.name !== '') return forbiddenNamed(request, detail)
  const metadata = fieldsOf(fieldsOf(object).metadata)
  const name = stringOf(metadata.name) || stringOf(metadata.generateName) || 'Unknown'
  return forbiddenNamed({ ...request, name }, detail)
}

/** Joins errors in the API server's aggregate format, removing duplicates. */
export function joinErrors(messages: readonly string[]): string {
  const distinct = [...new Set(messages)]
  return distinct.length === 1 ? (distinct[0] ?? '') : `[${distinct.join(', ')}]`
}

/** Formats a kind as `apps/v1, Kind=Deployment`, or `/v1, Kind=Pod` for the core group. */
export const formatGvk = (kind: GroupVersionKind): string =>
  `${kind.group}/${kind.version}, Kind=${kind.kind}`

/** Serializes like a Go struct: fields keep their order and HTML characters are escaped. */
export function structJson(value: unknown): string {
  const escapeCharacter = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return (JSON.stringify(value) ?? 'null').replace(/[<>&\u2028\u2029]/g, escapeCharacter)
}
