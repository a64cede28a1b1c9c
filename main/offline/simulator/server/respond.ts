import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createGzip, gunzipSync } from 'node:zlib'
import type { OpenApiDocument } from '../catalog/openapi.ts'
import type { StatusError } from './status.ts'

/** The real API server's compression threshold. */
const minGzipBytes = 128 * 1024

function acceptsGzip(request: IncomingMessage): boolean {
  return /\bgzip\b/.test(String(request.headers['accept-encoding'] ?? ''))
}

export function sendJson(
  response: ServerResponse,
  value: object,
  code = 200,
  headers: Readonly<Record<string, string | readonly string[]>> = {},
): void {
  const body = Buffer.from(JSON.stringify(value))
  response.writeHead(code, {
    'content-type': 'application/json',
    'cache-control': 'no-cache, private',
    'content-length': body.length,
    ...headers,
  })
  response.end(body)
}

export function sendText(response: ServerResponse, text: string, code = 200): void {
  response.writeHead(code, { 'content-type': 'text/plain; charset=utf-8' })
  response.end(text)
}

export function sendStatus(response: ServerResponse, { status, warnings }: StatusError): void {
  sendJson(response, status, status.code, toWarningHeaders(warnings))
}

export function toWarningHeaders(warnings: readonly string[]): Readonly<Record<string, readonly string[]>> {
  return warnings.length === 0 ? {} : { warning: formatWarningHeaders(warnings) }
}

/** Streams chunks with backpressure. Uses gzip if the response is large and the client accepts it. */
export async function sendChunks(
  request: IncomingMessage,
  response: ServerResponse,
  chunks: Generator<string>,
): Promise<void> {
  const headers = { 'content-type': 'application/json', 'cache-control': 'no-cache, private', vary: 'Accept' }
  let buffered = ''
  let next = chunks.next()
  while (next.done !== true && buffered.length < minGzipBytes) {
    buffered += next.value
    next = chunks.next()
  }
  if (next.done === true && (buffered.length < minGzipBytes || !acceptsGzip(request))) {
    const body = Buffer.from(buffered)
    response.writeHead(200, { ...headers, 'content-length': body.length })
    response.end(body)
    return
  }
  const isGzipped = acceptsGzip(request)
  response.writeHead(200, isGzipped ? { ...headers, 'content-encoding': 'gzip' } : headers)
  const sink = isGzipped ? createGzip({ level: 1 }) : response
  if (sink !== response) sink.pipe(response)
  sink.write(buffered)
  while (next.done !== true && !response.destroyed) {
    if (!sink.write(next.value)) await waitForDrain(sink, response)
    next = chunks.next()
    // Yield so that a large list does not block other requests.
    await new Promise(setImmediate)
  }
  sink.end()
}

/** Also returns if the client disconnects. */
async function waitForDrain(sink: NodeJS.EventEmitter, response: ServerResponse): Promise<void> {
  const controller = new AbortController()
  const stop = (): void => controller.abort()
  response.once('close', stop)
  if (response.destroyed) stop()
  try {
    await once(sink, 'drain', { signal: controller.signal })
  } catch (error) {
    if (!controller.signal.aborted) throw error
  } finally {
    response.off('close', stop)
  }
}

export function sendOpenApiDocument(
  request: IncomingMessage,
  response: ServerResponse,
  document: OpenApiDocument,
): void {
  const tag = `"${document.hash}"`
  if (request.headers['if-none-match'] === tag) {
    response.writeHead(304, { etag: tag })
    response.end()
    return
  }
  const isGzipped = document.format === 'gzip' && acceptsGzip(request)
  const body =
    document.format === 'json'
      ? Buffer.from(document.text)
      : isGzipped
        ? document.bytes
        : gunzipSync(document.bytes)
  response.writeHead(200, {
    'content-type': 'application/json',
    etag: tag,
    vary: 'Accept',
    'content-length': body.length,
    ...(isGzipped ? { 'content-encoding': 'gzip' } : {}),
  })
  response.end(body)
}

/** Warning limits per response, in characters. Source: apiserver/pkg/endpoints/filters/warning.go. */
const maxTotalLength = 4 * 1024
const maxWarningLength = 256

function formatWarningHeaders(warnings: readonly string[]): readonly string[] {
  const totalLength = warnings.reduce((sum, warning) => sum + warning.length, 0)
  const headers: string[] = []
  let usedLength = 0
  for (const warning of warnings) {
    const text = totalLength > maxTotalLength ? warning.slice(0, maxWarningLength) : warning
    usedLength += text.length
    if (usedLength > maxTotalLength) break
    headers.push(`299 - "${escapeHeaderText(text)}"`)
  }
  return headers
}

/** Replaces control characters, which are invalid in headers, and encodes the text as UTF-8 bytes. */
function escapeHeaderText(text: string): string {
  const escaped = text.replace(/[\u0000-\u001f\u007f]+/g, ' ').replace(/["\\]/g, '\\$&')
  return Buffer.from(escaped, 'utf8').toString('latin1')
}
