/** The cluster as it would be after planned changes. `Overlay` applies them to the result of any query. */

export { addCrdResources, getCrdResources } from './crdResources.ts'
export { type ObjectChange, Overlay } from './overlay.ts'
export type { OverlayQuery } from './query.ts'
