/** React hooks for the engine's IPC calls and streams, and the app-wide stores built on them. */

export { useCall, useSchema } from './call.ts'
export { useContextLabels } from './contextLabels.ts'
export { useNamespaces } from './namespaces.ts'
export { usePathCompletions } from './pathCompletions.ts'
export { getPodContainers, type PodContainer } from './podContainers.ts'
export {
  probeServersForFindings,
  readSecretsForFindings,
  useDiscovery,
  useFindings,
} from './sharedStreams.ts'
export {
  changeSettings,
  currentContexts,
  currentSettings,
  findContextEntry,
  startStores,
  useConnectionStats,
  useContextEntry,
  useContextList,
  useEngineConnection,
  useForwards,
  useIsDisconnected,
  useLeftoverPods,
  useOpenContexts,
  useReadyContexts,
  useRowHeight,
  useSession,
  useSessions,
  useSettings,
  useSettingsProblem,
  useSignIns,
  useSnapshot,
  useSnapshots,
  useTerminals,
  useTransfers,
  useWriteRuns,
  waitForContext,
} from './stores.ts'
export {
  getWatchFailure,
  type StreamState,
  useIsViewActive,
  useStableValue,
  useStream,
  ViewActiveContext,
} from './stream.ts'
