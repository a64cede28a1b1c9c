import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerRef } from '#shared/kube/index.ts'
import { type LogLevelName, logLevels } from './choices.ts'
import { method, stateStream } from './define.ts'
import { contextId, objectRef, z } from './schemas.ts'

/** A container whose logs are being read. */
export interface LogSource extends ContainerRef {
  /** Assigned sequentially from 0 as sources are added. */
  readonly id: number
  readonly kind: 'container' | 'init' | 'ephemeral'
  /**
   * `waiting`: the container has not started. `retrying`: reconnecting. `ended`: the container exited, or all
   * requested lines were read.
   */
  readonly phase: 'waiting' | 'connecting' | 'live' | 'retrying' | 'ended' | 'failed'
  readonly reason?: AppErrorBody
  /** The number of lines read, including evicted ones. */
  readonly lineCount: number
}

/** A run of styled text. Colors are ANSI indices 0–15; 256-color and RGB map to the nearest. */
export interface LogSpan {
  /** In UTF-16 code units. Spans are contiguous from the start of the line; the rest is unstyled. */
  readonly length: number
  readonly color?: number
  readonly background?: number
  readonly isBold?: boolean
  readonly isDim?: boolean
  readonly isItalic?: boolean
  readonly isUnderlined?: boolean
}

export interface PodLogLine {
  readonly type: 'line'
  /** A unique sequence number across the lines and notices of all sources. */
  readonly seq: number
  /** `LogSource.id`. */
  readonly source: number
  /** The node's RFC 3339 timestamp with nanoseconds; empty if unknown. */
  readonly time: string
  /** Escape sequences are stripped. The renderer shows other control characters as symbols. */
  readonly text: string
  readonly spans: readonly LogSpan[]
  readonly level: LogLevelName | null
  /** The stringified fields of a JSON log line; null for other lines. */
  readonly fields: Readonly<Record<string, string>> | null
  /** The number of UTF-16 code units truncated from a long line. */
  readonly truncatedLength: number
  /** Whether the line matches the search. */
  readonly isMatch: boolean
  /** Whether the line is shown only as context around a filter match. */
  readonly isContext: boolean
}

/** An inline notice between log lines. */
export interface LogNotice {
  readonly type: 'notice'
  readonly seq: number
  /** Null if the notice applies to all sources. */
  readonly source: number | null
  /** Describes dropped lines, a connection gap, a restart or a new pod. */
  readonly text: string
  readonly tone: 'warning' | 'unknown' | 'good'
}

export type LogEntry = PodLogLine | LogNotice

export interface PodLogFrame {
  readonly sources: readonly LogSource[]
  /** Errors from the selector or from matching pods that cannot be read. */
  readonly problems: readonly AppErrorBody[]
  /**
   * The index of `entries[0]` among the filtered entries. Evicting old lines shifts the indices, and the
   * requested window shifts with them.
   */
  readonly start: number
  readonly entries: readonly LogEntry[]
  /** The number of buffered entries that match the filter. */
  readonly total: number
  /** The number of entries that a new filter has yet to scan. Absent once the scan is complete. */
  readonly unscannedCount?: number
  /** The number of lines in memory. */
  readonly bufferedCount: number
  readonly droppedCount: number
  /** Approximate memory use of the buffered lines. */
  readonly bytes: number
  readonly linesPerSecond: number
  /** The number of lines received while paused. */
  readonly pausedLines: number
  /** Keys of JSON lines, the most frequent first, at most 50. */
  readonly jsonKeys: readonly string[]
  /** Buffered line counts by level, ignoring the filter. */
  readonly levelCounts: Readonly<Partial<Record<LogLevelName | 'none', number>>>
  /** The number of search matches among the filtered lines; null without a search. */
  readonly matchCount: number | null
}

const textSchema = z.string().max(2000)

const logFilterSchema = z.strictObject({
  /** Empty matches every line. */
  text: textSchema,
  isPattern: z.boolean(),
  isCaseSensitive: z.boolean(),
  /** Shows non-matching lines instead. */
  isInverted: z.boolean(),
  /** Empty for all levels. `none` matches lines with no detected level. */
  levels: z.array(z.enum([...logLevels, 'none'])).max(7),
  /** All conditions must match. A line without the key matches only `differs`. */
  fields: z
    .array(
      z.strictObject({
        key: textSchema,
        how: z.enum(['is', 'differs', 'contains', 'exists']),
        value: textSchema,
      }),
    )
    .max(20),
  /** IDs of the sources to exclude. */
  hidden: z.array(z.number().int().min(0)).max(10_000),
  /** Lines to show before and after each match, across all visible sources. Requires `text`. */
  around: z.number().int().min(0).max(100),
})
export type LogFilter = z.infer<typeof logFilterSchema>

const logSearchSchema = z.strictObject({
  text: textSchema,
  isPattern: z.boolean(),
  isCaseSensitive: z.boolean(),
})
export type LogSearch = z.infer<typeof logSearchSchema>

const logViewSchema = z.strictObject({
  /** A `start` of `end` tails the last `count` entries. */
  window: z.strictObject({
    start: z.union([z.number().int().min(0), z.literal('end')]),
    count: z.number().int().min(1).max(500),
  }),
  filter: logFilterSchema,
  search: logSearchSchema.nullable(),
  /** Freezes the view while new lines continue to be buffered. */
  isPaused: z.boolean(),
})
export type LogViewParams = z.infer<typeof logViewSchema>

const logTargetSchema = z.discriminatedUnion('type', [
  /** A pod, or the pods of a workload or Service, tracked as they are created and deleted. */
  z.strictObject({ type: z.literal('object'), ref: objectRef }),
  /** Pods matching a label selector. An empty namespace means all namespaces. */
  z.strictObject({ type: z.literal('selector'), namespace: z.string().max(253), labelSelector: textSchema }),
])
export type LogTarget = z.infer<typeof logTargetSchema>

const logOptionsSchema = z.strictObject({
  /** Container names, or null for all regular containers. */
  containers: z.array(z.string().max(253)).max(100).nullable(),
  /** Includes init and ephemeral containers. */
  isAll: z.boolean(),
  follow: z.boolean(),
  /** The number of recent lines per container; null for no limit. */
  tail: z.number().int().min(0).max(10_000_000).nullable(),
  /** Null for no time limit. */
  sinceSeconds: z.number().int().min(1).nullable(),
  /** Reads the logs of the previous container instance. */
  previous: z.boolean(),
})
export type LogOptions = z.infer<typeof logOptionsSchema>

export const logs = {
  /** Streams logs. The renderer generates a unique `session` ID, which the methods below refer to. */
  'logs.follow': stateStream<PodLogFrame>()(
    z.strictObject({
      context: contextId,
      session: z.uuid(),
      target: logTargetSchema,
      options: logOptionsSchema,
      view: logViewSchema,
    }),
    z.strictObject({ view: logViewSchema }),
  ),
  /**
   * Returns the index (as in `PodLogFrame.start`) of the next or previous search match, or null. `from` is
   * inclusive; -1 starts at the first or last entry. Skips context lines.
   */
  'logs.find': method<number | null>()(
    z.strictObject({ session: z.uuid(), from: z.number().int().min(-1), isBackward: z.boolean() }),
  ),
  /** Returns a line's full text without escape sequences, up to 1 MB. */
  'logs.line': method<string>()(z.strictObject({ session: z.uuid(), lineNumber: z.number().int().min(0) })),
  /**
   * Saves the buffered logs without escape sequences. The first line notes any dropped lines. Notices start
   * with `#`. `path` must not exist; null uses the downloads folder. Appends .log unless the name ends in
   * .log, .txt, .jsonl or .ndjson.
   */
  'logs.save': method<{ readonly path: string; readonly lines: number; readonly bytes: number }>()(
    z.strictObject({
      session: z.uuid(),
      /** Saves only the lines that match the filter. */
      isFiltered: z.boolean(),
      hasTimes: z.boolean(),
      /** Prefixes each line with its pod and container. */
      hasSources: z.boolean(),
      path: z.string().max(4096).nullable(),
    }),
  ),
  /** Returns a range of entries as clipboard text, up to 1 MB. */
  'logs.copy': method<string>()(
    z.strictObject({
      session: z.uuid(),
      start: z.number().int().min(0),
      count: z.number().int().min(1).max(100_000),
    }),
  ),
}
