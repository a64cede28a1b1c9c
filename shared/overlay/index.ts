/** The cluster as it would be after planned changes. `Overlay` applies them to the result of any query. */

export { addCrdResources, getCrdResources } from './crdResources.ts'
export { type ObjectChange, Overlay, type OverlayOptions } from './overlay.ts'
export { withoutResourceVersion } from './plannedObject.ts'
export type { OverlayQuery } from './query.ts'
