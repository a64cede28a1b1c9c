import { forbidden } from '#shared/apiserver/plugins/statuses.ts'
import type { TraceRequest, TraceStatus } from '#shared/apiserver/request/types.ts'
import type { GroupVersionKind } from '#shared/kube/index.ts'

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
export function forbiddenWithName({ resource, name }: TraceRequest, detail: string): TraceStatus {
  return forbidden(resource, name, detail)
}

/** Formats a kind as `apps/v1, Kind=Deployment`, or `/v1, Kind=Pod` for the core group. */
export const formatGvk = (kind: GroupVersionKind): string =>
  `${kind.group}/${kind.version}, Kind=${kind.kind}`
