import { access, constants, realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import { localPath } from '#main/platform/files/localPath.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { alreadyThere, kindAt } from '../unpack/place.ts'

export interface LocalPlaces {
  /** The user's home folder. */
  readonly home: string
  /** Paths that a transfer must never modify, such as settings and kubeconfigs. */
  readonly guarded: () => readonly string[]
}

/** A download destination, with symlinks in its parent folder resolved. */
export interface LocalTarget {
  readonly file: string
  readonly folder: string
  readonly whyGuarded: (file: string) => string
  readonly holdsGuarded: (folder: string) => boolean
}

/**
 * Like `cp`, appends `name` if the destination is a folder.
 * @throws AppError if the destination is not writable or must not be overwritten
 */
export async function localTarget(
  written: string,
  name: string,
  { mayOverwrite, places }: { readonly mayOverwrite: boolean; readonly places: LocalPlaces },
): Promise<LocalTarget> {
  const asked = localPath(written, places.home)
  const isInto = await isFolder(asked)
  if (isInto && name === '')
    throw invalid(`“${asked}” is a folder. Add a file or folder name to the end of the path.`)
  if (!isInto && /[/\\]$/.test(written)) throw invalid(`The folder “${asked}” does not exist.`)
  const parent = isInto ? asked : path.dirname(asked)
  const folder = await writableFolder(parent)
  const file = path.join(folder, isInto ? name : path.basename(asked))
  const guard = await guardOf(places.guarded())
  const why = guard.whyGuarded(file)
  if (why !== '') throw invalid(`Cannot write to “${file}”. ${why}`)
  if (!mayOverwrite && (await kindAt(file)) !== null) throw alreadyThere(file)
  return { file, folder, ...guard }
}

async function isFolder(file: string): Promise<boolean> {
  return await stat(file).then(
    found => found.isDirectory(),
    () => false,
  )
}

async function writableFolder(folder: string): Promise<string> {
  try {
    const real = await realpath(folder)
    if (!(await isFolder(real))) throw invalid(`“${folder}” is not a folder.`)
    await access(real, constants.W_OK | constants.X_OK)
    return real
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR') throw invalid(`The folder “${folder}” does not exist.`)
    if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS')
      throw invalid(`The folder “${folder}” is not writable.`, 'denied')
    throw error
  }
}

/** Guards each path and its symlink target. */
async function guardOf(
  guarded: readonly string[],
): Promise<Pick<LocalTarget, 'whyGuarded' | 'holdsGuarded'>> {
  const real = await Promise.all(guarded.map(file => realpath(file).catch(() => file)))
  const all = [...new Set([...guarded, ...real])]
  return {
    whyGuarded: file =>
      all.some(each => isWithin(file, each))
        ? 'This location contains Gatehouse settings or a kubeconfig.'
        : '',
    holdsGuarded: folder => all.some(each => isWithin(each, folder)),
  }
}

/** Ignores case, like most desktop file systems. */
function isWithin(file: string, folder: string): boolean {
  const way = path.relative(folder.toLowerCase(), file.toLowerCase())
  return way !== '..' && !way.startsWith(`..${path.sep}`) && !path.isAbsolute(way)
}

function invalid(message: string, kind: AppErrorBody['kind'] = 'invalid'): AppError {
  return new AppError({ kind, message })
}
