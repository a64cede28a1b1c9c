import { announce, announceError } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { changeSettings } from '#renderer/platform/live/index.ts'
import type { Settings, StorageCategory } from '#shared/ipc/index.ts'

/** Saves a partial settings update. Errors are shown in the status bar. */
export function save(change: Partial<Settings>): void {
  changeSettings(change).catch(announceError)
}

/** Clears a category of stored data and announces the result. */
export async function clear(category: StorageCategory, successMessage: string): Promise<void> {
  try {
    await engine.call('settings.clear', { category })
    announce(successMessage)
  } catch (error) {
    announceError(error)
  }
}

/** Returns a copy of a record without the given keys. */
export function omitKeys<T>(
  record: Readonly<Record<string, T>>,
  ...keys: readonly string[]
): Record<string, T> {
  return Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)))
}
