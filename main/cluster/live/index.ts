/**
 * Live queries. `LiveView` watches everything that a function reads and publishes its result. For large
 * kinds, `KindWatch` stores one small value per object. Both can fall back to the readable namespaces if a
 * cluster-wide list is forbidden.
 */

export { CrdSummaryWatch } from './crdSummaries.ts'
export { type KindQuery, KindWatch, type KindWatchOptions } from './kindWatch.ts'
export { getListSource, type ListedObjects } from './listedObjects.ts'
export { LiveView, type LiveViewOptions, type ViewDependencies } from './liveView.ts'
export { Loader, type LoadResult } from './loader.ts'
export { missingKindState } from './loadState.ts'
export { maxFallbackNamespaces, NamespaceFallback } from './namespaceFallback.ts'
export { ReducedObjectWatch } from './reducedObjects.ts'
export { waitForSettled } from './settled.ts'
export { createSources, mapSources, type SnapshotChecks, type Sources, trackLoadingKinds } from './sources.ts'
export * from './streamOperators.ts'
export { defineSummaryStore, SummaryStore } from './summaryStore.ts'
export { type LiveQuery, WatchSet } from './watchSet.ts'
export { withOverlay } from './withOverlay.ts'
