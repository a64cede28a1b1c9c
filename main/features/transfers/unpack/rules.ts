import { open, rm, stat } from 'node:fs/promises'
import path from 'node:path'

export interface FileSystemRules {
  readonly isWindows: boolean
  /** Case-insensitive file systems may also ignore Unicode normalization. */
  readonly isCaseInsensitive: boolean
  readonly umask: number
}

/**
 * Probes with a temporary file, because case sensitivity varies by volume.
 * @param folder a private folder that is safe to write to
 */
export async function detectFileSystemRules(folder: string): Promise<FileSystemRules> {
  const probe = path.join(folder, 'probe')
  await (await open(probe, 'wx', 0o777)).close()
  try {
    const { mode } = await stat(probe)
    const isCaseInsensitive = await stat(path.join(folder, 'PROBE')).then(
      () => true,
      () => false,
    )
    return { isWindows: process.platform === 'win32', isCaseInsensitive, umask: 0o777 & ~mode }
  } finally {
    await rm(probe)
  }
}
