import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PartialLists, SnapshotProblem, SnapshotStatus } from '#shared/ipc/index.ts'

/** The worker serves either the built-in sample cluster or a snapshot read from files. */
export type SnapshotWorkerData = SampleWorkerOptions | SnapshotWorkerOptions

export interface SampleWorkerOptions {
  readonly mode: 'sample'
  readonly socketPath: string
  readonly isStatic: boolean
}

export interface SnapshotWorkerOptions {
  readonly mode: 'snapshot'
  readonly socketPath: string
  readonly paths: readonly string[]
  /** Display name used in messages. */
  readonly name: string
  /** Treats the files as the whole cluster, so a missing kind is empty rather than unknown. */
  readonly assumeComplete?: boolean
}

export type SnapshotLoadProgress = Omit<Extract<SnapshotStatus, { phase: 'loading' }>, 'phase'>

export interface SnapshotLoadReport {
  readonly problems: readonly SnapshotProblem[]
  readonly problemCount: number
  readonly notes: readonly string[]
  readonly warnings?: readonly string[]
}

export type SnapshotWorkerMessage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'log'; readonly text: string }
  | { readonly kind: 'progress'; readonly progress: SnapshotLoadProgress }
  | {
      readonly kind: 'read'
      readonly fileCount: number
      readonly objectCount: number
      readonly kindCount: number
      readonly includedKinds: readonly string[]
      readonly latestTimestamp: number
      readonly partialLists: PartialLists
      readonly hasDataLoss: boolean
      readonly report: SnapshotLoadReport
    }
  | { readonly kind: 'failed'; readonly error: AppErrorBody; readonly report: SnapshotLoadReport }

export const defaultWorkerUrl: URL = workerUrl(import.meta.url, 'snapshot-worker')
