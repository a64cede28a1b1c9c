import { observeState } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import { type HandlersOf, layoutPatch } from '#shared/ipc/index.ts'
import { readLicenses } from './licenses.ts'
import { clearLog, clearPasted, clearWriteData, getStorageUsage, type StoragePaths } from './storage.ts'
import type { SettingsStore } from './store.ts'

export function settingsHandlers(settings: SettingsStore, paths: StoragePaths): HandlersOf<'settings'> {
  return {
    'settings.get': (_params, notify) => observeState(settings.value, notify),
    'settings.problem': (_params, notify) => observeState(settings.problem, notify),
    'settings.change': async patch => {
      settings.change(patch)
      return null
    },
    'settings.saveLayout': async ({ window, ...layout }) =>
      settings.change(layoutPatch(settings.value.get(), window, layout)),
    'settings.stored': async () => getStorageUsage(paths),
    'settings.licenses': readLicenses,
    'settings.clear': async ({ category }) => {
      switch (category) {
        case 'settings':
          settings.reset()
          return null
        case 'log':
          clearLog(paths)
          return null
        case 'pasted':
          clearPasted(paths)
          return null
        case 'drafts':
        case 'history':
          await clearWriteData(category, paths)
          return null
        default:
          return assertNever(category)
      }
    },
  }
}
