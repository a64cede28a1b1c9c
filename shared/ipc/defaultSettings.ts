// Kept separate so that the renderer can import the defaults without the schemas.
import type { Settings } from './settings.ts'

export const defaultSettings: Settings = {
  theme: 'system',
  density: 'compact',
  kubeconfigPaths: [],
  namespaces: {},
  usedNamespaces: {},
  defaultNamespaces: {},
  protectedContexts: [], // Stored keys keep their released names: "protected" means read-only.
  protectedIds: [],
  confirmTyping: [],
  contextAliases: {},
  colours: {},
  consents: [],
  lastOpened: {},
  tabs: {},
  windows: {},
  rail: [],
  lists: {},
  pinned: ['/pods', 'apps/deployments'],
  snapshots: [],
  forwards: [],
  prometheus: {},
  opaPath: '',
  compare: { serverFields: true, defaults: true, paths: {} },
  editor: { wraps: false, fontSize: 12, showsManagedFields: false, indentGuides: true },
  dock: { isOpen: false, height: 280, logs: [] },
  debug: { image: 'busybox:1.37', profile: 'general' },
  shortcuts: {},
}
