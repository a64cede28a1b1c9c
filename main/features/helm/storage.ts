import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { type ObjectRef, textAt } from '#shared/kube/index.ts'
import type { StoredRelease } from './decode.ts'
import type { RunJob } from './jobs.ts'

export interface HelmViewOptions {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly notify: () => void
  readonly run: RunJob
  readonly isSnapshot: boolean
  /** When the snapshot was taken. Null for a live cluster. */
  readonly takenAt: () => number | null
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
