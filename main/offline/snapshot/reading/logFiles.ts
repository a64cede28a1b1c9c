import { asBuffer } from './bytes.ts'

/** A log file on disk, or the tail of one that was read from an archive. */
export type LogFileContent =
  | { readonly type: 'disk'; readonly path: string }
  | { readonly type: 'memory'; readonly bytes: Buffer }

interface LogId {
  readonly namespace: string
  readonly pod: string
  /** Empty if the file contains the logs of all containers, separated by marker lines. */
  readonly container: string
  readonly isPrevious: boolean
}

export interface LogFile extends LogId {
  readonly content: LogFileContent
}

/** Size limits for logs that are read from archives. */
const maxLogBytes = 1024 * 1024
const maxTotalLogBytes = 96 * 1024 * 1024
/** The minimum number of archived logs that fit within the total size limit. */
export const minArchivedLogs = maxTotalLogBytes / maxLogBytes

/** Indexes a snapshot's container logs. Files on disk are read on demand. */
export class LogFiles {
  readonly #files = new Map<string, LogFile>()
  #bufferedBytes = 0
  /** Counts of archived logs that exceeded a size limit. */
  truncatedCount = 0
  skippedCount = 0

  get size(): number {
    return this.#files.size
  }

  /** Returns false if the file is not a container log. */
  addFromDisk(path: string): boolean {
    const id = parseLogPath(path)
    if (id === null) return false
    this.#files.set(keyOf(id), { ...id, content: { type: 'disk', path } })
    return true
  }

  /** Reads an archive entry into memory. Returns false if it is not a container log. */
  async addFromArchive(name: string, source: AsyncIterable<Uint8Array>): Promise<boolean> {
    const id = parseLogPath(name)
    if (id === null) return false
    if (this.#bufferedBytes >= maxTotalLogBytes) {
      this.skippedCount++
      return true
    }
    const { bytes, droppedBytes } = await readTail(source)
    if (droppedBytes > 0) this.truncatedCount++
    this.#bufferedBytes += bytes.length
    this.#files.set(keyOf(id), { ...id, content: { type: 'memory', bytes } })
    return true
  }

  /** Falls back to the Pod's combined log file. */
  find(namespace: string, pod: string, container: string, isPrevious: boolean): LogFile | null {
    const podLog = isPrevious ? null : this.#files.get(keyOf({ namespace, pod, container: '', isPrevious }))
    return this.#files.get(keyOf({ namespace, pod, container, isPrevious })) ?? podLog ?? null
  }
}

function keyOf({ namespace, pod, container, isPrevious }: LogId): string {
  return [namespace, pod, container, isPrevious].join('/')
}

/** Keeps the last `maxLogBytes`, starting at a line boundary. */
async function readTail(
  source: AsyncIterable<Uint8Array>,
): Promise<{ readonly bytes: Buffer; readonly droppedBytes: number }> {
  let chunks: Buffer[] = []
  let keptBytes = 0
  let totalBytes = 0
  for await (const chunk of source) {
    chunks.push(asBuffer(chunk))
    keptBytes += chunk.length
    totalBytes += chunk.length
    while (keptBytes - (chunks[0]?.length ?? 0) >= maxLogBytes) {
      keptBytes -= chunks[0]?.length ?? 0
      chunks = chunks.slice(1)
    }
  }
  const buffered = Buffer.concat(chunks)
  if (totalBytes <= maxLogBytes) return { bytes: buffered, droppedBytes: 0 }
  const tail = buffered.subarray(Math.max(0, buffered.length - maxLogBytes))
  const lineStart = tail.indexOf(0x0a) + 1
  // Copy the tail so that the larger buffer can be freed.
  return { bytes: Buffer.from(tail.subarray(lineStart)), droppedBytes: totalBytes - tail.length + lineStart }
}

const namePattern = '[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?'
/** The layout of `oc adm inspect` and must-gather. */
const inspectPathPattern = new RegExp(
  `(?:^|/)namespaces/(${namePattern})/pods/(${namePattern})/(${namePattern})/${namePattern}/logs/(current|previous)(?:\\.insecure)?\\.log$`,
)
/** The layout of `kubectl cluster-info dump --output-directory`, with one file per Pod. */
const clusterInfoPathPattern = new RegExp(`(?:^|/)(${namePattern})/(${namePattern})/logs\\.txt$`)

/** Returns null if the path is not that of a container log. */
export function parseLogPath(path: string): LogId | null {
  const posixPath = path.replaceAll('\\', '/')
  const [, namespace, pod, container, instance] = inspectPathPattern.exec(posixPath) ?? []
  if (namespace !== undefined && pod !== undefined && container !== undefined)
    return { namespace, pod, container, isPrevious: instance === 'previous' }
  const [, podNamespace, podName] = clusterInfoPathPattern.exec(posixPath) ?? []
  if (podNamespace === undefined || podName === undefined) return null
  return { namespace: podNamespace, pod: podName, container: '', isPrevious: false }
}
