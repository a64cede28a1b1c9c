import type { Trace } from '#shared/apiserver/request/types.ts'
import { StatusError } from '../status.ts'

export interface WriteResponse {
  readonly code: number
  readonly body: object
  /** Whether `body` is an object of the resource, and so can be converted to other response formats. */
  readonly isResourceObject: boolean
  readonly warnings: readonly string[]
}

export const emptyTrace: Trace = {
  verdict: 'denied',
  status: null,
  steps: [],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  dependencies: [],
}

export function successResponse(trace: Trace, code: number, body: object): WriteResponse {
  return { code, body, isResourceObject: true, warnings: trace.warnings }
}

/** Conflicts are detected after mutation but before validation, so only these denials take precedence. */
export function isDeniedDuringMutation({ status, steps }: Trace): boolean {
  const phase = steps.find(step => step.outcome === 'denied' && step.isNotReached !== true)?.phase
  return status !== null && (phase === 'mutatingPolicy' || phase === 'mutatingWebhook')
}

/** Evictions and bindings are not stored, so the response is a success Status. */
export const createdStatus = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }

/** The real API server also returns 500, because the error comes from the storage layer. */
export const versionOnCreateError = (): StatusError =>
  new StatusError(500, '', 'resourceVersion should not be set on objects to be created')
