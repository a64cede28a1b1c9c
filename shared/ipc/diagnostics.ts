import type { AppErrorKind } from '#shared/errors/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'
import type { WatchFallback } from './tables.ts'

/** Status bar statistics for an open context. */
export interface ConnectionStats {
  readonly context: ContextId
  readonly watches: number
  readonly fallback?: WatchFallback | undefined // Set if watch events may not be arriving.
  readonly requestsInFlight: number
  /** Median latency of recent requests; null before the first request. */
  readonly medianMs: number | null
}

export interface AppInfo {
  readonly version: string
  readonly host: 'electron' | 'serve'
  readonly node: string
  readonly platform: string
  readonly settingsFile: string
  readonly logFile: string
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error'

/** An application log entry, with credentials redacted. */
export interface LogLine {
  /** A per-process sequence number, starting at 1. */
  readonly id: number
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly level: LogLevel
  readonly message: string
  /** The related context ID, or empty. */
  readonly context: string
  /** The other fields as JSON; empty for none. */
  readonly fields: string
}

/** The lines logged since the previous stream update. The first update contains the whole buffer. */
export interface LogFrame {
  readonly lines: readonly LogLine[]
  /** The number of lines evicted before they could be sent. */
  readonly missedCount: number
  /** The buffer size in lines. The receiver applies the same limit. */
  readonly capacity: number
}

/** A recorded API request. Excludes headers, bodies and tokens in the query string. */
export interface RequestTiming {
  /** A per-process sequence number, shared by all contexts. */
  readonly id: number
  readonly method: string
  /** Path and query. */
  readonly path: string
  /** The aggregation key, e.g. `list pods` or `watch pods.metrics.k8s.io`. */
  readonly operation: string
  /** Milliseconds since the epoch. */
  readonly startedAt: number
  /** The HTTP status; null until a response arrives. */
  readonly status: number | null
  /** The error kind, if the request ended with an error. */
  readonly failure: AppErrorKind | null
  /** Time to response headers; null until they arrive. */
  readonly headersMs: number | null
  /** Null while the request is in flight. */
  readonly totalMs: number | null
  /** Bytes of the body so far, decompressed. */
  readonly bytes: number
  /** Retries after a lost connection or a credential refresh. */
  readonly retries: number
  /** The number of `Warning` response headers. */
  readonly warnings: number
  /** The `Audit-Id` response header, or empty. */
  readonly auditId: string
  readonly isStream: boolean
  /** When data last arrived, in epoch milliseconds; 0 if none has. */
  readonly lastBytesAt: number
}

export interface OperationSummary {
  readonly operation: string
  readonly count: number
  readonly failed: number
  /** Time to response headers, in milliseconds. */
  readonly p50: number
  readonly p95: number
  readonly slowest: number
  readonly bytes: number
}

/** The recent requests of one context. */
export interface ContextTimings {
  readonly context: ContextId
  /** A closed context's requests are retained for a while. */
  readonly isOpen: boolean
  /** Total requests since the context was first opened. */
  readonly total: number
  readonly failed: number
  /** Newest first. */
  readonly requests: readonly RequestTiming[]
  /** Oldest first. */
  readonly streams: readonly RequestTiming[]
  /** Slowest first. */
  readonly operations: readonly OperationSummary[]
}

/** Statistics for the main process. */
export interface ProcessStats {
  /** In seconds. */
  readonly uptime: number
  readonly residentBytes: number
  readonly heapUsedBytes: number
  readonly heapTotalBytes: number
  readonly externalBytes: number
  /** Event loop delay in milliseconds since the previous sample. */
  readonly loopDelayP50: number
  readonly loopDelayP99: number
  readonly loopDelayMax: number
  readonly openWatches: number
}

export interface ContextTotals extends Pick<ContextTimings, 'context' | 'isOpen' | 'total' | 'failed'> {
  /** The number of open streams. */
  readonly streamCount: number
}

export interface Timings {
  readonly process: ProcessStats
  /** Most recently used last. */
  readonly contexts: readonly ContextTotals[]
  /** Timings for the requested context; null if none was requested or recorded. */
  readonly detail: ContextTimings | null
}

/** One file of a support bundle, exactly as it will be written. */
export interface BundleFile {
  readonly name: string
  readonly description: string
  readonly bytes: number
}

/** A support bundle that has been prepared but not yet written. */
export interface BundlePreview {
  readonly id: number
  readonly files: readonly BundleFile[]
  readonly hideNames: boolean
  /** The suggested destination, inside the settings folder. */
  readonly folder: string
  readonly fileName: string
}

export const diagnostics = {
  'diagnostics.connectionStats': stateStream<readonly ConnectionStats[]>()(noParams, noParams),
  'diagnostics.info': method<AppInfo>()(noParams),
  /** Logs an unexpected renderer error. */
  'diagnostics.report': method<null>()(
    z.strictObject({ message: z.string().max(2000), stack: z.string().max(20_000) }),
  ),
  /** Streams the application log, starting with the buffered lines. */
  'diagnostics.log': stateStream<LogFrame>()(noParams, noParams),
  /** Streams request and process statistics once per second. */
  'diagnostics.timings': stateStream<Timings>()(z.strictObject({ context: contextId.nullable() }), noParams),
  /** Builds a support bundle in memory, replacing the previous one. */
  'diagnostics.prepareBundle': method<BundlePreview>()(z.strictObject({ hideNames: z.boolean() })),
  /**
   * Returns one file of the prepared bundle.
   * @throws AppError `gone` if the ID or name is unknown
   */
  'diagnostics.bundleFile': method<string>()(z.strictObject({ id: z.int(), name: z.string().max(200) })),
  /**
   * Writes the prepared bundle and returns its path. `folder` is absolute or starts with `~/`, and is created
   * if needed. Never overwrites a file.
   */
  'diagnostics.writeBundle': method<{ readonly path: string }>()(
    z.strictObject({ id: z.int(), folder: z.string().min(1).max(4096) }),
  ),
  /** Saves an exported image of at most 9 MB as a new file, and returns its path. */
  'diagnostics.saveImage': method<{ readonly path: string }>()(
    z.strictObject({
      folder: z.string().min(1).max(4096),
      name: z.string().regex(/^[\w.-]{1,100}\.(svg|png)$/),
      base64: z.string().max(12_000_000),
    }),
  ),
}
