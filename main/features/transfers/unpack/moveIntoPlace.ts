import { lstat, mkdir, readdir, rename } from 'node:fs/promises'
import path from 'node:path'
import { type AppError, appError } from '#shared/errors/index.ts'

export interface MoveOptions {
  /** Allows replacing existing files. Other files in an existing folder are kept. */
  readonly overwrite: boolean
  /** Returns why a path must not be written, or an empty string. */
  readonly getBlockReason: (file: string) => string
  readonly containsBlockedPath: (folder: string) => boolean
  readonly onSkipped: (path: string, reason: string) => void
}

/**
 * Renames a finished download into place atomically. An existing folder is merged file by file.
 * @throws AppError `conflict` if the destination exists and cannot be overwritten
 */
export async function moveIntoPlace(
  stagingPath: string,
  destination: string,
  options: MoveOptions,
): Promise<void> {
  const [sourceKind, targetKind] = [await getPathKind(stagingPath), await getPathKind(destination)]
  if (targetKind !== null && !options.overwrite) throw alreadyExistsError(destination)
  if (targetKind !== null && (sourceKind === 'folder') !== (targetKind === 'folder'))
    throw typeMismatchError(destination, targetKind)
  await move(stagingPath, destination, '', options)
}

async function move(from: string, to: string, relativePath: string, options: MoveOptions): Promise<void> {
  const isFolder = (await getPathKind(from)) === 'folder'
  const targetKind = await getPathKind(to)
  if (targetKind !== null && isFolder !== (targetKind === 'folder'))
    return options.onSkipped(relativePath, `A ${targetKind} with this name already exists.`)
  if (!isFolder || (targetKind === null && !options.containsBlockedPath(to))) return await rename(from, to)
  if (targetKind === null) await mkdir(to, { mode: (await lstat(from)).mode & 0o777 })
  for (const name of await readdir(from)) {
    const [target, child] = [path.join(to, name), path.posix.join(relativePath, name)]
    const reason = options.getBlockReason(target)
    if (reason !== '') options.onSkipped(child, reason)
    else await move(path.join(from, name), target, child, options)
  }
}

/** Does not follow symlinks. Returns null if the path does not exist. */
export async function getPathKind(file: string): Promise<'folder' | 'file' | null> {
  try {
    return (await lstat(file)).isDirectory() ? 'folder' : 'file'
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}

export function alreadyExistsError(destination: string): AppError {
  const message = `“${destination}” already exists. Choose another name, or overwrite it.`
  return appError('conflict', message, 'AlreadyExists')
}

export function typeMismatchError(destination: string, kind: 'folder' | 'file'): AppError {
  const other = kind === 'folder' ? 'file' : 'folder'
  const message = `Cannot overwrite the ${kind} “${destination}” with a ${other}. Choose another name.`
  return appError('conflict', message)
}
