import { errorMessage } from '#shared/errors/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

/** Only preferences are exported. Consents and machine- or session-specific state are not. */
type Nature = 'preference' | 'agreement' | 'local'

/** Exhaustive, so that every new setting must be classified. */
export const natures: Readonly<Record<keyof Settings, Nature>> = {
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
  consents: 'agreement',
  lastOpened: 'local',
  tabs: 'local',
  windows: 'local',
  rail: 'local',
  lists: 'preference',
  pinned: 'preference',
  snapshots: 'local',
  prometheus: 'agreement',
  opaPath: 'local',
  forwards: 'local',
  editor: 'preference',
  dock: 'local',
  debug: 'preference',
  shortcuts: 'preference',
}

/** Returns the preferences as JSON. Consent must be given again on each machine. */
export function exportedText(settings: Settings): string {
  const taken = Object.entries(settings).filter(([key]) => !stays(key))
  return `${JSON.stringify(Object.fromEntries(taken), null, 2)}\n`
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
  const refused = Object.keys(value).filter(stays)
  if (refused.length > 0) return `These settings cannot be imported: ${refused.join(', ')}.`
  return value
}

function stays(key: string): boolean {
  return Object.hasOwn(natures, key) && natures[key as keyof Settings] !== 'preference'
}
