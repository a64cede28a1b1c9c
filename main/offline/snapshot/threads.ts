import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { SnapshotProblem } from '#shared/ipc/index.ts'

export type WorkerStart =
  | {
      readonly serves: 'sample'
      readonly socketPath: string
      readonly still: boolean
      readonly seed: number
    }
  | {
      readonly serves: 'dump'
      readonly socketPath: string
      readonly paths: readonly string[]
      /** Display name used in messages. */
      readonly name: string
      /** Treats the files as the whole cluster, so a missing kind is empty rather than unknown. */
      readonly assumeComplete?: boolean
    }

export interface DumpProgress {
  readonly files: number
  readonly objects: number
  readonly bytes: number
  readonly bytesTotal: number | null
}

export interface DumpReport {
  readonly problems: readonly SnapshotProblem[]
  readonly problemCount: number
  readonly notes: readonly string[]
  readonly warnings?: readonly string[]
}

export type FromWorker =
  | { readonly kind: 'ready' }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'progress'; readonly progress: DumpProgress }
  | {
      readonly kind: 'read'
      readonly files: number
      readonly objects: number
      readonly kinds: number
      readonly held: readonly string[]
      readonly newest: number
      readonly isDamaged: boolean
      readonly report: DumpReport
    }
  | { readonly kind: 'failed'; readonly error: AppErrorBody; readonly report: DumpReport }

export const defaultWorkerUrl: URL = workerUrl(import.meta.url, 'snapshot-worker')
