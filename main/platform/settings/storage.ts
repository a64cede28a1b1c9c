import { readdirSync, rmSync, statSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { appError, errorMessage } from '#shared/errors/index.ts'
import type { StoredItem } from '#shared/ipc/index.ts'

export interface StoragePaths {
  readonly settingsFile: string
  /** Rotated logs have the suffixes `.1`, `.2` and so on. */
  readonly logFile: string
  readonly pastedFolder: string // Kubeconfigs that the user pasted.
  readonly draftsFolder: string
  /** The rotated file has the suffix `.1`. */
  readonly historyFile: string
  /** Clears drafts or history through their stores, which also keep them in memory. */
  readonly clearWrites: (category: WriteDataKind) => Promise<void>
  readonly timelineFolder: string
  readonly clearTimeline: () => Promise<void>
}

type WriteDataKind = 'drafts' | 'history'

/** Returns the disk usage of each category. Missing files count as zero. */
export function getStorageUsage(paths: StoragePaths): readonly StoredItem[] {
  const { settingsFile, logFile, pastedFolder, draftsFolder, historyFile, timelineFolder } = paths
  return [
    { category: 'settings', path: settingsFile, ...getDiskUsage(listRelatedFiles(settingsFile)) },
    { category: 'log', path: logFile, ...getDiskUsage(listRelatedFiles(logFile)) },
    { category: 'pasted', path: pastedFolder, ...getDiskUsage(listFiles(pastedFolder)) },
    { category: 'drafts', path: draftsFolder, ...getDiskUsage(listFiles(draftsFolder)) },
    { category: 'history', path: historyFile, ...getDiskUsage(listRelatedFiles(historyFile)) },
    { category: 'timeline', path: timelineFolder, ...getDiskUsage(listFiles(timelineFolder, true)) },
  ]
}

/** @throws AppError `badConfig` */
export async function clearStorage(
  category: WriteDataKind | 'log' | 'pasted' | 'timeline',
  paths: StoragePaths,
): Promise<void> {
  const { logFile: log, pastedFolder: pasted, draftsFolder: drafts, historyFile: history } = paths
  try {
    if (category === 'log') clearLog(log)
    else if (category === 'pasted') for (const file of listFiles(pasted)) rmSync(file, { force: true })
    else if (category === 'timeline') await paths.clearTimeline()
    else await paths.clearWrites(category)
  } catch (error) {
    const location = { log, pasted, drafts, history, timeline: paths.timelineFolder }[category]
    throw appError('badConfig', `Could not clear ${location}: ${errorMessage(error)}.`)
  }
}

/** Truncates the current log, which is still open for writing, and deletes rotated logs. */
function clearLog(logFile: string): void {
  for (const file of listRelatedFiles(logFile)) {
    if (file === logFile) truncateSync(file)
    else rmSync(file, { force: true })
  }
}

/** Returns the file with its rotated copies and backups. */
function listRelatedFiles(file: string): readonly string[] {
  return listFiles(path.dirname(file)).filter(other => other === file || other.startsWith(`${file}.`))
}

function listFiles(folder: string, recursive = false): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true, recursive })
      .filter(entry => entry.isFile())
      .map(entry => path.join(entry.parentPath, entry.name))
  } catch {
    return [] // The folder has not been created yet.
  }
}

function getDiskUsage(files: readonly string[]): Pick<StoredItem, 'files' | 'bytes'> {
  const sizes = files.map(file => statSync(file, { throwIfNoEntry: false })?.size ?? 0)
  return { files: files.length, bytes: sizes.reduce((sum, size) => sum + size, 0) }
}
