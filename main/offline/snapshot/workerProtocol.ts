import type { MessagePort } from 'node:worker_threads'
import type { Coverage } from '#main/offline/repository/index.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PartialLists, SnapshotProblem, SnapshotRepository, SnapshotStatus } from '#shared/ipc/index.ts'
import type { BuiltManifests, ResultObject } from '#shared/printing/results.ts'

/** The worker serves the sample cluster or a snapshot, or only builds a folder. */
export type SnapshotWorkerData = SampleWorkerOptions | SnapshotWorkerOptions | ManifestsWorkerOptions

export interface ManifestsWorkerOptions {
  readonly mode: 'manifests'
  readonly folder: string
  readonly build: BuildOptions
}

export type ManifestsReply = { readonly built: BuiltManifests | null } | { readonly error: AppErrorBody }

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
  readonly build?: BuildOptions
}

/** The files and folders that a command checks against the snapshot. */
export interface CheckedInput {
  readonly paths: readonly string[]
  /** The input's policies stay in the snapshot, so that they apply to its other objects. */
  readonly keepsPolicies: boolean
}

export interface RepositorySelection {
  readonly cluster?: string | undefined
  readonly root?: string | undefined
  readonly checkedInput?: CheckedInput | undefined
}

/** Whether the worker builds. Shared between the threads, because a message could arrive too late. */
export type BuildGuard = Int32Array<SharedArrayBuffer>

export interface BuildOptions extends RepositorySelection {
  readonly namespace?: string | undefined
  readonly env?: Readonly<Record<string, string | undefined>>
  readonly tempFolder?: string
  readonly guard?: BuildGuard
}

export type SnapshotWorkerRequest =
  | { readonly kind: 'cancel' }
  | { readonly kind: 'locate'; readonly objects: readonly ResultObject[]; readonly replyPort: MessagePort }

export type SnapshotLoadProgress = Omit<Extract<SnapshotStatus, { phase: 'loading' }>, 'phase'>

export interface SnapshotLoadReport {
  readonly problems: readonly SnapshotProblem[]
  readonly problemCount: number
  readonly notes: readonly string[]
  readonly repository?: SnapshotRepository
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
      readonly coverage: Coverage | undefined
      readonly report: SnapshotLoadReport
    }
  | { readonly kind: 'failed'; readonly error: AppErrorBody; readonly report: SnapshotLoadReport }

export const defaultWorkerUrl: URL = workerUrl(import.meta.url, 'snapshot-worker')
