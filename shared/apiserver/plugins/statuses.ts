import type { TraceRequest, TraceStatus } from '#shared/apiserver/request/types.ts'
import { formatGroupResource, type JsonObject, textAt } from '#shared/kube/index.ts'

/** Builds the API server's `<resource> "<name>" is forbidden: …` status. Omits an empty name. */
export function forbidden(
  resource: { readonly group: string; readonly resource: string },
  name: string,
  detail: string,
): TraceStatus {
  const quotedName = name === '' ? '' : ` ${JSON.stringify(name)}`
  return {
    code: 403,
    reason: 'Forbidden',
    message: `${formatGroupResource(resource)}${quotedName} is forbidden: ${detail}`,
  }
}

/**
 * Builds an admission plugin's 403. The name falls back to the object's metadata because a generated name is
 * not assigned yet. Source: apiserver, pkg/admission/errors.go.
 */
export function admissionForbidden(
  request: TraceRequest,
  object: JsonObject | null,
  detail: string,
): TraceStatus {
  const name =
    request.name || textAt(object, 'metadata', 'name') || textAt(object, 'metadata', 'generateName')
  return forbidden(request.resource, name || 'Unknown', detail)
}
