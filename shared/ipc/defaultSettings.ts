// Kept separate so that the renderer can import the defaults without the schemas.
import type { Settings } from './settings.ts'

export const defaultSettings: Settings = {
  theme: 'system',
  density: 'compact',
  kubeconfigPaths: [],
  namespaces: {},
  usedNamespaces: {},
  defaultNamespaces: {},
  protectedContexts: [], // Read-only contexts. Stored keys cannot be renamed.
  protectedIds: [],
  confirmTyping: [], // Contexts that require a typed confirmation.
  contextAliases: {},
  colours: {},
  consents: [],
  lastOpened: {},
  tabs: {},
  windows: {},
  rail: [], // Contexts in the sidebar.
  clusterGroups: [],
  expectedDrift: {},
  recordTimeline: true,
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
