import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** An error from reading a snapshot file. */
export interface SnapshotProblem {
  /** The file path, or `dump.tar.gz » pods.yaml` for an archive member. */
  readonly file: string
  /** 1-based; absent if the error has no position. */
  readonly line?: number
  readonly message: string
  /** The object was skipped because the snapshot has a different copy of it. */
  readonly isDuplicate?: true
}

/** The folders of a snapshot that were built instead of read as they are. */
export interface SnapshotRepository {
  readonly folders: readonly string[]
  readonly checkedCount: number
  readonly notCheckedCount: number
  readonly skippedCount: number
  /** The first 1,000 parts that were not checked, such as remote charts. Failed builds are in `problems`. */
  readonly gaps: readonly SnapshotProblem[]
  readonly assumptions: readonly string[]
}

/** Loading progress. A snapshot is not read until its context is opened. */
export type SnapshotStatus =
  | { readonly phase: 'closed' }
  | {
      readonly phase: 'loading'
      readonly fileCount: number
      readonly objectCount: number
      readonly bytes: number
      /** Null while the size is not known yet. */
      readonly bytesTotal: number | null
      /** Set while a repository is built. The total grows as deliveries are found. */
      readonly builds?: { readonly done: number; readonly total: number }
    }
  | {
      readonly phase: 'ready'
      readonly fileCount: number
      readonly objectCount: number
      readonly kindCount: number
      /** The included kinds as `GROUP/RESOURCE`. Other kinds are unknown rather than empty. */
      readonly resources: readonly string[]
      /** The latest timestamp in any object, in milliseconds since the epoch, or 0. */
      readonly latestTimestamp: number
    }
  | { readonly phase: 'failed'; readonly error: AppErrorBody }

/** A set of files, folders and archives opened as one context. */
export interface Snapshot {
  readonly context: ContextId
  readonly name: string
  readonly paths: readonly string[]
  /** The files are assumed to be the whole cluster. */
  readonly assumeComplete?: true
  /** The chosen cluster of a repository that describes several. */
  readonly cluster?: string
  readonly repository?: SnapshotRepository
  readonly status: SnapshotStatus
  /** The first 1,000 problems from the last load. */
  readonly problems: readonly SnapshotProblem[]
  readonly problemCount: number
  /** Notes about skipped files, e.g. `1,204 log files were skipped.` */
  readonly notes?: readonly string[]
}

export const snapshots = {
  'snapshots.list': stateStream<readonly Snapshot[]>()(noParams, noParams),
  /**
   * Registers paths (absolute or starting with `~/`) as a persistent context. Idempotent. `contexts.open`
   * starts loading and `contexts.close` cancels it.
   * @throws AppError `invalid` if a path does not exist
   */
  'snapshots.add': method<{ readonly context: ContextId }>()(
    z.strictObject({
      paths: z.array(z.string().min(1).max(4096)).min(1).max(100),
      cluster: z.string().min(1).max(4096).optional(),
    }),
  ),
  /** Sets whether the files are assumed to be the whole cluster. A change closes the context. */
  'snapshots.assumeComplete': method<null>()(
    z.strictObject({ context: contextId, assumeComplete: z.boolean() }),
  ),
  'snapshots.remove': method<null>()(z.strictObject({ context: contextId })),
  /** Returns path completions. Folders end with the path separator. */
  'snapshots.completePath': method<readonly string[]>()(z.strictObject({ prefix: z.string().max(4096) })),
}
