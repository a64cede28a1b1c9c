import { readFile } from 'node:fs/promises'
import { observeState, type ReadonlyObservable } from '#shared/async/index.ts'
import { createLayoutPatch, type HandlersOf } from '#shared/ipc/index.ts'
import { clearStorage, getStorageUsage, type StoragePaths } from './storage.ts'
import type { SettingsStore } from './store.ts'

/** Relative to the bundle, not to this source file. */
const licensesFile = new URL('../licences.txt', import.meta.url)

export function settingsHandlers(
  settings: SettingsStore,
  storageWarnings: ReadonlyObservable<readonly string[]>,
  paths: StoragePaths,
): HandlersOf<'settings'> {
  return {
    'settings.get': (_params, notify) => observeState(settings.value, notify),
    'settings.problem': (_params, notify) => observeState(settings.problem, notify),
    'settings.storageWarnings': (_params, notify) => observeState(storageWarnings, notify),
    'settings.change': async patch => settings.change(patch),
    'settings.saveLayout': async ({ window, ...layout }) =>
      settings.change(createLayoutPatch(settings.value.get(), window, layout)),
    'settings.stored': async () => getStorageUsage(paths),
    // The build generates the file, so it is missing when running from source.
    'settings.licenses': () => readFile(licensesFile, 'utf8').catch(() => null),
    'settings.clear': async ({ category }) =>
      category === 'settings' ? settings.reset() : clearStorage(category, paths),
  }
}
