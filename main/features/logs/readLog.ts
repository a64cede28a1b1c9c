import { resourcePath } from '#main/cluster/api/index.ts'
import type { ApiResponse, ClusterSession } from '#main/cluster/session/index.ts'
import type { TimeSlicer } from '#main/cluster/watch/index.ts'
import { type AppErrorBody, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'
import { LineSplitter } from './lineSplitter.ts'
import { maxLineBytes } from './lineStore.ts'

export type LogQuery = Readonly<Record<string, string | number | boolean | undefined>>

export interface ReadLogOptions {
  readonly session: ClusterSession
  readonly slicer: TimeSlicer
  readonly source: ContainerRef
  readonly query: LogQuery
  readonly signal: AbortSignal
  /** Receives the response's Date header in milliseconds since the epoch, or NaN. */
  readonly onOpen: (date: number) => void
  readonly onLine: (bytes: Buffer, truncatedBytes: number) => void
  /** Awaited after each chunk to apply backpressure. */
  readonly waitForDrain: () => Promise<void>
  /** Emits a last line that has no newline. Set when the log can no longer grow. */
  readonly flushPartialLine: boolean
}

export type ReadLogResult =
  | { readonly type: 'ended' }
  | { readonly type: 'requestFailed'; readonly error: AppErrorBody }
  | { readonly type: 'streamFailed'; readonly error: AppErrorBody }
  | { readonly type: 'closed' } // The caller aborted.

const podResource = { group: '', version: 'v1', resource: 'pods' }

/** Streams one `GET pods/log` response. Expected errors are returned, not thrown. */
export async function readLog(options: ReadLogOptions): Promise<ReadLogResult> {
  const { session, source, query, signal } = options
  const { namespace, pod, container } = source
  let response: ApiResponse
  try {
    response = await session.request({
      method: 'GET',
      path: resourcePath(podResource, { namespace, name: pod, subresource: 'log' }),
      query: { ...query, container, timestamps: true },
      accept: 'application/json, */*',
      idleTimeoutMs: null,
      whenThrottled: 'fail',
      purpose: `read the log of container ${container} in pod ${pod}`,
      signal,
    })
  } catch (error) {
    return isCanceled(error) ? { type: 'closed' } : { type: 'requestFailed', error: toErrorBody(error) }
  }
  try {
    options.onOpen(Date.parse(response.headers.date ?? ''))
    return await readBody(options, response)
  } catch (error) {
    if (signal.aborted || isCanceled(error)) return { type: 'closed' }
    return { type: 'streamFailed', error: toErrorBody(error) }
  } finally {
    response.dispose()
  }
}

async function readBody(options: ReadLogOptions, response: ApiResponse): Promise<ReadLogResult> {
  const { slicer, onLine, waitForDrain, signal, flushPartialLine } = options
  const splitter = new LineSplitter(maxLineBytes)
  for await (const chunk of response.body) {
    splitter.push(chunk, onLine)
    await waitForDrain()
    if (slicer.shouldYield()) await slicer.pause()
    if (signal.aborted) return { type: 'closed' }
  }
  if (flushPartialLine) splitter.flush(onLine)
  await waitForDrain()
  return { type: 'ended' }
}

function toErrorBody(error: unknown): AppErrorBody {
  if (isAppError(error)) return error.body
  throw error
}
