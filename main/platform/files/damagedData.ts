import { chmodSync, lstatSync, renameSync } from 'node:fs'
import { Observable } from '#shared/async/index.ts'

/** Renames a damaged file or folder to `<name>.broken-<time>`, and returns the new path. */
export function setAside(path: string, now: number): string {
  const backup = `${path}.broken-${new Date(now).toISOString().replace(/[:.]/g, '-')}`
  renameSync(path, backup)
  if (lstatSync(backup).isFile()) chmodSync(backup, 0o600)
  return backup
}

/** Tells the user that stored data is damaged or could not be saved. */
export type StorageWarner = (message: string) => void

/** Collects the warnings of all stores, once each, for the window, the CLI and the log. */
export function createStorageWarnings(log: StorageWarner): {
  readonly storageWarnings: Observable<readonly string[]>
  readonly warnAboutStorage: StorageWarner
} {
  const storageWarnings = new Observable<readonly string[]>([])
  const warnAboutStorage = (message: string): void => {
    if (storageWarnings.get().includes(message)) return
    log(message)
    storageWarnings.set([...storageWarnings.get(), message])
  }
  return { storageWarnings, warnAboutStorage }
}
