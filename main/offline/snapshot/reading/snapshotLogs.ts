import { open } from 'node:fs/promises'
import { type LogRequest, type PodLogs, StatusError } from '#main/offline/simulator/server/index.ts'
import { notInSnapshotReason } from '#shared/errors/index.ts'
import type { LogFile, LogFileContent, LogFiles } from './logFiles.ts'
import { describeReadError } from './problems.ts'

const chunkBytes = 256 * 1024
const newline = 0x0a

/** Serves container logs from a snapshot. Missing logs return 404. */
export function createSnapshotPodLogs(files: LogFiles): PodLogs {
  return { read: request => readLog(files, request) }
}

async function* readLog(files: LogFiles, request: LogRequest): AsyncGenerator<Uint8Array> {
  const { pod, container, isPrevious, tailLines, signal } = request
  const { namespace = '', name } = pod.metadata
  const file = files.find(namespace, name, container, isPrevious)
  if (file === null) throw logNotFoundError(request)
  const reader = await openReader(file.content)
  try {
    const range =
      file.container === '' ? await findContainerSection(reader, file, container) : fullRange(reader)
    if (range === null) throw logNotFoundError(request)
    const begin = tailLines === null ? range.begin : await findTailStart(reader, range, tailLines)
    for await (const chunk of readChunks(reader, { begin, end: range.end })) {
      if (signal.aborted) return
      yield filterLines(chunk, request)
    }
  } finally {
    await reader.close()
  }
}

function logNotFoundError({ pod, container, isPrevious }: LogRequest): StatusError {
  const description = isPrevious ? 'previous log' : 'log'
  const message = `The snapshot has no ${description} for container ${container} in Pod ${pod.metadata.name}.`
  return new StatusError(404, notInSnapshotReason, message)
}

interface Reader {
  readonly size: number
  read(offset: number, length: number): Promise<Buffer>
  close(): Promise<void>
}

interface ByteRange {
  readonly begin: number
  readonly end: number
}

const fullRange = ({ size }: Reader): ByteRange => ({ begin: 0, end: size })

async function openReader(source: LogFileContent): Promise<Reader> {
  if (source.type === 'memory')
    return {
      size: source.bytes.length,
      read: async (offset, length) => source.bytes.subarray(offset, offset + length),
      close: async () => undefined,
    }
  const handle = await open(source.path).catch((error: unknown) => {
    const message = `Cannot read the log from the snapshot: ${describeReadError(error)}.`
    throw new StatusError(500, 'InternalError', message)
  })
  const { size } = await handle.stat()
  return {
    size,
    read: async (offset, length) => {
      const buffer = Buffer.alloc(Math.max(0, Math.min(length, size - offset)))
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, offset)
      return buffer.subarray(0, bytesRead)
    },
    close: () => handle.close(),
  }
}

/** Yields chunks that end on a line boundary. */
async function* readChunks(reader: Reader, { begin, end }: ByteRange): AsyncGenerator<Buffer> {
  let partialLine = Buffer.alloc(0)
  for (let offset = begin; offset < end; offset += chunkBytes) {
    const chunk = await reader.read(offset, Math.min(chunkBytes, end - offset))
    // The file was truncated after it was opened.
    if (chunk.length === 0) break
    const bytes = partialLine.length === 0 ? chunk : Buffer.concat([partialLine, chunk])
    const lineEnd = bytes.lastIndexOf(newline) + 1
    partialLine = Buffer.from(bytes.subarray(lineEnd))
    if (lineEnd > 0) yield bytes.subarray(0, lineEnd)
  }
  if (partialLine.length > 0) yield Buffer.concat([partialLine, Buffer.from('\n')])
}

/** Returns the offset of the last `lineCount` lines. */
async function findTailStart(reader: Reader, { begin, end }: ByteRange, lineCount: number): Promise<number> {
  // Count one extra newline, because a trailing newline does not start another line.
  let remaining = lineCount + 1
  if (lineCount === 0) return end
  for (let offset = end; offset > begin; ) {
    const from = Math.max(begin, offset - chunkBytes)
    const bytes = await reader.read(from, offset - from)
    if (offset === end && bytes.at(-1) !== newline) remaining--
    for (let index = bytes.lastIndexOf(newline); index >= 0; index = bytes.lastIndexOf(newline, index - 1)) {
      if (--remaining === 0) return from + index + 1
      if (index === 0) break
    }
    offset = from
  }
  return begin
}

/** Finds a container's section between the START and END markers in a Pod's log file. */
async function findContainerSection(
  reader: Reader,
  { namespace, pod }: LogFile,
  container: string,
): Promise<ByteRange | null> {
  const startMarker = `==== START logs for container ${container} of pod ${namespace}/${pod} ====`
  const endMarker = `==== END logs for container ${container} of pod ${namespace}/${pod} ====`
  let begin: number | null = null
  let offset = 0
  for await (const chunk of readChunks(reader, fullRange(reader))) {
    if (begin === null) {
      const index = chunk.indexOf(`${startMarker}\n`)
      if (index >= 0) begin = offset + index + startMarker.length + 1
    }
    const end = begin === null ? -1 : chunk.indexOf(endMarker, Math.max(0, begin - offset))
    if (begin !== null && end >= 0) return { begin, end: offset + end }
    offset += chunk.length
  }
  // A missing END marker means the file is truncated. No markers at all means a single container.
  if (begin !== null) return { begin, end: reader.size }
  return offset > 0 && !(await hasMarkers(reader)) ? fullRange(reader) : null
}

async function hasMarkers(reader: Reader): Promise<boolean> {
  return (await reader.read(0, chunkBytes)).includes('==== START logs for container ')
}

const timestampPattern = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)) /

/** Applies `since` and strips timestamps unless requested. Missing timestamps cannot be added. */
function filterLines(chunk: Buffer, { timestamps, since }: LogRequest): Uint8Array {
  if (timestamps && since === null) return chunk
  const lines = chunk.toString('latin1').split('\n').slice(0, -1)
  let lastTime = Number.POSITIVE_INFINITY
  const filtered = lines.flatMap(line => {
    const [prefix = '', timestamp] = timestampPattern.exec(line) ?? []
    if (timestamp !== undefined) lastTime = Date.parse(timestamp)
    if (since !== null && lastTime < since) return []
    return [`${timestamps ? line : line.slice(prefix.length)}\n`]
  })
  return Buffer.from(filtered.join(''), 'latin1')
}
