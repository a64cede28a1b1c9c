import { errorMessage } from '#shared/errors/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

/** Only preferences are exported. Consents and machine- or session-specific state are not. */
type SettingCategory = 'preference' | 'consent' | 'local'

/** Exhaustive, so that every new setting must be classified. Keys keep their spelling in settings.json. */
export const settingCategories: Readonly<Record<keyof Settings, SettingCategory>> = {
  theme: 'preference',
  density: 'preference',
  kubeconfigPaths: 'preference',
  namespaces: 'preference',
  usedNamespaces: 'local',
  defaultNamespaces: 'preference',
  protectedContexts: 'preference',
  confirmTyping: 'preference',
  compare: 'preference',
  protectedIds: 'preference',
  contextAliases: 'preference',
  colours: 'preference',
  consents: 'consent',
  lastOpened: 'local',
  tabs: 'local',
  windows: 'local',
  rail: 'local',
  clusterGroups: 'preference',
  expectedDrift: 'preference',
  recordTimeline: 'preference',
  lists: 'preference',
  pinned: 'preference',
  snapshots: 'local',
  prometheus: 'consent',
  opaPath: 'local',
  forwards: 'local',
  editor: 'preference',
  dock: 'local',
  debug: 'preference',
  shortcuts: 'preference',
}

/** Returns the preferences as JSON. Consent must be given again on each machine. */
export function exportSettings(settings: Settings): string {
  const entries = Object.entries(settings).filter(([key]) => !isExcluded(key))
  return `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`
}

/** Returns the parsed settings or an error message. The main process validates the values. */
export function parseImport(text: string): Partial<Settings> | string {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    return `Invalid JSON: ${errorMessage(error)}`
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return 'The settings must be a JSON object.'
  const rejectedKeys = Object.keys(value).filter(isExcluded)
  if (rejectedKeys.length > 0) return `These settings cannot be imported: ${rejectedKeys.join(', ')}.`
  return value
}

function isExcluded(key: string): boolean {
  return Object.hasOwn(settingCategories, key) && settingCategories[key as keyof Settings] !== 'preference'
}
