import type { ApiClient } from '#main/cluster/api/index.ts'
import { dryRunDeletion } from '#main/cluster/session/index.ts'
import { AppError, type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { isMapping, type KubeObject, parseExact } from '#shared/kube/index.ts'
import type { PlannedRequest, WritesSources } from '../types.ts'
import { placeOfRequest } from './place.ts'

export interface Asked {
  /** The object as it would be; null where the answer is none. */
  readonly result: KubeObject | null
  readonly warnings: readonly string[]
}

/** Asks the server about a request by its dry run. @throws AppError what the server says against it */
export async function askDryRun(
  api: ApiClient,
  request: PlannedRequest,
  { assertDryRunSupported }: Pick<WritesSources, 'assertDryRunSupported'>,
  signal: AbortSignal,
): Promise<Asked> {
  const { method, path, query, contentType, body } = request
  const place = placeOfRequest({ path })
  if (place === null) throw notAsked('Dry run is unavailable because the path is not an API resource.')
  await assertDryRunSupported(api, method, place, signal)
  const isDeletion = method === 'DELETE'
  const answer = await api.session.request({
    method,
    path,
    query: { ...query, dryRun: 'All' },
    accept: 'application/json',
    ...(isDeletion
      ? { body: dryRunDeletion(optionsOf(body)) }
      : { ...(body === undefined ? {} : { body }), ...(contentType === undefined ? {} : { contentType }) }),
    purpose: `${request.title} (dry run)`,
    signal,
  })
  const value = await answer.json(parseExact)
  return { result: isDeletion || !isObject(value) ? null : value, warnings: answer.warnings }
}

/** Whether a webhook rejected a request for being a dry run. The API server reports this only in the message. */
export function isDryRunRejection({ message }: AppErrorBody): boolean {
  const reason = /admission webhook "[^"]*" (.*)/s.exec(message)?.[1] ?? ''
  return /(?<![\w"'/.-])dry[ -]?runs?(?![\w"'/-])/i.test(reason)
}

function optionsOf(body: string | Uint8Array | undefined): Readonly<Record<string, unknown>> {
  if (typeof body !== 'string') return {}
  const value: unknown = JSON.parse(body)
  return isMapping(value) ? value : {}
}

export function isObject(value: unknown): value is KubeObject {
  return isMapping(value) && value.kind !== 'Status' && isMapping(value.metadata)
}

function notAsked(message: string): AppError {
  return new AppError({ kind: 'invalid', reason: 'NoDryRun', message })
}

/** An object, and the path of a request where that may lead to a subresource of it. */
type Place = Pick<PlannedRequest, 'ref'> & { readonly path?: string }

/** As `readLive`, and null too where it may not be read: what may be written need not be readable. */
export function readIfAllowed(api: ApiClient, place: Place, signal: AbortSignal): Promise<KubeObject | null> {
  return readLive(api, place, signal).catch((error: unknown) => {
    if (isAppError(error) && error.body.kind === 'denied') return null
    throw error
  })
}

/** What is live of the object of a request; null where there is none. @throws AppError where it cannot be read */
export async function readLive(
  api: ApiClient,
  { ref, path = '/' }: Place,
  signal?: AbortSignal,
): Promise<KubeObject | null> {
  if (ref === null) return null
  try {
    // A Scale is an object of its own kind, and lies where it is written.
    if (placeOfRequest({ path })?.subresource === 'scale') return await readScale(api, path, signal)
    return await api.get(ref, signal)
  } catch (error) {
    if (isAppError(error) && error.body.kind === 'gone') return null
    throw error
  }
}

async function readScale(api: ApiClient, path: string, signal?: AbortSignal): Promise<KubeObject | null> {
  const answer = await api.session.request({
    ...{ method: 'GET', path, accept: 'application/json', purpose: 'get the scale subresource' },
    ...(signal === undefined ? {} : { signal }),
  })
  const value = await answer.json()
  return isObject(value) ? value : null
}
