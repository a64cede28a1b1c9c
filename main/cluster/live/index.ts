/**
 * Live queries for any domain. `liveView` watches whatever a function reads and publishes its result.
 * For large kinds, `FollowedKind` keeps one small fact per object instead of the object. Both can fall
 * back to the readable namespaces when a cluster-wide list is forbidden.
 */
export { ComputedState } from './computedState.ts'
export { BriefDefinitions, briefView } from './definitions.ts'
export { FactStore, factStores } from './factStore.ts'
export { FollowedKind, type FollowSetup } from './followed.ts'
export { type ListedObjects, sourceOf } from './listedObjects.ts'
export { liveView, type Sources, sourcesOf } from './liveView.ts'
export { maxFallbackNamespaces, NamespaceFallback } from './namespaceFallback.ts'
export { mapState, type OpenFor, sharedState } from './sharedState.ts'
export { type Wanted, WatchSet } from './watchSet.ts'
