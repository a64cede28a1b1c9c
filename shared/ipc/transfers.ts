import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerRef, ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

export interface ContainerFile {
  readonly name: string
  readonly type: 'file' | 'folder' | 'link' | 'other'
  /** Bytes. */
  readonly size: number
  /** In `ls` format, e.g. `-rw-r--r--`. Empty if the container has no tool to read mode and size. */
  readonly mode: string
  /** Milliseconds since the epoch; null if unavailable. */
  readonly modifiedAt: number | null
  /** The symlink target; empty for other types. */
  readonly target: string
  readonly isFolderLink?: boolean
}

export interface ContainerFolder {
  readonly path: string
  readonly files: readonly ContainerFile[]
  readonly isTruncated: boolean
}

/** A file transfer between the local machine and a container. */
export interface Transfer extends ContainerRef {
  readonly id: string
  readonly context: ContextId
  readonly direction: 'fromContainer' | 'toContainer'
  /** Absolute paths. */
  readonly source: string
  readonly destination: string
  readonly phase: 'running' | 'done' | 'failed' | 'cancelled'
  readonly reason?: AppErrorBody
  /** Content bytes copied so far. `totalBytes` is null if unknown. */
  readonly bytes: number
  readonly totalBytes: number | null
  /** Averaged over the last few seconds; 0 once the transfer ends. */
  readonly bytesPerSecond: number
  /** The number of files, folders and links copied. */
  readonly fileCount: number
  /** The first 200 skipped entries: devices, and paths or links that escape the destination. */
  readonly skipped: readonly { readonly path: string; readonly reason: string }[]
  readonly skippedCount: number
  readonly startedAt: number
  readonly endedAt?: number
}

const containerParams = {
  context: contextId,
  namespace: z.string().max(253),
  pod: z.string().max(253),
  container: z.string().max(253),
}
const path = z.string().min(1).max(4096)

export const transfers = {
  'transfers.list': stateStream<{ readonly transfers: readonly Transfer[] }>()(noParams, noParams),
  /** Lists a folder in a container. Rejected in read-only contexts because it runs a command. */
  'transfers.folder': method<ContainerFolder>()(z.strictObject({ ...containerParams, path })),
  /** Starts a transfer and returns immediately; `transfers.list` reports progress. */
  'transfers.start': method<{ readonly id: string }>()(
    z.strictObject({
      ...containerParams,
      direction: z.enum(['fromContainer', 'toContainer']),
      source: path,
      destination: path,
      overwrite: z.boolean(),
    }),
  ),
  'transfers.cancel': method<null>()(z.strictObject({ id: z.uuid() })),
  'transfers.remove': method<null>()(z.strictObject({ id: z.uuid() })),
}
