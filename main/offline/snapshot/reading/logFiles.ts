import { asBuffer } from './bytes.ts'
import type { LogWriter } from './splitSink.ts'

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
const maxSections = 50_000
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
    const writer = this.#createWriter(id)
    if (writer === undefined) this.skippedCount++
    else for await (const chunk of source) writer.write(asBuffer(chunk))
    writer?.end()
    return true
  }

  /** Starts a log in the output of `kubectl cluster-info dump`. Returns undefined if the log is skipped. */
  addSection(header: string): LogWriter | undefined {
    const [, container, namespace, pod] = /for container (\S+) of pod ([^\s/]+)\/(\S+)/.exec(header) ?? []
    if (!container || !namespace || !pod || this.size >= maxSections) return undefined
    return this.#createWriter({ namespace, pod, container, isPrevious: false })
  }

  /** Keeps the last `maxLogBytes`. Returns undefined once the total limit is reached. */
  #createWriter(id: LogId): LogWriter | undefined {
    if (this.#bufferedBytes >= maxTotalLogBytes) return undefined
    const chunks: Buffer[] = []
    let keptBytes = 0
    return {
      write: chunk => {
        chunks.push(chunk)
        keptBytes += chunk.length
        while (keptBytes - (chunks[0]?.length ?? 0) > maxLogBytes) keptBytes -= chunks.shift()?.length ?? 0
      },
      end: () => {
        const bytes = keepTail(Buffer.concat(chunks))
        if (bytes.length < keptBytes) this.truncatedCount++
        this.#bufferedBytes += bytes.length
        this.#files.set(keyOf(id), { ...id, content: { type: 'memory', bytes } })
      },
    }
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
function keepTail(log: Buffer): Buffer {
  if (log.length <= maxLogBytes) return log
  const tail = log.subarray(-maxLogBytes)
  // Copy the tail so that the larger buffer can be freed.
  return Buffer.from(tail.subarray(tail.indexOf(0x0a) + 1))
}

const namePattern = '[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?'
/** Each pattern captures the namespace, the Pod, the container and, optionally, `previous`. */
const containerLogPatterns = [
  // `oc adm inspect` and must-gather
  `namespaces/(${namePattern})/pods/(${namePattern})/(${namePattern})/${namePattern}/logs/(current|previous)(?:\\.insecure)?\\.log`,
  // troubleshoot.sh
  `cluster-resources/pods/logs/(${namePattern})/(${namePattern})/([a-z0-9-]+?)(?:-(previous))?(?<!-logs-errors)\\.log`,
  // Sonobuoy, and its early versions
  `podlogs/(${namePattern})/(${namePattern})/logs/([a-z0-9-]+?)(?:-(previous))?\\.txt`,
  `resources/ns/(${namePattern})/pods/(${namePattern})/logs/(${namePattern})\\.txt`,
  // OpenShift Insights
  `config/pod/(${namePattern})/logs/(${namePattern})/(${namePattern})_(current|previous)\\.log`,
].map(pattern => new RegExp(`(?:^|/)${pattern}$`))
/** The layout of `kubectl cluster-info dump --output-directory`, with one file per Pod. */
const clusterInfoPathPattern = new RegExp(`(?:^|/)(${namePattern})/(${namePattern})/logs\\.txt$`)

/** Returns null if the path is not that of a container log. */
export function parseLogPath(path: string): LogId | null {
  const posixPath = path.replaceAll('\\', '/')
  const [, namespace, pod, container, instance] =
    containerLogPatterns.find(pattern => pattern.test(posixPath))?.exec(posixPath) ?? []
  if (namespace !== undefined && pod !== undefined && container !== undefined)
    return { namespace, pod, container, isPrevious: instance === 'previous' }
  const [, podNamespace, podName] = clusterInfoPathPattern.exec(posixPath) ?? []
  if (podNamespace === undefined || podName === undefined) return null
  return { namespace: podNamespace, pod: podName, container: '', isPrevious: false }
}
