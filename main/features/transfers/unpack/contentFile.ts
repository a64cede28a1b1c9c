import { constants } from 'node:fs'
import { type FileHandle, open, rm } from 'node:fs/promises'
import type { TarEntry } from '../tar/reader.ts'

/** Holes smaller than a disk block save no space. */
const minHoleBytes = 4096
const zeros = Buffer.alloc(64 * 1024)

const { O_CREAT, O_EXCL, O_WRONLY } = constants
// O_NOFOLLOW is not available on Windows.
const noFollow = (constants as { readonly O_NOFOLLOW?: number }).O_NOFOLLOW ?? 0

/**
 * Creates a new file, and removes it on failure. Long runs of zeros are written sparsely. The umask applies,
 * and the setuid, setgid and sticky bits are dropped.
 */
export async function writeContent(
  file: string,
  { mode, mtimeMs, content }: Pick<TarEntry, 'mode' | 'mtimeMs' | 'content'>,
  onBytes: (bytes: number) => void,
): Promise<void> {
  const handle = await open(file, O_CREAT | O_EXCL | O_WRONLY | noFollow, (mode & 0o777) | 0o400)
  try {
    await writeSparse(handle, content, onBytes)
    await handle.utimes(mtimeMs / 1000, mtimeMs / 1000)
    await handle.close()
  } catch (error) {
    await handle.close().catch(() => undefined)
    await rm(file, { force: true })
    throw error
  }
}

async function writeSparse(
  handle: FileHandle,
  content: AsyncIterable<Uint8Array>,
  onBytes: (bytes: number) => void,
): Promise<void> {
  let position = 0
  let endsWithHole = false
  for await (const chunk of content) {
    endsWithHole = isHole(chunk)
    if (!endsWithHole) await writeAll(handle, chunk, position)
    position += chunk.length
    onBytes(chunk.length)
  }
  if (endsWithHole) await handle.truncate(position)
}

async function writeAll(handle: FileHandle, chunk: Uint8Array, position: number): Promise<void> {
  for (let offset = 0; offset < chunk.length; ) {
    const { bytesWritten } = await handle.write(chunk, offset, chunk.length - offset, position + offset)
    offset += bytesWritten
  }
}

function isHole(chunk: Uint8Array): boolean {
  if (chunk.length < minHoleBytes || chunk[0] !== 0) return false
  for (let offset = 0; offset < chunk.length; offset += zeros.length) {
    const part = chunk.subarray(offset, offset + zeros.length)
    if (zeros.compare(part, 0, part.length, 0, part.length) !== 0) return false
  }
  return true
}
