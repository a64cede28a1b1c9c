import { type ApiClient, resourcePath } from '#main/cluster/api/index.ts'
import { type ApiRequest, dryRunDeleteBody } from '#main/cluster/session/index.ts'
import { attributeDenial } from '#shared/admission/trace/attribution.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { DryRunCheckResult, TraceQuery } from '#shared/ipc/index.ts'
import { isJsonObject, isMapping, type JsonObject } from '#shared/kube/index.ts'
import { assertDryRunSupported, noDryRunError } from './dryRunSupport.ts'

/** The API server's response to a dry run. */
export interface DryRunResponse extends Omit<DryRunCheckResult, 'trace' | 'differences'> {
  /** The object as it would be stored. Null if the response has none. */
  readonly object: JsonObject | null
}

const fieldManager = 'gatehouse'

/**
 * Sends a server dry run, which goes through all of admission and stores nothing.
 * @param user the user to impersonate, or null
 * @throws AppError if the server is unreachable, impersonation is forbidden, or dry run is unsupported
 */
export async function dryRun(
  api: ApiClient,
  request: TraceRequest,
  user: TraceQuery['user'],
  signal: AbortSignal,
): Promise<DryRunResponse> {
  const apiRequest = toApiRequest(request, user, signal)
  const target = { ...request.resource, subresource: request.subresource }
  await assertDryRunSupported(api, apiRequest.method, target, signal)
  const start = performance.now()
  try {
    const response = await api.session.request(apiRequest)
    const body: unknown = await response.json()
    return {
      allowed: true,
      code: response.status,
      reason: '',
      message: '',
      warnings: response.warnings,
      object: isJsonObject(body) && !isStatus(body) ? body : null,
      durationMs: performance.now() - start,
    }
  } catch (error) {
    if (!isAppError(error)) throw error
    if (user !== null && isImpersonationForbidden(error.body))
      throw new AppError({
        ...error.body,
        message: `No permission to impersonate ${user.username}: ${error.body.message}`,
      })
    return toDenial(error, performance.now() - start)
  }
}

export const isTimeout = (message: string): boolean =>
  findDenials(message)[0]?.attribution.failure?.type === 'timeout'

/**
 * A 5xx error counts as a denial only if it is a timeout or names an admission step, such as a webhook.
 * @throws AppError for any other failure
 */
function toDenial(error: AppError, durationMs: number): DryRunResponse {
  const { status = 0, reason = '', message, warnings = [], kind } = error.body
  if (status < 400 || kind === 'loginNeeded' || kind === 'throttled') throw error
  if (status >= 500 && attributeDenial(message, status) === null && !isTimeout(message)) throw error
  return { allowed: false, code: status, reason, message, warnings, object: null, durationMs }
}

function toApiRequest(request: TraceRequest, user: TraceQuery['user'], signal: AbortSignal): ApiRequest {
  const { resource, subresource, namespace, name, operation, object } = request
  if (operation === 'CONNECT') throw noDryRunError('CONNECT requests do not support dry run.')
  if (request.verb === 'patch')
    throw noDryRunError(
      'Cannot dry-run a patch because the input is the patched object, not the patch itself. Use the update operation instead.',
    )
  if (!request.isObjectKnown) throw noDryRunError('A dry run needs an object, but only a kind is selected.')
  const isPost = request.verb === 'create'
  const isNamespace = resource.group === '' && resource.resource === 'namespaces'
  const pathParams = {
    ...(namespace === '' || isNamespace ? {} : { namespace }),
    ...(isPost && subresource === '' ? {} : { name }),
    ...(subresource === '' ? {} : { subresource }),
  }
  const body = operation === 'DELETE' ? dryRunDeleteBody : object === null ? null : JSON.stringify(object)
  return {
    method: operation === 'DELETE' ? 'DELETE' : isPost ? 'POST' : 'PUT',
    path: resourcePath(resource, pathParams),
    query: { dryRun: 'All', fieldManager: operation === 'DELETE' ? undefined : fieldManager },
    accept: 'application/json',
    ...(body === null ? {} : { contentType: 'application/json', body }),
    ...(user === null ? {} : { headers: impersonationHeaders(user) }),
    purpose: `dry-run ${request.verb} of ${resource.resource}${name === '' ? '' : ` ${name}`}`,
    signal,
  }
}

/** Headers are sent as bytes, and the API server decodes them as UTF-8. */
function impersonationHeaders({
  username,
  groups,
}: NonNullable<TraceQuery['user']>): NonNullable<ApiRequest['headers']> {
  const encode = (text: string): string => Buffer.from(text, 'utf8').toString('latin1')
  return {
    'impersonate-user': encode(username),
    ...(groups.length === 0 ? {} : { 'impersonate-group': groups.map(encode) }),
  }
}

export function isImpersonationForbidden({ status, message }: AppErrorBody): boolean {
  // With constrained impersonation, the verb is for example impersonate-on:serviceaccount:create.
  return status === 403 && /cannot impersonate\S* resource/.test(message)
}

function isStatus(body: unknown): boolean {
  return isMapping(body) && body.kind === 'Status' && body.apiVersion === 'v1'
}
