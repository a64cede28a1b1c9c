import type { Sources } from '#main/cluster/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { toSnapshotSources } from './snapshotSources.ts'

export interface SnapshotChecks {
  /** Whether the context is a snapshot instead of a live cluster. */
  readonly isSnapshot: (context: ContextId) => boolean
  /** Flags data that may be missing from a snapshot. Returns a live cluster's sources unchanged. */
  readonly sourcesFor: (context: ContextId, sources: Sources) => Sources
}

interface Snapshots {
  has(context: ContextId): boolean
  isComplete(context: ContextId): boolean
}

export function createSnapshotChecks(snapshots: Snapshots): SnapshotChecks {
  return {
    isSnapshot: context => snapshots.has(context),
    sourcesFor: (context, sources) =>
      snapshots.has(context) ? toSnapshotSources(sources, snapshots.isComplete(context)) : sources,
  }
}
