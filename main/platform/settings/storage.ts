import { readdirSync, rmSync, statSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { type AppError, appError, errorMessage } from '#shared/errors/index.ts'
import type { StoredItem } from '#shared/ipc/index.ts'

export interface StoragePaths {
  readonly settingsFile: string
  /** Rotated logs have the suffixes `.1`, `.2` and so on. */
  readonly logFile: string
  readonly pastedFolder: string
  readonly draftsFolder: string
  /** The rotated file has the suffix `.1`. */
  readonly historyFile: string
  /** Clears drafts or history through their stores, which also keep them in memory. */
  readonly clearWrites: (category: WriteDataKind) => Promise<void>
}

type WriteDataKind = 'drafts' | 'history'

/** Returns the disk usage of each category. Missing files count as zero. */
export function getStorageUsage(paths: StoragePaths): readonly StoredItem[] {
  const { settingsFile, logFile, pastedFolder, draftsFolder, historyFile } = paths
  return [
    { category: 'settings', path: settingsFile, ...measure(listRelatedFiles(settingsFile)) },
    { category: 'log', path: logFile, ...measure(listRelatedFiles(logFile)) },
    { category: 'pasted', path: pastedFolder, ...measure(listFiles(pastedFolder)) },
    { category: 'drafts', path: draftsFolder, ...measure(listFiles(draftsFolder)) },
    { category: 'history', path: historyFile, ...measure(listRelatedFiles(historyFile)) },
  ]
}

/** Truncates the current log, which is still open for writing, and deletes rotated logs. */
export function clearLog({ logFile }: StoragePaths): void {
  clearOrThrow(logFile, () => {
    for (const file of listRelatedFiles(logFile)) {
      if (file === logFile) truncateSync(file)
      else rmSync(file, { force: true })
    }
  })
}

export function clearPasted({ pastedFolder }: StoragePaths): void {
  clearOrThrow(pastedFolder, () => {
    for (const file of listFiles(pastedFolder)) rmSync(file, { force: true })
  })
}

export async function clearWriteData(category: WriteDataKind, paths: StoragePaths): Promise<void> {
  const location = category === 'drafts' ? paths.draftsFolder : paths.historyFile
  try {
    await paths.clearWrites(category)
  } catch (error) {
    throw clearError(location, error)
  }
}

/** Returns the file with its rotated copies and backups. */
function listRelatedFiles(file: string): readonly string[] {
  return listFiles(path.dirname(file)).filter(other => other === file || other.startsWith(`${file}.`))
}

function listFiles(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => path.join(folder, entry.name))
  } catch {
    return [] // The folder has not been created yet.
  }
}

function measure(files: readonly string[]): Pick<StoredItem, 'files' | 'bytes'> {
  const sizes = files.map(file => statSync(file, { throwIfNoEntry: false })?.size ?? 0)
  return { files: files.length, bytes: sizes.reduce((sum, size) => sum + size, 0) }
}

function clearOrThrow(target: string, clear: () => void): void {
  try {
    clear()
  } catch (error) {
    throw clearError(target, error)
  }
}

function clearError(target: string, error: unknown): AppError {
  const reason = errorMessage(error)
  return appError('badConfig', `Could not clear ${target}: ${reason}.`)
}
