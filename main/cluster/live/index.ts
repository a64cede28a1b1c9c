/**
 * Live queries. `liveView` watches everything that a function reads and publishes its result. For large
 * kinds, `KindWatch` stores one small value per object. Both can fall back to the readable namespaces if a
 * cluster-wide list is forbidden.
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
