import { lstat, mkdir, readdir, rename } from 'node:fs/promises'
import path from 'node:path'
import { AppError } from '#shared/errors/index.ts'

export interface MoveOptions {
  /** Allows replacing existing files. Other files in an existing folder are kept. */
  readonly overwrite: boolean
  /** Returns why a path must not be written, or an empty string. */
  readonly getGuardReason: (file: string) => string
  readonly containsGuardedPath: (folder: string) => boolean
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
  await move(
    { source: stagingPath, target: destination, relativePath: '', isFolder: sourceKind === 'folder' },
    targetKind,
    options,
  )
}

interface Move {
  readonly source: string
  readonly target: string
  readonly relativePath: string
  readonly isFolder: boolean
}

async function move(step: Move, targetKind: 'folder' | 'file' | null, options: MoveOptions): Promise<void> {
  const { source, target, relativePath, isFolder } = step
  if (!isFolder || (targetKind === null && !options.containsGuardedPath(target)))
    return await rename(source, target)
  if (targetKind === null) await mkdir(target, { mode: (await lstat(source)).mode & 0o777 })
  await mergeFolder(source, target, relativePath, options)
}

async function mergeFolder(
  from: string,
  to: string,
  relativeDir: string,
  options: MoveOptions,
): Promise<void> {
  for (const name of await readdir(from)) {
    const [source, target, relativePath] = [
      path.join(from, name),
      path.join(to, name),
      path.posix.join(relativeDir, name),
    ]
    const [kind, targetKind] = [await getPathKind(source), await getPathKind(target)]
    const reason = options.getGuardReason(target)
    if (reason !== '') options.onSkipped(relativePath, reason)
    else if (targetKind !== null && (kind === 'folder') !== (targetKind === 'folder'))
      options.onSkipped(relativePath, `A ${targetKind} with this name already exists.`)
    else await move({ source, target, relativePath, isFolder: kind === 'folder' }, targetKind, options)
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
  return new AppError({
    kind: 'conflict',
    reason: 'AlreadyExists',
    message: `“${destination}” already exists. Choose another name, or overwrite it.`,
  })
}

export function typeMismatchError(destination: string, kind: 'folder' | 'file'): AppError {
  const other = kind === 'folder' ? 'file' : 'folder'
  return new AppError({
    kind: 'conflict',
    message: `Cannot overwrite the ${kind} “${destination}” with a ${other}. Choose another name.`,
  })
}
