import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { extname, join, posix } from 'node:path'
import { decodeUrlPart } from '#shared/text/index.ts'
import { contentSecurityPolicy, withNonce } from './csp.ts'

export interface StaticResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
}

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
}

/**
 * Reads a renderer asset and adds security and caching headers. Returns 404 for unknown file types and
 * paths outside `folder`.
 * @param path the percent-encoded URL path
 */
export async function serveStaticFile(
  folder: string,
  path: string,
  connectSources: readonly string[],
): Promise<StaticResponse> {
  const name = toRelativePath(path)
  const type = name === null ? undefined : contentTypes[extname(name)]
  if (name === null || type === undefined) return notFound
  const body = await readFile(join(folder, name)).catch(() => null)
  if (body === null) return notFound
  const commonHeaders = {
    'content-type': type,
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
  }
  if (type !== contentTypes['.html']) {
    const headers = { ...commonHeaders, 'cache-control': 'max-age=31536000, immutable' }
    return { status: 200, headers, body }
  }
  const nonce = randomBytes(16).toString('base64')
  const html = withNonce(Buffer.from(body).toString('utf8'), nonce)
  const headers = {
    ...commonHeaders,
    'cache-control': 'no-store',
    'content-security-policy': contentSecurityPolicy(nonce, connectSources),
  }
  return { status: 200, headers, body: Buffer.from(html) }
}

export function errorResponse(status: number, text: string): StaticResponse {
  const headers = { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' }
  return { status, headers, body: Buffer.from(text) }
}

const notFound = errorResponse(404, 'File not found.')

/** Returns the path relative to the renderer folder, or null if it is invalid or escapes the folder. */
function toRelativePath(path: string): string | null {
  const decoded = decodeUrlPart(path)
  if (decoded === null) return null
  if (decoded.includes('\0') || /[\\:]/.test(decoded)) return null
  const name = posix.normalize(decoded).replace(/^\/+/, '')
  if (name.split('/').includes('..')) return null
  return name === '' || name === '.' ? 'index.html' : name
}
