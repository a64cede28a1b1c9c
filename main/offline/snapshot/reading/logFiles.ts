import { asBuffer } from './bytes.ts'

/** A log file on disk, or the tail of one that was read from an archive. */
export type LogBytes =
  | { readonly type: 'disk'; readonly path: string }
  | {
      readonly type: 'memory'
      readonly bytes: Buffer
      /** Number of bytes dropped from the start of the file. */
      readonly missing: number
    }

interface LogPlace {
  readonly namespace: string
  readonly pod: string
  /** Empty if the file contains the logs of all containers, separated by marker lines. */
  readonly container: string
  readonly isPrevious: boolean
}

export interface LogFile extends LogPlace {
  readonly bytes: LogBytes
}

/** Size limits for logs that are read from archives. */
const maxLogBytes = 1024 * 1024
const maxTotalLogBytes = 96 * 1024 * 1024
/** At least this many logs are read from archives. */
export const minPackedLogs = maxTotalLogBytes / maxLogBytes

/** Indexes a snapshot's container logs. Files on disk are read on demand. */
export class LogFiles {
  readonly #files = new Map<string, LogFile>()
  #kept = 0
  /** Counts of archived logs that exceeded a size limit. */
  cut = 0
  left = 0

  get size(): number {
    return this.#files.size
  }

  /** Returns false if the file is not a container log. */
  takeDisk(path: string): boolean {
    const place = logPlace(path)
    if (place === null) return false
    this.#put({ ...place, bytes: { type: 'disk', path } })
    return true
  }

  /** Reads an archive entry into memory. Returns false if it is not a container log. */
  async takePacked(name: string, source: AsyncIterable<Uint8Array>): Promise<boolean> {
    const place = logPlace(name)
    if (place === null) return false
    if (this.#kept >= maxTotalLogBytes) {
      this.left++
      return true
    }
    const { bytes, missing } = await endOf(source)
    if (missing > 0) this.cut++
    this.#kept += bytes.length
    this.#put({ ...place, bytes: { type: 'memory', bytes, missing } })
    return true
  }

  /** Falls back to the Pod's combined log file. */
  find(namespace: string, pod: string, container: string, isPrevious: boolean): LogFile | null {
    const whole = isPrevious
      ? null
      : (this.#files.get(keyOf({ namespace, pod, container: '', isPrevious })) ?? null)
    return this.#files.get(keyOf({ namespace, pod, container, isPrevious })) ?? whole
  }

  #put(file: LogFile): void {
    this.#files.set(keyOf(file), file)
  }
}

function keyOf({ namespace, pod, container, isPrevious }: LogPlace): string {
  return [namespace, pod, container, isPrevious].join('/')
}

/** Keeps the last `maxLogBytes`, starting at a line boundary. */
async function endOf(
  source: AsyncIterable<Uint8Array>,
): Promise<{ readonly bytes: Buffer; readonly missing: number }> {
  let chunks: Buffer[] = []
  let length = 0
  let total = 0
  for await (const chunk of source) {
    chunks.push(asBuffer(chunk))
    length += chunk.length
    total += chunk.length
    while (length - (chunks[0]?.length ?? 0) >= maxLogBytes) {
      length -= chunks[0]?.length ?? 0
      chunks = chunks.slice(1)
    }
  }
  const kept = Buffer.concat(chunks)
  if (total <= maxLogBytes) return { bytes: kept, missing: 0 }
  const end = kept.subarray(Math.max(0, kept.length - maxLogBytes))
  const line = end.indexOf(0x0a) + 1
  // Copy the tail so that the larger buffer can be freed.
  return { bytes: Buffer.from(end.subarray(line)), missing: total - end.length + line }
}

const name = '[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?'
/** The layout of `oc adm inspect` and must-gather. */
const inspected = new RegExp(
  `(?:^|/)namespaces/(${name})/pods/(${name})/(${name})/${name}/logs/(current|previous)(?:\\.insecure)?\\.log$`,
)
/** The layout of `kubectl cluster-info dump --output-directory`, with one file per Pod. */
const dumped = new RegExp(`(?:^|/)(${name})/(${name})/logs\\.txt$`)

/** Returns null if the path is not that of a container log. */
export function logPlace(label: string): LogPlace | null {
  const slashed = label.replaceAll('\\', '/')
  const [, namespace, pod, container, which] = inspected.exec(slashed) ?? []
  if (namespace !== undefined && pod !== undefined && container !== undefined)
    return { namespace, pod, container, isPrevious: which === 'previous' }
  const [, space, owner] = dumped.exec(slashed) ?? []
  return space === undefined || owner === undefined
    ? null
    : { namespace: space, pod: owner, container: '', isPrevious: false }
}
