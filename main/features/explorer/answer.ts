import { type ApiResponse, type ClusterSession, dryRunDeletion } from '#main/cluster/session/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ApiAnswer } from '#shared/ipc/index.ts'
import { fieldsOf, tryParseExact } from '#shared/kube/index.ts'
import { hexDump } from '#shared/text/index.ts'
import { answersSecrets, type Mask, maskedValue } from './masking.ts'
import { isBinaryForm } from './operations.ts'
import { type BuiltRequest, queryText } from './request.ts'

/** Larger responses are truncated, since the UI could not display them. */
const mostBytes = 8_000_000
const mostDumped = 4096

/**
 * Sends a request that makes no changes, and reads the response up to the size limit.
 * @throws AppError if there is no response, or the session's guard rejects the request
 */
export async function callOf(
  session: ClusterSession,
  request: BuiltRequest,
  options: { readonly reveal: boolean; readonly mask: Mask; readonly signal: AbortSignal },
): Promise<ApiAnswer> {
  const began = performance.now()
  try {
    const response = await session.request(sentOf(request, options.signal))
    const headMillis = performance.now() - began
    const { bytes, isCut } = await bodyOf(response)
    return {
      ...headOf(response),
      headMillis,
      millis: performance.now() - began,
      bytes: bytes.byteLength,
      isCut,
      ...shownOf(request, response.headers['content-type'] ?? '', bytes, isCut, options),
    }
  } catch (error) {
    // HTTP errors are displayed like any other response.
    if (!isAppError(error) || error.body.status === undefined) throw error
    const millis = performance.now() - began
    const { status, warnings = [], auditId = '' } = error.body
    return {
      ...{ status, warnings, auditId, headMillis: millis, millis, bytes: 0, isCut: false, isMasked: false },
      ...{ headers: [], contentType: '', body: '', form: 'text', error: error.body },
    }
  }
}

export function sentOf(request: BuiltRequest, signal: AbortSignal) {
  const { operation, path, query, accept, body, contentType } = request
  const isDryDelete = operation.method === 'DELETE'
  return {
    method: operation.method,
    path,
    query: Object.fromEntries(query),
    accept,
    ...(body === null ? {} : { body, contentType }),
    // The session recognizes a dry-run DELETE only by this exact body format.
    ...(isDryDelete
      ? { body: dryRunDeletion(fieldsOf(tryParseExact(String(body)))), contentType: 'application/json' }
      : {}),
    whenThrottled: 'fail',
    purpose: `${operation.method} ${path}${queryText(query)}`.slice(0, 300),
    signal,
  } as const
}

export function headOf(
  response: ApiResponse,
): Pick<ApiAnswer, 'status' | 'headers' | 'warnings' | 'auditId'> {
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

async function bodyOf(response: ApiResponse): Promise<{ readonly bytes: Buffer; readonly isCut: boolean }> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of response.body) {
    chunks.push(chunk)
    size += chunk.byteLength
    if (size <= mostBytes) continue
    response.dispose()
    return { bytes: Buffer.concat(chunks).subarray(0, mostBytes), isCut: true }
  }
  return { bytes: Buffer.concat(chunks), isCut: false }
}

type Shown = Pick<ApiAnswer, 'contentType' | 'body' | 'form' | 'isMasked'>

function shownOf(
  request: BuiltRequest,
  contentType: string,
  bytes: Buffer,
  isCut: boolean,
  { reveal, mask }: { readonly reveal: boolean; readonly mask: Mask },
): Shown {
  const isSecret = answersSecrets(request) && !reveal
  const isBinary = isBinaryForm(contentType) || (bytes.byteLength > 0 && looksBinary(bytes))
  if (!isBinary && /json/.test(contentType) && !isCut) {
    const text = bytes.toString('utf8')
    const value = tryParseExact(text)
    if (value !== undefined) {
      if (reveal) return { contentType, body: text, form: 'json', isMasked: false }
      const masked = JSON.stringify(maskedValue(value, mask, isSecret))
      const isMasked = masked !== JSON.stringify(value)
      return { contentType, body: isMasked ? masked : text, form: 'json', isMasked }
    }
  }
  if (isSecret) return { contentType, body: '', form: 'text', isMasked: true }
  return isBinary
    ? { contentType, body: hexDump(bytes.subarray(0, mostDumped)), form: 'binary', isMasked: false }
    : { contentType, body: bytes.toString('utf8'), form: 'text', isMasked: false }
}

function looksBinary(bytes: Buffer): boolean {
  return bytes.subarray(0, 1000).includes(0)
}
