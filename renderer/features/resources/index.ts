/**
 * The live resource list, its statistics, and the grouping of kinds in the navigation. The object page is
 * loaded lazily and is not exported here.
 */
export { FeatureSlots } from './featureSlots.ts'
export { getPreferredKinds, groupKinds, type KindGroup, kindKey, kindMatches } from './kinds.ts'
export { ResourceListView } from './list/ResourceListView.tsx'
export { withoutLinkedFilters } from './list/userFilters.ts'
export { getViewActions } from './list/viewActions.ts'
export { type ListStats, listKey, useListStats } from './listStats.ts'
