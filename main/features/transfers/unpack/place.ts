import { lstat, mkdir, readdir, rename } from 'node:fs/promises'
import path from 'node:path'
import { AppError } from '#shared/errors/index.ts'

export interface Placing {
  /** Allows replacing existing files. Other files in an existing folder are kept. */
  readonly mayOverwrite: boolean
  /** Returns why a path must not be written, or an empty string. */
  readonly whyGuarded: (file: string) => string
  readonly holdsGuarded: (folder: string) => boolean
  readonly onRefused: (path: string, why: string) => void
}

/**
 * Renames a finished download into place atomically. An existing folder is merged file by file.
 * @throws AppError `conflict` if the destination exists and cannot be overwritten
 */
export async function placeCopy(copy: string, destination: string, placing: Placing): Promise<void> {
  const [from, to] = [await kindAt(copy), await kindAt(destination)]
  if (to !== null && !placing.mayOverwrite) throw alreadyThere(destination)
  if (to !== null && (from === 'folder') !== (to === 'folder')) throw otherKind(destination, to)
  await move({ source: copy, target: destination, shown: '', isFolder: from === 'folder' }, to, placing)
}

interface Move {
  readonly source: string
  readonly target: string
  readonly shown: string
  readonly isFolder: boolean
}

async function move(step: Move, there: 'folder' | 'file' | null, placing: Placing): Promise<void> {
  const { source, target, shown, isFolder } = step
  if (!isFolder || (there === null && !placing.holdsGuarded(target))) return await rename(source, target)
  if (there === null) await mkdir(target, { mode: (await lstat(source)).mode & 0o777 })
  await fill(source, target, shown, placing)
}

async function fill(from: string, to: string, at: string, placing: Placing): Promise<void> {
  for (const name of await readdir(from)) {
    const [source, target, shown] = [path.join(from, name), path.join(to, name), path.posix.join(at, name)]
    const [kind, there] = [await kindAt(source), await kindAt(target)]
    const why = placing.whyGuarded(target)
    if (why !== '') placing.onRefused(shown, why)
    else if (there !== null && (kind === 'folder') !== (there === 'folder'))
      placing.onRefused(shown, `A ${there} with this name already exists.`)
    else await move({ source, target, shown, isFolder: kind === 'folder' }, there, placing)
  }
}

/** Does not follow symlinks. Returns null if the path does not exist. */
export async function kindAt(file: string): Promise<'folder' | 'file' | null> {
  try {
    return (await lstat(file)).isDirectory() ? 'folder' : 'file'
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}

export function alreadyThere(destination: string): AppError {
  return new AppError({
    kind: 'conflict',
    reason: 'AlreadyExists',
    message: `“${destination}” already exists. Choose another name, or overwrite it.`,
  })
}

export function otherKind(destination: string, kind: 'folder' | 'file'): AppError {
  const other = kind === 'folder' ? 'file' : 'folder'
  return new AppError({
    kind: 'conflict',
    message: `Cannot overwrite the ${kind} “${destination}” with a ${other}. Choose another name.`,
  })
}
