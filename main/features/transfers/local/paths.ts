import { access, constants, realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import { resolveLocalPath } from '#main/platform/files/localPath.ts'
import { appError } from '#shared/errors/index.ts'
import { alreadyExistsError, getPathKind } from '../unpack/moveIntoPlace.ts'

export interface LocalPaths {
  /** The user's home folder. */
  readonly home: string
  /** Paths that a transfer must never modify, such as settings and kubeconfigs. */
  readonly getGuardedPaths: () => readonly string[]
}

/** A download destination, with symlinks in its parent folder resolved. */
export interface LocalTarget {
  readonly file: string
  readonly folder: string
  readonly getBlockReason: (file: string) => string // Why the file must not be written, or '' if it may be.
  readonly containsBlockedPath: (folder: string) => boolean
}

/**
 * Like `cp`, appends `name` if the destination is a folder.
 * @throws AppError if the destination is not writable or must not be overwritten
 */
export async function resolveLocalTarget(
  input: string,
  name: string,
  { overwrite, localPaths }: { readonly overwrite: boolean; readonly localPaths: LocalPaths },
): Promise<LocalTarget> {
  const requested = resolveLocalPath(input, localPaths.home)
  const isFolderDestination = await isFolder(requested)
  if (isFolderDestination && name === '')
    throw appError('invalid', `“${requested}” is a folder. Add a file or folder name to the end of the path.`)
  if (!isFolderDestination && /[/\\]$/.test(input))
    throw appError('invalid', `The folder “${requested}” does not exist.`)
  const parent = isFolderDestination ? requested : path.dirname(requested)
  const folder = await resolveWritableFolder(parent)
  const file = path.join(folder, isFolderDestination ? name : path.basename(requested))
  const guard = await createGuard(localPaths.getGuardedPaths())
  const reason = guard.getBlockReason(file)
  if (reason !== '') throw appError('invalid', `Cannot write to “${file}”. ${reason}`)
  if (!overwrite && (await getPathKind(file)) !== null) throw alreadyExistsError(file)
  return { file, folder, ...guard }
}

async function isFolder(file: string): Promise<boolean> {
  return await stat(file).then(
    stats => stats.isDirectory(),
    () => false,
  )
}

async function resolveWritableFolder(folder: string): Promise<string> {
  try {
    const resolved = await realpath(folder)
    if (!(await isFolder(resolved))) throw appError('invalid', `“${folder}” is not a folder.`)
    await access(resolved, constants.W_OK | constants.X_OK)
    return resolved
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR')
      throw appError('invalid', `The folder “${folder}” does not exist.`)
    if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS')
      throw appError('denied', `The folder “${folder}” is not writable.`)
    throw error
  }
}

/** Guards each path and its symlink target. */
async function createGuard(
  guarded: readonly string[],
): Promise<Pick<LocalTarget, 'getBlockReason' | 'containsBlockedPath'>> {
  const resolved = await Promise.all(guarded.map(file => realpath(file).catch(() => file)))
  const paths = [...new Set([...guarded, ...resolved])]
  return {
    getBlockReason: file =>
      paths.some(guardedPath => isWithin(file, guardedPath))
        ? 'This location contains Gatehouse settings or a kubeconfig.'
        : '',
    containsBlockedPath: folder => paths.some(guardedPath => isWithin(guardedPath, folder)),
  }
}

/** Ignores case, like most desktop file systems. */
function isWithin(file: string, folder: string): boolean {
  const relative = path.relative(folder.toLowerCase(), file.toLowerCase())
  return relative !== '..' && !relative.startsWith(`..${path.sep}`) && !path.isAbsolute(relative)
}
