import { constants, type Stats } from 'node:fs'
import { open, readdir, realpath, stat } from 'node:fs/promises'
import type { Clock } from '#shared/async/index.ts'

/** Long enough for a busy disk. A stalled mount never responds. */
const patienceMillis = 2000

/** Each stalled call blocks one of libuv's four threads, which serve all file and DNS operations. */
const maximumHanging = 2

/** Thrown when a file operation times out. */
export class Stalled extends Error {}

export class NotRegular extends Error {}

export class TooLarge extends Error {}

/**
 * File system access with timeouts. User-supplied paths can point to a dead network mount, a pipe or a
 * device.
 */
export class PatientDisk {
  readonly #clock: Clock
  readonly #answered: () => void
  readonly #hanging = new Set<string>()

  /** @param onRecovered called when an operation completes after it timed out */
  constructor(clock: Clock, answered: () => void) {
    this.#clock = clock
    this.#answered = answered
  }

  /** Whether operations on this path fail immediately, because it is stalled or too many others are. */
  refuses(file: string): boolean {
    return this.#hanging.has(file) || this.#hanging.size >= maximumHanging
  }

  /**
   * Returns null if the path does not exist.
   * @throws FileTimeoutError or a system error
   */
  async stat(file: string): Promise<Stats | null> {
    try {
      return await this.ask(file, () => stat(file))
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return null
      throw error
    }
  }

  /** Like `stat`, but returns null on any error. */
  async look(file: string): Promise<Stats | null> {
    return this.stat(file).catch(() => null)
  }

  /** Resolves symlinks. Returns the path unchanged on error. */
  async realPath(file: string): Promise<string> {
    return this.ask(file, () => realpath(file)).catch(() => file)
  }

  /** Returns an empty list if the folder is missing or unreadable. */
  async entries(folder: string): Promise<readonly string[]> {
    return this.ask(folder, () => readdir(folder)).catch(() => [])
  }

  /** @throws FileTimeoutError, NotRegularFileError, FileTooLargeError or a system error */
  async read(file: string, maximumBytes: number): Promise<Uint8Array> {
    return this.ask(file, () => readRegularFile(file, maximumBytes))
  }

  /** @throws FileTimeoutError */
  async ask<T>(file: string, question: () => Promise<T>): Promise<T> {
    if (this.refuses(file)) throw new Stalled()
    const answer = question()
    const { promise: tooLate, reject } = Promise.withResolvers<never>()
    const timer = this.#clock.after(patienceMillis, () => {
      this.#hanging.add(file)
      const end = (): void => {
        this.#hanging.delete(file)
        this.#answered()
      }
      answer.then(end, end)
      reject(new Stalled())
    })
    try {
      return await Promise.race([answer, tooLate])
    } finally {
      timer.cancel()
    }
  }
}

/** Uses O_NONBLOCK, because a pipe without a writer or the kernel log would block forever. */
async function readRegularFile(file: string, maximumBytes: number): Promise<Uint8Array> {
  const handle = await open(file, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0))
  try {
    if (!(await handle.stat()).isFile()) throw new NotRegular()
    // Count bytes while reading, because `stat` reports a size of 0 for kernel files.
    const chunks: Uint8Array[] = []
    let bytes = 0
    for await (const chunk of handle.createReadStream({ autoClose: false, highWaterMark: 1 << 20 })) {
      chunks.push(chunk)
      bytes += chunk.byteLength
      if (bytes > maximumBytes) throw new TooLarge()
    }
    return Buffer.concat(chunks)
  } finally {
    await handle.close()
  }
}
