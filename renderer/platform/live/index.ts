/** React hooks for the engine's IPC calls and streams, and the app-wide stores built on them. */

export { useCall, useSchema } from './call.ts'
export { useContextLabels } from './contextLabels.ts'
export { useNamespaces } from './namespaces.ts'
export { usePathCompletions } from './pathCompletions.ts'
export { getPodContainers, type PodContainer } from './podContainers.ts'
export { getDefaultNamespaces, useSelectedNamespaces, withClusterScope } from './selectedNamespaces.ts'
export * from './sharedStreams.ts'
export * from './stores.ts'
export * from './stream.ts'
