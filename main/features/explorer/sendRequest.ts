import { readUpTo } from '#main/cluster/api/index.ts'
import { type ApiResponse, buildDryRunDeleteBody, type ClusterSession } from '#main/cluster/session/index.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ApiCallResponse } from '#shared/ipc/index.ts'
import { fieldsOf, tryParseJsonExact } from '#shared/kube/index.ts'
import { readValues } from '#shared/manifest/objects.ts'
import { isSecretResource } from '#shared/secrets/index.ts'
import { formatHex } from '#shared/text/index.ts'
import { isBinaryMediaType } from './operations.ts'
import { type BuiltRequest, formatQuery } from './request.ts'

/** Larger responses are truncated, since the UI could not display them. */
const maxResponseBytes = 8_000_000
const maxHexBytes = 4096

/**
 * Sends a request that makes no changes, and reads the response up to the size limit.
 * @throws AppError if there is no response, or the session's guard rejects the request
 */
export async function sendRequest(
  session: ClusterSession,
  request: BuiltRequest,
  options: { readonly reveal: boolean; readonly signal: AbortSignal },
): Promise<ApiCallResponse> {
  const start = performance.now()
  try {
    const response = await session.request(toApiRequest(request, options.signal))
    const headersMs = performance.now() - start
    const body = await readUpTo(response.body, maxResponseBytes)
    const bytes = body.subarray(0, maxResponseBytes)
    const isTruncated = body.length > maxResponseBytes
    if (isTruncated) response.dispose()
    return {
      ...getResponseHead(response),
      headersMs,
      totalMs: performance.now() - start,
      bytes: bytes.byteLength,
      isTruncated,
      ...formatBody(request, response.headers['content-type'] ?? '', bytes, isTruncated, options),
    }
  } catch (error) {
    // HTTP errors are displayed like any other response.
    if (!isAppError(error) || error.body.status === undefined) throw error
    const durationMs = performance.now() - start
    const { status, warnings = [], auditId = '' } = error.body
    return {
      status,
      warnings,
      auditId,
      headersMs: durationMs,
      totalMs: durationMs,
      bytes: 0,
      isTruncated: false,
      isMasked: false,
      ...{ headers: [], contentType: '', body: '', format: 'text', error: error.body },
    }
  }
}

export function toApiRequest(request: BuiltRequest, signal: AbortSignal) {
  const { operation, path, query, accept, body, contentType } = request
  const isDryRunDelete = operation.method === 'DELETE'
  return {
    method: operation.method,
    path,
    query: Object.fromEntries(query),
    accept,
    ...(body === null ? {} : { body, contentType }),
    // The session recognizes a dry-run DELETE only by this exact body format.
    ...(isDryRunDelete && {
      body: buildDryRunDeleteBody(fieldsOf(tryParseJsonExact(String(body)))),
      contentType: 'application/json',
    }),
    whenThrottled: 'fail',
    purpose: `${operation.method} ${path}${formatQuery(query)}`.slice(0, 300),
    signal,
  } as const
}

export type ResponseHead = Pick<ApiCallResponse, 'status' | 'headers' | 'warnings' | 'auditId'>

export function getResponseHead(response: ApiResponse): ResponseHead {
  return {
    status: response.status,
    headers: Object.entries(response.headers).map(([name, value]) => [
      name,
      name === 'set-cookie' ? '(hidden)' : value,
    ]),
    warnings: response.warnings,
    auditId: response.headers['audit-id'] ?? '',
  }
}

type DisplayBody = Pick<ApiCallResponse, 'contentType' | 'body' | 'format' | 'isMasked'>

function formatBody(
  request: BuiltRequest,
  contentType: string,
  bytes: Buffer,
  isTruncated: boolean,
  { reveal }: { readonly reveal: boolean },
): DisplayBody {
  const hideSecrets = isSecretResource(request.operation) && !reveal
  const isBinary = isBinaryMediaType(contentType) || bytes.subarray(0, 1000).includes(0)
  if (!isBinary && /json/.test(contentType) && !isTruncated) {
    const text = bytes.toString('utf8')
    const value = tryParseJsonExact(text)
    if (value !== undefined) {
      if (reveal) return { contentType, body: text, format: 'json', isMasked: false }
      const masked = JSON.stringify(maskSecrets(value, hideSecrets))
      const isMasked = masked !== JSON.stringify(value)
      return { contentType, body: isMasked ? masked : text, format: 'json', isMasked }
    }
  }
  if (hideSecrets) return { contentType, body: '', format: 'text', isMasked: true }
  if (!reveal && /yaml/.test(contentType))
    return { contentType, format: 'text', ...maskYaml(bytes.toString('utf8')) }
  return isBinary
    ? { contentType, body: formatHex(bytes.subarray(0, maxHexBytes)), format: 'binary', isMasked: false }
    : { contentType, body: bytes.toString('utf8'), format: 'text', isMasked: false }
}

/** Parsing YAML is slow, so only text that mentions both a Secret and data is parsed. */
function maskYaml(text: string): Pick<DisplayBody, 'body' | 'isMasked'> {
  if (!/\bSecret\b/.test(text) || !/\b(stringData|data)\b/.test(text)) return { body: text, isMasked: false }
  const parsed = readValues(text)
  if (!parsed.ok) return { body: '', isMasked: true }
  const [value] = parsed.values
  const masked = maskSecrets(value)
  const isMasked = JSON.stringify(masked) !== JSON.stringify(value)
  return { body: isMasked ? printYaml(masked) : text, isMasked }
}
