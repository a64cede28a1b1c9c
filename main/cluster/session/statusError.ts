import { AppError, type AppErrorKind } from '#shared/errors/index.ts'
import { at, textAt, tryParseJson } from '#shared/kube/index.ts'
import { maskQuotedSecrets } from '#shared/secrets/index.ts'
import { parseWarnings } from './warnings.ts'

export interface ErrorResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string | undefined>>
  readonly text: string
}

/**
 * Converts a non-2xx response to an AppError, using its Status object if it has one.
 * @param purpose the operation, e.g. `list pods in namespace shop`; reported in the error's `resource` field
 */
export function statusError(response: ErrorResponse, context: string, purpose: string): AppError {
  const status = parseStatus(response.text)
  const reason = textAt(status, 'reason')
  const details = at(status, 'details')
  const causes = status === null ? parseFailedChecks(response.text) : formatCauses(details)
  const warnings = parseWarnings([response.headers.warning ?? ''])
  const retryAfterSeconds = parseRetryAfter(response.headers, at(details, 'retryAfterSeconds'))
  const flowSchemaUid =
    response.status === 429 ? response.headers['x-kubernetes-pf-flowschema-uid'] : undefined
  return new AppError({
    kind: toErrorKind(response.status),
    context,
    resource: purpose,
    status: response.status,
    message: maskQuotedSecrets(textAt(status, 'message')) || getFallbackMessage(response),
    ...(reason === '' ? {} : { reason }),
    ...(warnings.length === 0 ? {} : { warnings }),
    ...(response.headers['audit-id'] ? { auditId: response.headers['audit-id'] } : {}),
    ...(flowSchemaUid ? { flowSchema: flowSchemaUid.slice(0, 64) } : {}),
    ...(causes.length === 0 ? {} : { causes }),
    ...(retryAfterSeconds === null ? {} : { retryAfterSeconds }),
  })
}

function toErrorKind(status: number): AppErrorKind {
  if (status === 401) return 'loginNeeded'
  if (status === 403) return 'denied'
  if (status === 404 || status === 410) return 'gone'
  if (status === 409) return 'conflict'
  if (status === 429) return 'throttled'
  return status >= 400 && status < 500 ? 'invalid' : 'serverFault'
}

/** Ignores HTML error pages from proxies. */
function getFallbackMessage({ status, text: body, headers }: ErrorResponse): string {
  const isShortPlainText = body.trim() !== '' && !/^\s*</.test(body) && body.length < 500
  if (status >= 300 && status < 400 && headers.location) {
    // The query of a login redirect can hold session state.
    const [target] = headers.location.split(/[?#]/)
    return `The API server redirected the request to ${target} (status ${status}). Gatehouse does not follow redirects that loop, go to another host, or would alter a write request. Check the server URL in the kubeconfig.`
  }
  if (isShortPlainText) return body.trim()
  return `The API server returned status ${status}.`
}

/** Extracts the failed checks from a verbose health response, such as `/readyz?verbose`. */
function parseFailedChecks(body: string): readonly string[] {
  return body.split('\n').filter(line => line.startsWith('[-]'))
}

function parseStatus(body: string): unknown {
  const value = tryParseJson(body)
  return textAt(value, 'kind') === 'Status' ? value : null
}

function formatCauses(details: unknown): readonly string[] {
  const causes = at(details, 'causes')
  if (!Array.isArray(causes)) return []
  return causes
    .map(cause => [textAt(cause, 'field'), textAt(cause, 'message')].filter(part => part !== ''))
    .map(parts => maskQuotedSecrets(parts.join(': ')))
    .filter(line => line !== '')
}

/**
 * Retry-After is seconds or a date (RFC 9110, 10.2.3). A date is compared with the server's Date header, if
 * present.
 */
function parseRetryAfter(headers: ErrorResponse['headers'], statusRetrySeconds: unknown): number | null {
  const header = (headers['retry-after'] ?? '').trim()
  const seconds = Number(header)
  if (header !== '' && Number.isFinite(seconds) && seconds >= 0) return seconds
  const date = isDate(header) ? Date.parse(header) : Number.NaN
  if (!Number.isNaN(date)) {
    const now = Date.parse(headers.date ?? '')
    return Math.max(0, Math.ceil((date - (Number.isNaN(now) ? Date.now() : now)) / 1000))
  }
  return typeof statusRetrySeconds === 'number' && statusRetrySeconds > 0 ? statusRetrySeconds : null
}

/** All three HTTP date formats start with the day of the week. */
function isDate(header: string): boolean {
  return /^(mon|tue|wed|thu|fri|sat|sun)/i.test(header)
}
