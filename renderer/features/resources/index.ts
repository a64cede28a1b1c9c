/**
 * The live resource list, its statistics, and the grouping of kinds in the navigation. The object page is
 * loaded lazily and is not exported here.
 */
export { FeatureSlots } from './featureSlots.ts'
export { groupKinds, type KindGroup, kindKey, kindMatches, preferredKinds } from './kinds.ts'
export { listActions } from './list/listActions.ts'
export { ResourceListView } from './list/ResourceListView.tsx'
export { withoutLinkedFilters } from './list/typedFilters.ts'
export { type ListStats, listKey, useListStats } from './listStats.ts'
