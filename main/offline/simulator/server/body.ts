import type { IncomingMessage } from 'node:http'
import { maxJsonDepth } from '#shared/kube/index.ts'
import { badRequest, StatusError } from './status.ts'

/** The real API server's request size limit, in bytes. */
export const maxBodyBytes = 3 * 1024 * 1024

/** @throws StatusError 413 if the body exceeds the limit */
export function readBody(request: IncomingMessage, limit = maxBodyBytes): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = []
    let length = 0
    request.on('data', (chunk: Buffer) => {
      length += chunk.length
      if (length <= limit) chunks.push(chunk)
      else chunks.length = 0
    })
    request.on('error', reject)
    // Read an oversized body to the end, so that the client is ready to receive the error.
    request.on('end', () => {
      if (length <= limit) resolve(Buffer.concat(chunks).toString('utf8'))
      else reject(tooLargeError(limit))
    })
  })
}

const tooLargeError = (limit: number): StatusError =>
  new StatusError(413, 'RequestEntityTooLarge', `Request entity too large: limit is ${limit}`)

/** @throws StatusError 400 for invalid or deeply nested JSON */
export function parseJson(text: string, errorPrefix: string): unknown {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    if (error instanceof SyntaxError) throw badRequest(`${errorPrefix}: ${error.message}`)
    throw error
  }
  if (isTooDeep(value)) throw badRequest(`${errorPrefix}: json: exceeded max depth`)
  return value
}

function isTooDeep(value: unknown): boolean {
  const stack: { readonly value: unknown; readonly depth: number }[] = [{ value, depth: 0 }]
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (typeof next.value !== 'object' || next.value === null) continue
    if (next.depth >= maxJsonDepth) return true
    for (const child of Object.values(next.value)) stack.push({ value: child, depth: next.depth + 1 })
  }
  return false
}

/** The media type of a body, without its parameters. */
export function mediaType(request: IncomingMessage, fallback = ''): string {
  const [type = ''] = (request.headers['content-type'] ?? fallback).split(';')
  return type.trim().toLowerCase()
}

export function unsupportedMediaType(accepted: readonly string[]): StatusError {
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`
  return new StatusError(415, 'UnsupportedMediaType', message)
}
