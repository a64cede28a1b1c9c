/**
 * Preferences on disk: one JSON file that only its owner can read, replaced atomically. Unknown keys and
 * invalid content are never overwritten. While the read-only settings cannot be read, writes are blocked.
 */
export { rememberedChoices } from './choices.ts'
export { writeAtomically } from './file.ts'
export { settingsFolder } from './folder.ts'
export { settingsHandlers } from './handlers.ts'
export { createSettings, type SettingsStore } from './store.ts'
