/** What Flux, Argo CD and Helm do with a change in the cluster, and how to make it in their source instead. */

export { type Commit, createCommit, mergeCommits, undoesManualEdit } from './commit.ts'
export { describeRevert, formatFields } from './describeRevert.ts'
export {
  containsValues,
  formatSources,
  getSourceRevision,
  isInInventory,
  type Manager,
  withoutCredentials,
} from './manager.ts'
export { findMarkers, getSyncOptions } from './markers.ts'
export { isToolWrite, predictRevert, type Revert } from './predictRevert.ts'
