import { readdirSync, rmSync, statSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { AppError, errorMessage } from '#shared/errors/index.ts'
import type { StoredItem } from '#shared/ipc/index.ts'

export interface StoredPlaces {
  readonly settingsFile: string
  /** Rotated logs have the suffixes `.1`, `.2` and so on. */
  readonly logFile: string
  readonly pastedFolder: string
  readonly draftsFolder: string
  /** The rotated file has the suffix `.1`. */
  readonly journalFile: string
  /** Clears drafts or history through their stores, which also keep them in memory. */
  readonly clearWrites: (what: WritesKept) => Promise<void>
}

type WritesKept = 'drafts' | 'journal'

/** Returns the disk usage of each category. Missing files count as zero. */
export function storedItems(places: StoredPlaces): readonly StoredItem[] {
  const { settingsFile, logFile, pastedFolder, draftsFolder, journalFile } = places
  return [
    { what: 'settings', path: settingsFile, ...sizeOf(relatives(settingsFile)) },
    { what: 'log', path: logFile, ...sizeOf(relatives(logFile)) },
    { what: 'pasted', path: pastedFolder, ...sizeOf(filesOf(pastedFolder)) },
    { what: 'drafts', path: draftsFolder, ...sizeOf(filesOf(draftsFolder)) },
    { what: 'journal', path: journalFile, ...sizeOf(relatives(journalFile)) },
  ]
}

/** Truncates the current log, which is still open for writing, and deletes rotated logs. */
export function clearLog({ logFile }: StoredPlaces): void {
  orRefused(logFile, () => {
    for (const file of relatives(logFile)) {
      if (file === logFile) truncateSync(file)
      else rmSync(file, { force: true })
    }
  })
}

export function clearPasted({ pastedFolder }: StoredPlaces): void {
  orRefused(pastedFolder, () => {
    for (const file of filesOf(pastedFolder)) rmSync(file, { force: true })
  })
}

export async function clearWritten(what: WritesKept, places: StoredPlaces): Promise<void> {
  const place = what === 'drafts' ? places.draftsFolder : places.journalFile
  try {
    await places.clearWrites(what)
  } catch (error) {
    throw notCleared(place, error)
  }
}

/** Returns the file with its rotated copies and backups. */
function relatives(file: string): readonly string[] {
  return filesOf(path.dirname(file)).filter(other => other === file || other.startsWith(`${file}.`))
}

function filesOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => path.join(folder, entry.name))
  } catch {
    return [] // The folder has not been created yet.
  }
}

function sizeOf(files: readonly string[]): Pick<StoredItem, 'files' | 'bytes'> {
  const sizes = files.map(file => statSync(file, { throwIfNoEntry: false })?.size ?? 0)
  return { files: files.length, bytes: sizes.reduce((sum, size) => sum + size, 0) }
}

function orRefused(what: string, clear: () => void): void {
  try {
    clear()
  } catch (error) {
    throw notCleared(what, error)
  }
}

function notCleared(what: string, error: unknown): AppError {
  const reason = errorMessage(error)
  return new AppError({ kind: 'badConfig', message: `Could not clear ${what}: ${reason}.` })
}
