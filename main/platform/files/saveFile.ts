/**
 * Saves a file whole or not at all: the content goes to a temporary file, which then gets the file's name.
 * Writes use `writeFile`, which continues after a short write until it is done or fails. `write` does not.
 */
import { randomUUID } from 'node:crypto'
import * as fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'

type Content = string | Uint8Array

interface SaveOptions {
  /** Fails with `EEXIST` instead of replacing a file. */
  readonly isNew?: boolean
  /** Keeps the owner and mode of the replaced file. Otherwise only the owner can read the file. */
  readonly keepsPermissions?: boolean
  /** Additional free disk space to require. */
  readonly spareBytes?: number
  /** Does not wait for the disk. For temporary files, and content that has its own checksum. */
  readonly skipsFlush?: boolean
}

const writeAll = promisify(fs.writeFile)
const flush = promisify(fs.fsync)
const renameRetryMs = 50
const maxRenameRetries = 40

/** Creates missing folders, and follows symbolic links. Returns the size. @throws on file system errors */
export async function saveFile(
  file: string,
  content: Content | AsyncIterable<Content>,
  options: SaveOptions = {},
): Promise<number> {
  const chunks = typeof content === 'string' || content instanceof Uint8Array ? [content] : content
  const temporary = new TemporaryFile(file, options)
  try {
    let size = 0
    for await (const chunk of chunks) {
      await writeAll(temporary.fd, chunk)
      size += Buffer.byteLength(chunk)
    }
    temporary.finish(size)
    if (!options.skipsFlush) await flush(temporary.fd)
    temporary.moveIntoPlace()
    return size
  } finally {
    temporary.remove()
  }
}

/** `saveFile` for workers, and for small files that must be saved before the process exits. */
export function saveFileSync(file: string, content: Content, options: SaveOptions = {}): void {
  const temporary = new TemporaryFile(file, options)
  try {
    fs.writeFileSync(temporary.fd, content)
    temporary.finish(Buffer.byteLength(content))
    if (!options.skipsFlush) fs.fsyncSync(temporary.fd)
    temporary.moveIntoPlace()
  } finally {
    temporary.remove()
  }
}

export function isFileExistsError(error: unknown): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException
  return code === 'EEXIST' && syscall !== 'mkdir'
}

class TemporaryFile {
  readonly fd: number
  readonly #path: string
  readonly #target: string
  readonly #options: SaveOptions
  readonly #replaced: fs.Stats | undefined
  #isOpen = true

  constructor(file: string, options: SaveOptions) {
    const folder = path.dirname(file)
    // On Windows, even a recursive mkdir fails for the root of a drive.
    if (!fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory())
      fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
    this.#options = options
    this.#replaced = options.isNew ? undefined : fs.statSync(file, { throwIfNoEntry: false })
    this.#target = this.#replaced === undefined ? file : fs.realpathSync(file)
    // Shortened, because the file's own name can be as long as the file system allows.
    const prefix = path.basename(this.#target).slice(0, 40)
    this.#path = path.join(path.dirname(this.#target), `.${prefix}.${randomUUID()}.tmp`)
    this.fd = fs.openSync(this.#path, 'wx', 0o600)
  }

  /** Checks the size and the spare space, and sets the permissions. */
  finish(expectedSize: number): void {
    const { spareBytes = 0, keepsPermissions } = this.#options
    const { size, uid, gid, mode } = fs.fstatSync(this.fd)
    if (size !== expectedSize) throw new Error(`only ${size} of ${expectedSize} bytes were written`)
    if (spareBytes > 0) {
      fs.writeFileSync(this.fd, Buffer.alloc(spareBytes))
      fs.ftruncateSync(this.fd, size)
    }
    const replaced = this.#replaced
    if (replaced === undefined) return
    // A command run with sudo must not take a file away from its user.
    const keepsOwner = keepsPermissions || process.getuid?.() === 0
    if (keepsOwner && (uid !== replaced.uid || gid !== replaced.gid))
      fs.fchownSync(this.fd, replaced.uid, replaced.gid)
    if (keepsPermissions && mode !== replaced.mode) fs.fchmodSync(this.fd, replaced.mode)
  }

  moveIntoPlace(): void {
    this.#close()
    if (this.#options.isNew) linkNew(this.#path, this.#target)
    else renameOver(this.#path, this.#target)
  }

  remove(): void {
    this.#close()
    fs.rmSync(this.#path, { force: true })
  }

  #close(): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    fs.closeSync(this.fd)
  }
}

/** `link` fails if the target exists. Without hard link support, reserve the name and then rename. */
function linkNew(source: string, target: string): void {
  try {
    fs.linkSync(source, target)
  } catch (error) {
    if (isFileExistsError(error)) throw error
    fs.closeSync(fs.openSync(target, 'wx', 0o600))
    renameOver(source, target)
  }
}

/** Windows cannot replace a file while any program has it open, even briefly for reading. */
function renameOver(source: string, target: string): void {
  for (let retries = 0; ; retries++) {
    try {
      fs.renameSync(source, target)
      return
    } catch (error) {
      const isInUse = ['EPERM', 'EACCES', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '')
      if (process.platform !== 'win32' || !isInUse || retries === maxRenameRetries) throw error
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, renameRetryMs)
  }
}
