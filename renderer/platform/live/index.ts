/** Live data from the engine: stream and call hooks, and the stores that last as long as the page. */

export { useCall } from './call.ts'
export { useContextLabels } from './contextLabels.ts'
export { useNamespaces } from './namespaces.ts'
export { usePathCompletions } from './pathCompletions.ts'
export { containersOf, type PodContainer } from './podContainers.ts'
export { askServersForFindings, readSecretsForFindings, useDiscovery, useFindings } from './sharedStreams.ts'
export {
  changeSettings,
  currentContexts,
  currentSettings,
  startStores,
  useConnectionFigures,
  useContextEntry,
  useContextList,
  useEngineConnection,
  useForwards,
  useIsDisconnected,
  useLeftPods,
  useRuns,
  useSession,
  useSessions,
  useSettings,
  useSettingsProblem,
  useSignIns,
  useSnapshot,
  useSnapshots,
  useTerminals,
  useTransfers,
  whenListed,
} from './stores.ts'
export { useIsViewActive, useStable, useStream, ViewActiveContext } from './stream.ts'
