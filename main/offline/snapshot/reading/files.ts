import { type Dirent, readdirSync, type Stats } from 'node:fs'
import { lstat, realpath, stat } from 'node:fs/promises'
import path from 'node:path'
import type { Limits } from './limits.ts'
import { parseLogPath } from './logFiles.ts'
import { describeReadError, type Problems } from './problems.ts'

export interface DiskFile {
  readonly path: string
  readonly bytes: number
  /** True if the user specified this file, rather than a folder containing it. */
  readonly isExplicit: boolean
}

export class LimitExceededError extends Error {}

/**
 * Lists files recursively, without duplicates or hidden entries. Unreadable paths are reported as problems.
 * So are symlinks that point outside `paths`, because snapshots are untrusted.
 */
export async function listFiles(
  paths: readonly string[],
  problems: Problems,
  limits: Limits,
): Promise<readonly DiskFile[]> {
  const candidates: { readonly path: string; readonly realPath: string; readonly isExplicit: boolean }[] = []
  const seen = new Set<string>()
  const roots = (await Promise.all(paths.map(tryRealpath))).filter(root => root !== null)
  let fileCount = 0
  const checkFileLimit = (count: number): void => {
    if (count > limits.files)
      throw new LimitExceededError(
        `The folder has more than ${limits.files.toLocaleString('en')} files. Open a subfolder.`,
      )
  }
  checkFileLimit(countFiles(roots, limits.files))
  const visit = async (file: string, isExplicit: boolean): Promise<void> => {
    const stats = await tryStat(file, isExplicit, problems)
    if (stats === null) return
    // Resolve the real path to detect symlink cycles and duplicates.
    const realPath = await tryRealpath(file)
    if (realPath === null || !roots.some(root => isWithin(realPath, root)))
      problems.add(file, 0, 'Skipped a symlink that points outside the opened folder.')
    // A support bundle links to its logs from other folders. Only the real path names the Pod.
    else if (stats.isFile())
      candidates.push({ path: parseLogPath(realPath) ? realPath : file, realPath, isExplicit })
    else if (stats.isDirectory())
      await addFolder(path.join(file, '_').slice(0, -1), path.join(realPath, path.sep))
    else if (isExplicit) problems.add(file, 0, 'Not a file or folder.')
  }
  // Both paths end with a separator. Only symlinks need `stat`; other entries already have their type.
  const addFolder = async (folder: string, realPath: string): Promise<void> => {
    if (seen.has(realPath)) return
    seen.add(realPath)
    for (const entry of readSortedEntries(folder, problems)) {
      const { name } = entry
      if (entry.isFile()) {
        // Check the limit again, because a symlink can lead to a hidden folder that `countFiles` skipped.
        checkFileLimit(++fileCount)
        candidates.push({ path: folder + name, realPath: realPath + name, isExplicit: false })
      } else if (entry.isDirectory()) await addFolder(folder + name + path.sep, realPath + name + path.sep)
      else await visit(folder + name, false)
    }
  }
  for (const input of paths) await visit(input, true)
  const unique = candidates.filter(({ realPath }) => !seen.has(realPath) && seen.add(realPath))
  checkFileLimit(unique.length)
  const files: DiskFile[] = []
  for (const { path: file, isExplicit } of unique) {
    const stats = await tryStat(file, isExplicit, problems)
    if (stats !== null) files.push({ path: file, isExplicit, bytes: stats.size })
  }
  return files
}

/** Counts the regular files in folders, and stops above the limit. Twice as fast as `listFiles`. */
function countFiles(roots: readonly string[], limit: number): number {
  // A Set visits the folders that are added during the loop, and each only once.
  const folders = new Set(roots.map(root => path.join(root, path.sep)))
  let count = 0
  for (const folder of folders) {
    try {
      for (const entry of readVisibleEntries(folder)) {
        if (entry.isFile()) count++
        else if (entry.isDirectory()) folders.add(folder + entry.name + path.sep)
      }
    } catch {
      // The path is not a folder or is unreadable. `listFiles` reports any error later.
    }
    if (count > limit) break
  }
  return count
}

/** Returns null if there is no real path, as with some system symlinks. */
const tryRealpath = (file: string): Promise<string | null> => realpath(file).catch(() => null)

function isWithin(file: string, folder: string): boolean {
  const relative = path.relative(folder, file)
  return relative !== '..' && !relative.startsWith(`..${path.sep}`) && !path.isAbsolute(relative)
}

async function tryStat(file: string, isExplicit: boolean, problems: Problems): Promise<Stats | null> {
  try {
    return await stat(file)
  } catch (error) {
    // Ignore broken symlinks inside a folder, which occur in must-gather output.
    const entry = isExplicit ? null : await lstat(file).catch(() => null)
    if (!entry?.isSymbolicLink()) problems.add(file, 0, `Cannot read the file: ${describeReadError(error)}.`)
    return null
  }
}

/** Synchronous, because that takes a fraction of the CPU time, and snapshots are read in a worker. */
function readVisibleEntries(folder: string): Dirent[] {
  return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.'))
}

function readSortedEntries(folder: string, problems: Problems): readonly Dirent[] {
  try {
    return readVisibleEntries(folder).sort((a, b) => (a.name < b.name ? -1 : 1))
  } catch (error) {
    problems.add(path.join(folder, '.'), 0, `Cannot read the file: ${describeReadError(error)}.`)
    return []
  }
}
