import type { Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { Dispatcher } from 'undici'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import type { ApiRequest, ApiResponse } from './types.ts'
import { parseWarnings } from './warnings.ts'

type RawResponse = Pick<Dispatcher.ResponseData, 'statusCode' | 'headers'> & { readonly body: Readable }

interface ResponseOptions {
  /** Converts an error that occurs while reading the body. */
  readonly toError: (error: unknown) => AppError
  /** Called once when the body ends, fails or is disposed. */
  readonly onEnd: () => void
  /** Called with the size of each chunk. */
  readonly onData?: ((bytes: number) => void) | undefined
}

/** Captive portals, proxy login pages and wrong URLs can return HTML with status 200. */
export const webPageError: AppErrorBody = {
  kind: 'serverFault',
  reason: 'WebPage',
  message:
    'Received a web page instead of a Kubernetes API response. Check the server URL. Your network or proxy may also require a login.',
}

/** Whether the response is HTML although JSON was requested. */
export function isUnexpectedHtml(
  { accept = 'application/json' }: ApiRequest,
  response: RawResponse,
): boolean {
  const type = toArray(response.headers['content-type']).join()
  return /json/i.test(accept) && /^\s*(text\/html|application\/xhtml\+xml)/i.test(type)
}

/** Wraps an undici response: flattens the headers, decompresses the body and converts errors to AppError. */
export function toResponse(response: RawResponse, options: ResponseOptions): ApiResponse {
  const headers = flattenHeaders(response.headers)
  const body = decodeBody(response)
  body.once('close', options.onEnd)
  // Prevent an unhandled error event. Readers still get the error from the iterator.
  body.on('error', () => undefined)
  const read = async function* (): AsyncGenerator<Uint8Array> {
    try {
      for await (const chunk of body) {
        options.onData?.((chunk as Uint8Array).byteLength)
        yield chunk as Uint8Array
      }
    } catch (error) {
      throw options.toError(error)
    }
  }
  const text = async (): Promise<string> => {
    const chunks: Uint8Array[] = []
    for await (const chunk of read()) chunks.push(chunk)
    return Buffer.concat(chunks).toString('utf8')
  }
  return {
    status: response.statusCode,
    headers,
    warnings: parseWarnings(toArray(response.headers.warning)),
    body: { [Symbol.asyncIterator]: read },
    text,
    json: async parse => parseJson(await text(), parse),
    dispose: () => {
      body.destroy()
      response.body.destroy()
    },
  }
}

function decodeBody({ headers, body }: RawResponse): Readable {
  if (String(headers['content-encoding']).toLowerCase() !== 'gzip') return body
  const gunzip = createGunzip()
  body.on('error', error => gunzip.destroy(error))
  gunzip.on('close', () => body.destroy())
  return body.pipe(gunzip)
}

/** @throws AppError `serverFault` if the text is not valid JSON */
export function parseJson(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text)
  } catch {
    const message = 'The API server response is not valid JSON.'
    // Omit the parser's message, which quotes the response.
    throw new AppError(/^\s*</.test(text) ? webPageError : { kind: 'serverFault', message })
  }
}

export function flattenHeaders(headers: Dispatcher.ResponseData['headers']): Record<string, string> {
  const flat: Record<string, string> = Object.create(null) as Record<string, string>
  for (const [name, value] of Object.entries(headers)) flat[name.toLowerCase()] = toArray(value).join(', ')
  return flat
}

function toArray(value: string | readonly string[] | undefined): readonly string[] {
  if (value === undefined) return []
  return typeof value === 'string' ? [value] : value
}

const maxTextLength = 200_000

/** The decompressed body of a response that should be small, truncated if it is not. */
export async function readLimitedText(response: Dispatcher.ResponseData): Promise<string> {
  let text = ''
  for await (const chunk of decodeBody(response).setEncoding('utf8')) {
    text += String(chunk)
    if (text.length > maxTextLength) break
  }
  return text
}
