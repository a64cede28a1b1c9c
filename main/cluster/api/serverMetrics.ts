import { setImmediate } from 'node:timers/promises'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { appError } from '#shared/errors/index.ts'

const maxResponseMiB = 128
const maxLineLength = 65_536

/**
 * Streams the API server's `/metrics`, one line at a time.
 * @throws AppError unless the whole response was read
 */
export async function readServerMetrics(
  session: ClusterSession,
  signal: AbortSignal,
  onLine: (line: string) => void,
): Promise<void> {
  const response = await session.request({
    method: 'GET',
    path: '/metrics',
    accept: 'text/plain',
    purpose: 'read API server metrics',
    signal,
  })
  const decoder = new TextDecoder()
  let partialLine = ''
  let size = 0
  for await (const chunk of response.body) {
    size += chunk.byteLength
    if (size > maxResponseMiB * 2 ** 20) {
      response.dispose()
      throw appError(
        'invalid',
        `The API server’s metrics are larger than the limit of ${maxResponseMiB} MiB.`,
      )
    }
    const lines = (partialLine + decoder.decode(chunk, { stream: true })).split('\n')
    partialLine = (lines.pop() ?? '').slice(0, maxLineLength)
    for (const line of lines) onLine(line)
    // Buffered chunks would otherwise be parsed in one long task.
    await setImmediate()
  }
  onLine(partialLine)
  response.dispose()
}
