/** An asar reader, independent of the packer so that it can verify the packer's output. */
import { createHash } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { z } from 'zod'

export interface AsarFile {
  /** Relative path with forward slashes. */
  readonly path: string
  readonly content: Buffer
  /** Whether the content matches the hash in the header. */
  readonly isIntact: boolean
}

const fileEntry = z.object({
  size: z.number(),
  offset: z.string(),
  integrity: z.object({ algorithm: z.literal('SHA256'), hash: z.string() }),
})
const folderEntry = z.object({ files: z.record(z.string(), z.unknown()) })

/**
 * Returns the archive's files, sorted by path. The JSON header follows four little-endian integers: the
 * second is the header size and the fourth is the JSON length.
 * @throws on links, unpacked files and entries without a hash, which our archives never contain
 */
export async function readAsar(archive: string): Promise<readonly AsarFile[]> {
  const bytes = await readFile(archive)
  const start = 8 + bytes.readUInt32LE(4)
  const header: unknown = JSON.parse(bytes.subarray(16, 16 + bytes.readUInt32LE(12)).toString('utf8'))
  const files: AsarFile[] = []
  const walk = (entry: unknown, path: string): void => {
    const folder = folderEntry.safeParse(entry)
    if (folder.success) {
      for (const [name, child] of Object.entries(folder.data.files))
        walk(child, path === '' ? name : `${path}/${name}`)
      return
    }
    const { size, offset, integrity } = fileEntry.parse(entry)
    const content = bytes.subarray(start + Number(offset), start + Number(offset) + size)
    const isIntact = createHash('sha256').update(content).digest('hex') === integrity.hash
    files.push({ path, content, isIntact })
  }
  walk(header, '')
  return files.sort((a, b) => (a.path < b.path ? -1 : 1))
}

export async function extract(files: readonly AsarFile[], folder: string): Promise<void> {
  for (const { path, content } of files) {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), content)
  }
}
