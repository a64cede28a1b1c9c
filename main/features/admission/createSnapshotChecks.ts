import type { SnapshotChecks } from '#main/cluster/live/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { toSnapshotSources } from './snapshotSources.ts'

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
