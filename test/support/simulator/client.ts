import { type IncomingHttpHeaders, request } from 'node:http'
import { createInterface } from 'node:readline'
import { gunzipSync } from 'node:zlib'

export interface TestResponse {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  /** The decompressed body. */
  readonly text: string
}

export interface SendOptions {
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

export const tableMediaType = 'application/json;as=Table;v=v1;g=meta.k8s.io'

export function sendRequest(
  socketPath: string,
  path: string,
  options: SendOptions = {},
): Promise<TestResponse> {
  const { method = 'GET', headers = {}, body } = options
  return new Promise((resolve, reject) => {
    // Set Content-Length explicitly, because Node assumes that a DELETE has no body.
    const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) }
    const clientRequest = request(
      { socketPath, path, method, headers: { ...length, ...headers }, agent: false },
      response => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('error', reject)
        response.on('end', () => {
          const bytes = Buffer.concat(chunks)
          const isGzipped = response.headers['content-encoding'] === 'gzip'
          const text = (isGzipped ? gunzipSync(bytes) : bytes).toString('utf8')
          resolve({ status: response.statusCode ?? 0, headers: response.headers, text })
        })
      },
    )
    clientRequest.on('error', reject)
    clientRequest.end(body)
  })
}

export async function getJson<T>(
  socketPath: string,
  path: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<T> {
  return JSON.parse((await sendRequest(socketPath, path, { headers })).text) as T
}

interface WatchedMetadata {
  readonly name?: string
  readonly resourceVersion?: string
  readonly labels?: Readonly<Record<string, string>>
}

interface WatchLine {
  readonly type: string
  readonly object: {
    readonly kind: string
    readonly metadata: WatchedMetadata
    readonly columnDefinitions?: readonly object[] | null
    readonly rows?: readonly {
      readonly cells: readonly unknown[]
      readonly object: { readonly metadata: WatchedMetadata }
    }[]
  }
}

export interface OpenWatch {
  readonly lines: readonly WatchLine[]
  /** Resolves once `count` lines have arrived. Rejects if the watch ends first. */
  waitForLines(count: number): Promise<readonly WatchLine[]>
  /** Resolves when the server ends the watch. */
  readonly ended: Promise<void>
  abort(): void
}

export function openWatch(socketPath: string, path: string, accept = 'application/json'): OpenWatch {
  const lines: WatchLine[] = []
  const waiters = new Set<() => void>()
  let hasEnded = false
  const controller = new AbortController()
  const ended = new Promise<void>(resolve => {
    const clientRequest = request(
      { socketPath, path, headers: { accept }, agent: false, signal: controller.signal },
      response => {
        const reader = createInterface({ input: response })
        reader.on('line', line => {
          lines.push(JSON.parse(line) as WatchLine)
          for (const check of waiters) check()
        })
        reader.on('close', finish)
        reader.on('error', finish)
        response.on('error', finish)
      },
    )
    function finish(): void {
      hasEnded = true
      for (const check of waiters) check()
      resolve()
    }
    clientRequest.on('error', finish)
    clientRequest.end()
  })
  const waitForLines = (count: number): Promise<readonly WatchLine[]> =>
    new Promise((resolve, reject) => {
      const check = (): void => {
        if (lines.length >= count) resolve(lines)
        else if (hasEnded)
          reject(new Error(`the watch ended after ${lines.length} lines: ${JSON.stringify(lines.at(-1))}`))
        else return
        waiters.delete(check)
      }
      waiters.add(check)
      check()
    })
  return { lines, waitForLines, ended, abort: () => controller.abort() }
}
