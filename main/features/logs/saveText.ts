import { randomUUID } from 'node:crypto'
import { access, readFile } from 'node:fs/promises'
import path from 'node:path'
import { resolveLocalPath } from '#main/platform/files/localPath.ts'
import { isFileExistsError, saveFile } from '#main/platform/files/saveFile.ts'
import { type AppError, appError, errorMessage, isAppError, isCanceled } from '#shared/errors/index.ts'

export interface SavedFile {
  readonly path: string
  readonly bytes: number
}

export interface SaveLocation {
  /** An absolute or `~/` path. Null creates a file in the Downloads folder. */
  readonly requestedPath: string | null
  /** The default file name, without an extension. */
  readonly name: string
  /** The user's home folder. */
  readonly home: string
}

/**
 * Streams text atomically to a new file with mode 0600.
 * @throws AppError `invalid` for a bad path, `conflict` if the file exists, `badConfig` if the write fails
 */
export async function saveText(
  { requestedPath, name, home }: SaveLocation,
  chunks: AsyncIterable<string>,
): Promise<SavedFile> {
  const file =
    requestedPath === null
      ? await findUnusedName(await findDownloadsFolder(home), name)
      : resolveSavePath(requestedPath, home)
  if (await exists(file)) throw fileExistsError(file)
  try {
    return { path: file, bytes: await saveFile(file, chunks, { isNew: true }) }
  } catch (error) {
    if (isFileExistsError(error)) throw fileExistsError(file)
    if (isAppError(error) || isCanceled(error)) throw error
    throw appError('badConfig', `Cannot save the log: ${errorMessage(error)}.`)
  }
}

function fileExistsError(file: string): AppError {
  return appError('conflict', `${file} already exists. Choose another name.`)
}

/** Log content is untrusted, so allow only non-executable extensions. */
const safeExtension = /\.(?:log|txt|jsonl|ndjson)$/i

function resolveSavePath(input: string, home: string): string {
  const file = resolveLocalPath(input, home)
  if (path.basename(file).startsWith('.') || /[/\\]$/.test(file))
    throw appError(
      'invalid',
      `Cannot write to “${input}”. The path must end with a file name that does not start with a dot.`,
    )
  return safeExtension.test(file) ? file : `${file}.log`
}

async function findUnusedName(folder: string, name: string): Promise<string> {
  for (let suffix = 1; suffix < 1000; suffix++) {
    const file = path.join(folder, suffix === 1 ? `${name}.log` : `${name}-${suffix}.log`)
    if (!(await exists(file))) return file
  }
  return path.join(folder, `${name}-${randomUUID().slice(0, 8)}.log`)
}

/** Returns the XDG download folder, or else ~/Downloads, or else the home folder. */
async function findDownloadsFolder(home: string): Promise<string> {
  const xdgFolder = await readXdgDownloadDir(home)
  for (const folder of [xdgFolder, path.join(home, 'Downloads')])
    if (folder !== null && (await exists(folder))) return folder
  return home
}

async function readXdgDownloadDir(home: string): Promise<string | null> {
  const configHome = process.env.XDG_CONFIG_HOME ?? path.join(home, '.config')
  try {
    const text = await readFile(path.join(configHome, 'user-dirs.dirs'), 'utf8')
    const [, folder] = /^XDG_DOWNLOAD_DIR="([^"\n]+)"/m.exec(text) ?? []
    const expanded = folder?.replace(/^\$HOME(?=\/|$)/, home)
    return expanded !== undefined && path.isAbsolute(expanded) ? expanded : null
  } catch {
    return null
  }
}

async function exists(file: string): Promise<boolean> {
  try {
    await access(file)
    return true
  } catch (error) {
    // Treat an inaccessible path as existing.
    return (error as NodeJS.ErrnoException).code !== 'ENOENT'
  }
}
