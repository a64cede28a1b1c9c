import { constants, type Stats } from 'node:fs'
import { type FileHandle, lstat, open, opendir, readlink, stat } from 'node:fs/promises'
import path from 'node:path'
import type { ProgressCallbacks } from '../copies/copy.ts'
import { createTarPadding, encodeTarHeader, tarEnd } from '../tar/writer.ts'

/** Reports a skipped or altered entry, by its path relative to the root. */
type OnSkipped = (path: string, reason: string) => void

interface TreeEntry {
  readonly file: string
  /** Empty for the root. */
  readonly relativePath: string
  readonly stats: Stats
}

const chunkBytes = 64 * 1024

/** Returns the total size in bytes of a file or folder. */
export async function measureTree(root: string, signal: AbortSignal): Promise<number> {
  let size = 0
  for await (const { stats } of walk(root, signal)) if (stats.isFile()) size += stats.size
  return size
}

export interface TreeOptions extends Pick<ProgressCallbacks, 'onBytes' | 'onEntry'> {
  /** Name of the root entry in the archive. */
  readonly rootName: string
  readonly signal: AbortSignal
  readonly onSkipped: OnSkipped
}

/** Streams a file or folder as a tar. Only a symlink at the root is followed. */
export async function* packTree(root: string, options: TreeOptions): AsyncGenerator<Uint8Array> {
  const { rootName, signal, onEntry, onSkipped } = options
  for await (const entry of walk(root, signal, onSkipped)) {
    const { file, relativePath, stats } = entry
    const headerFields = {
      path: relativePath === '' ? rootName : `${rootName}/${relativePath}`,
      linkTarget: '',
      mode: stats.mode,
      modified: stats.mtimeMs,
    }
    if (stats.isDirectory()) yield encodeTarHeader({ ...headerFields, type: 'folder', size: 0 })
    else if (stats.isSymbolicLink())
      yield encodeTarHeader({ ...headerFields, type: 'symlink', linkTarget: await readlink(file), size: 0 })
    else if (stats.isFile()) {
      const handle = await openFile(entry, onSkipped)
      if (handle === null) continue
      const createHeader = (size: number) => encodeTarHeader({ ...headerFields, type: 'file', size })
      yield* packFile(handle, createHeader, relativePath, options)
    } else {
      onSkipped(relativePath, 'Devices, pipes and sockets are not copied.')
      continue
    }
    onEntry()
  }
  yield tarEnd
}

/** Walks in pre-order, keeping one directory handle open per level. */
async function* walk(root: string, signal: AbortSignal, onSkipped?: OnSkipped): AsyncGenerator<TreeEntry> {
  const visit = async function* (file: string, relativePath: string): AsyncGenerator<TreeEntry> {
    signal.throwIfAborted()
    const stats =
      relativePath === '' ? await stat(file) : await skipOnError(() => lstat(file), relativePath, onSkipped)
    if (stats === null) return
    yield { file, relativePath, stats }
    if (!stats.isDirectory()) return
    const folder = await skipOnError(() => opendir(file), relativePath, onSkipped)
    if (folder === null) return
    for await (const { name } of folder)
      yield* visit(path.join(file, name), path.posix.join(relativePath, name))
  }
  yield* visit(root, '')
}

async function openFile({ file, relativePath }: TreeEntry, onSkipped: OnSkipped): Promise<FileHandle | null> {
  // Avoid blocking if the file was replaced by a FIFO. Windows neither has nor needs this flag.
  const nonBlocking = (constants as { readonly O_NONBLOCK?: number }).O_NONBLOCK ?? 0
  return await skipOnError(() => open(file, constants.O_RDONLY | nonBlocking), relativePath, onSkipped)
}

export async function* streamFile(
  file: string,
  options: Omit<TreeOptions, 'rootName'>,
): AsyncGenerator<Uint8Array> {
  const handle = await open(file)
  try {
    const { size } = await handle.stat()
    yield* readChunks(handle, { size, relativePath: '' }, options)
    options.onEntry()
  } finally {
    await handle.close()
  }
}

/** Uses the size at open time, because the header precedes the content. */
async function* packFile(
  handle: FileHandle,
  createHeader: (size: number) => Uint8Array,
  relativePath: string,
  options: TreeOptions,
): AsyncGenerator<Uint8Array> {
  try {
    const { size } = await handle.stat()
    yield createHeader(size)
    yield* readChunks(handle, { size, relativePath }, options)
    yield createTarPadding(size)
  } finally {
    await handle.close()
  }
}

async function* readChunks(
  handle: FileHandle,
  { size, relativePath }: { readonly size: number; readonly relativePath: string },
  { signal, onBytes, onSkipped }: Omit<TreeOptions, 'rootName'>,
): AsyncGenerator<Uint8Array> {
  for (let position = 0; position < size; ) {
    signal.throwIfAborted()
    const chunk = Buffer.allocUnsafe(Math.min(chunkBytes, size - position))
    const { bytesRead } = await handle.read(chunk, 0, chunk.length, position)
    if (bytesRead === 0) {
      onSkipped(relativePath, 'The file shrank during the copy, so its end was filled with zeros.')
      yield* zeros(size - position)
      return
    }
    position += bytesRead
    onBytes(bytesRead)
    yield chunk.subarray(0, bytesRead)
  }
}

function* zeros(size: number): Generator<Uint8Array> {
  for (let remaining = size; remaining > 0; remaining -= chunkBytes)
    yield Buffer.alloc(Math.min(remaining, chunkBytes))
}

/** Reports a file system error and returns null. Errors at the root are thrown. */
async function skipOnError<T>(
  action: () => Promise<T>,
  relativePath: string,
  onSkipped: OnSkipped | undefined,
): Promise<T | null> {
  try {
    return await action()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined || relativePath === '') throw error
    onSkipped?.(
      relativePath,
      code === 'EACCES' ? 'Cannot read the file: permission denied.' : `Cannot read the file (${code}).`,
    )
    return null
  }
}
