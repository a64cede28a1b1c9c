import { constants, type Stats } from 'node:fs'
import { open, readdir, realpath, stat } from 'node:fs/promises'
import type { Clock } from '#shared/async/index.ts'

/** Long enough for a busy disk. A stalled mount never responds. */
const timeoutMs = 2000

/** Each stalled call blocks one of libuv's four threads, which serve all file and DNS operations. */
const maxStalledPaths = 2

export class FileTimeoutError extends Error {}

export class NotRegularFileError extends Error {}

export class FileTooLargeError extends Error {}

/**
 * File system access with timeouts. User-supplied paths can point to a dead network mount, a pipe or a
 * device.
 */
export class TimeoutFileSystem {
  readonly #clock: Clock
  readonly #onRecovered: () => void
  readonly #stalledPaths = new Set<string>()

  /** @param onRecovered called when an operation completes after it timed out */
  constructor(clock: Clock, onRecovered: () => void) {
    this.#clock = clock
    this.#onRecovered = onRecovered
  }

  /** Whether operations on this path fail immediately, because it is stalled or too many others are. */
  isStalled(file: string): boolean {
    return this.#stalledPaths.has(file) || this.#stalledPaths.size >= maxStalledPaths
  }

  /**
   * Returns null if the path does not exist.
   * @throws FileTimeoutError or a system error
   */
  async stat(file: string): Promise<Stats | null> {
    try {
      return await this.withTimeout(file, () => stat(file))
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return null
      throw error
    }
  }

  /** Like `stat`, but returns null on any error. */
  async tryStat(file: string): Promise<Stats | null> {
    return this.stat(file).catch(() => null)
  }

  /** Resolves symlinks. Returns the path unchanged on error. */
  async realPath(file: string): Promise<string> {
    return this.withTimeout(file, () => realpath(file)).catch(() => file)
  }

  /** Returns an empty list if the folder is missing or unreadable. */
  async readDir(folder: string): Promise<readonly string[]> {
    return this.withTimeout(folder, () => readdir(folder)).catch(() => [])
  }

  /** @throws FileTimeoutError, NotRegularFileError, FileTooLargeError or a system error */
  async read(file: string, maxBytes: number): Promise<Uint8Array> {
    return this.withTimeout(file, () => readRegularFile(file, maxBytes))
  }

  /** @throws FileTimeoutError */
  async withTimeout<T>(file: string, operation: () => Promise<T>): Promise<T> {
    if (this.isStalled(file)) throw new FileTimeoutError()
    const result = operation()
    const { promise: timeout, reject } = Promise.withResolvers<never>()
    const timer = this.#clock.after(timeoutMs, () => {
      this.#stalledPaths.add(file)
      const onSettled = (): void => {
        this.#stalledPaths.delete(file)
        this.#onRecovered()
      }
      result.then(onSettled, onSettled)
      reject(new FileTimeoutError())
    })
    try {
      return await Promise.race([result, timeout])
    } finally {
      timer.cancel()
    }
  }
}

/** Uses O_NONBLOCK, because a pipe without a writer or the kernel log would block forever. */
async function readRegularFile(file: string, maxBytes: number): Promise<Uint8Array> {
  const handle = await open(file, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0))
  try {
    if (!(await handle.stat()).isFile()) throw new NotRegularFileError()
    // Count bytes while reading, because `stat` reports a size of 0 for kernel files.
    const chunks: Uint8Array[] = []
    let bytes = 0
    for await (const chunk of handle.createReadStream({ autoClose: false, highWaterMark: 1 << 20 })) {
      chunks.push(chunk)
      bytes += chunk.byteLength
      if (bytes > maxBytes) throw new FileTooLargeError()
    }
    return Buffer.concat(chunks)
  } finally {
    await handle.close()
  }
}
