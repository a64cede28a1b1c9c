/** What Flux, Argo CD and Helm do with a change in the cluster, and how to make it in their source instead. */
export { describeRevert, formatFields } from './describeRevert.ts'
export { containsValues, isInInventory, type Manager } from './manager.ts'
export { isToolWrite, predictRevert, type Revert } from './predictRevert.ts'
