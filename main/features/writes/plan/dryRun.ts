import { type ApiClient, getJson } from '#main/cluster/api/index.ts'
import { buildDryRunDeleteBody } from '#main/cluster/session/index.ts'
import { appError, ignoreErrors } from '#shared/errors/index.ts'
import { isMapping, type KubeObject, parseJsonExact } from '#shared/kube/index.ts'
import type { PlannedRequest, WritesDependencies } from '../types.ts'
import { parseRequestPath } from './request.ts'

export interface DryRunResult {
  /** Null for a deletion, or if the response is not a Kubernetes object. */
  readonly result: KubeObject | null
  readonly warnings: readonly string[]
}

/** @throws AppError if the server rejects the request */
export async function sendDryRun(
  api: ApiClient,
  request: PlannedRequest,
  { assertDryRunSupported }: Pick<WritesDependencies, 'assertDryRunSupported'>,
  signal: AbortSignal,
): Promise<DryRunResult> {
  const { method, path, query, contentType, body } = request
  const target = parseRequestPath({ path })
  if (target === null)
    throw appError('invalid', 'Dry run is unavailable because the path is not an API resource.', 'NoDryRun')
  await assertDryRunSupported(api, method, target, signal)
  const isDeletion = method === 'DELETE'
  const response = await api.session.request({
    method,
    path,
    query: { ...query, dryRun: 'All' },
    accept: 'application/json',
    ...(isDeletion
      ? { body: buildDryRunDeleteBody(parseDeleteOptions(body)) }
      : { ...(body === undefined ? {} : { body }), ...(contentType === undefined ? {} : { contentType }) }),
    purpose: `${request.title} (dry run)`,
    signal,
  })
  const value = await response.json(parseJsonExact)
  return { result: isDeletion || !isKubeObject(value) ? null : value, warnings: response.warnings }
}

function parseDeleteOptions(body: string | Uint8Array | undefined): Readonly<Record<string, unknown>> {
  if (typeof body !== 'string') return {}
  const value: unknown = JSON.parse(body)
  return isMapping(value) ? value : {}
}

export function isKubeObject(value: unknown): value is KubeObject {
  return isMapping(value) && value.kind !== 'Status' && isMapping(value.metadata)
}

/** `path` is needed to detect a subresource. */
type ReadTarget = Pick<PlannedRequest, 'ref'> & { readonly path?: string }

/** Like `readLive`, but also returns null if reading is forbidden, since writing may still be allowed. */
export function readIfAllowed(
  api: ApiClient,
  target: ReadTarget,
  signal: AbortSignal,
): Promise<KubeObject | null> {
  return readLive(api, target, signal).catch(ignoreErrors('denied'))
}

/**
 * Returns null if the object does not exist.
 * @throws AppError if it cannot be read
 */
export async function readLive(
  api: ApiClient,
  { ref, path = '/' }: ReadTarget,
  signal?: AbortSignal,
): Promise<KubeObject | null> {
  if (ref === null) return null
  if (parseRequestPath({ path })?.subresource !== 'scale')
    return api.get(ref, signal).catch(ignoreErrors('gone'))
  // A Scale is a separate kind, so read it from the subresource.
  const scale = await getJson(api, path, 'get the scale subresource', signal).catch(ignoreErrors('gone'))
  return isKubeObject(scale) ? scale : null
}
