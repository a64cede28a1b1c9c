import type { ApiClient } from '#main/cluster/api/index.ts'
import type { LiveViewOptions } from '#main/cluster/live/index.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import { type ObjectRef, textAt } from '#shared/kube/index.ts'
import type { StoredRelease } from './decode.ts'
import type { RunJob } from './jobs.ts'

export interface HelmViewOptions extends LiveViewOptions {
  readonly runInWorker: RunJob
  readonly getCommandTarget: () => CommandTarget | null
  readonly isSnapshot: boolean
  /** When the snapshot was taken. Null for a live cluster. */
  readonly getSnapshotTime: () => number | null
}

/** Reads the Secret or ConfigMap of one revision. */
export async function readStoredRelease(
  api: ApiClient,
  ref: ObjectRef,
  signal: AbortSignal,
): Promise<StoredRelease> {
  const object = await api.get(ref, signal)
  const kind = ref.resource.resource === 'secrets' ? 'Secret' : 'ConfigMap'
  return { kind, name: ref.name, data: textAt(object, 'data', 'release') }
}
