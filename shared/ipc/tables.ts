import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Health } from '#shared/kinds/index.ts'
import type { ContextId, ObjectRef, Resource } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, resource, z } from './schemas.ts'

export interface Column {
  readonly name: string
  readonly description: string
  /** `date` cells are milliseconds since the epoch, rendered as a live age. */
  readonly type: 'string' | 'number' | 'integer' | 'boolean' | 'date'
  /** 0 is always shown; higher values appear only in wide mode. */
  readonly priority: number
}

/** The object form renders a live age between `prefix` and `suffix`, e.g. `3 (5m ago)`. */
export type Cell =
  | string
  | number
  | boolean
  | null
  | { readonly prefix: string; readonly since: number; readonly suffix: string }

export interface Row {
  /** A stable key built from the context, namespace and name. */
  readonly key: string
  readonly context: ContextId
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly cells: readonly Cell[]
  /** Milliseconds since the epoch; 0 if unknown. */
  readonly created: number
  readonly deleting: boolean
  /** When the row last changed after the initial list, in epoch milliseconds; 0 if it has not. */
  readonly changedAt: number
  /** Absent for kinds whose rows do not determine their health. */
  readonly health?: Health
}

/** `unconfirmed`: the list was just read, and it is not yet known whether watch events arrive. */
export type WatchFallback = 'unconfirmed' | 'listWatch' | 'polling'

/** The load state of one source (a context and namespace scope). */
export type SourcePhase =
  | { readonly phase: 'waiting' } // the session is not ready
  | { readonly phase: 'loading'; readonly received: number; readonly total: number | null }
  /** Uses a streaming list unless `fallback` is set. `partialError` explains any missing objects. */
  | { readonly phase: 'live'; readonly fallback?: WatchFallback; readonly partialError?: AppErrorBody }
  /** Cached rows were last current at `since`, in milliseconds since the epoch. */
  | {
      readonly phase: 'stale'
      readonly since: number
      readonly reason: AppErrorBody
      readonly retryAt: number | null
    }
  | {
      readonly phase: 'relisting'
      readonly since: number
      readonly received: number
      readonly total: number | null
      /** The cause of the relist, such as an expired resourceVersion or a malformed event. */
      readonly reason?: AppErrorBody
    }
  /** In the error phases, `since` is set if cached rows remain, and is when they were last current. */
  | {
      readonly phase: 'denied'
      readonly error: AppErrorBody
      readonly readableNamespaces: readonly string[]
      readonly since?: number
    }
  | { readonly phase: 'loginNeeded'; readonly error: AppErrorBody; readonly since?: number }
  | { readonly phase: 'kindNotFound'; readonly error: AppErrorBody }
  | { readonly phase: 'failed'; readonly error: AppErrorBody; readonly since?: number }

export interface SourceStatus {
  readonly context: ContextId
  /** Empty for all namespaces or a cluster-scoped kind. */
  readonly namespace: string
  readonly status: SourcePhase
  /** Set if the server serves the kind at a different version than requested. */
  readonly resource?: Resource
}

/**
 * The visible window of a table. `keys` lists its rows in order from `start`; `rows` contains only those that
 * are new to the receiver or have changed.
 */
export interface TableFrame {
  readonly columns: readonly Column[]
  readonly start: number
  readonly keys: readonly string[]
  readonly rows: readonly Row[]
  /** The number of rows that match the filter. */
  readonly matchCount: number
  readonly total: number
  readonly sources: readonly SourceStatus[]
  /** Averaged over the last few seconds. */
  readonly changesPerSecond: number
}

/** The limit for Copy as YAML, which sends one request per object. */
export const maxYamlObjects = 200

export interface YamlCopyProgress {
  /** The number of completed requests, including failures. */
  readonly done: number
  readonly total: number
  /** The YAML documents; null until all requests complete. */
  readonly text: string | null
  readonly failures: readonly {
    readonly context: ContextId
    readonly ref: ObjectRef
    readonly error: AppErrorBody
  }[]
}

/** Labels of a kind with their values, most frequent first. */
export interface LabelSuggestions {
  readonly labels: readonly { readonly key: string; readonly values: readonly string[] }[]
}

const sortSchema = z.strictObject({
  /** Column name; `Name`, `Namespace`, `Context` and `Age` always exist. */
  column: z.string().max(256),
  descending: z.boolean(),
})
const rowWindowSchema = z.strictObject({ start: z.int().min(0), count: z.int().min(0).max(1000) })
const sourceSchema = z.strictObject({
  context: contextId,
  resource,
  /** Empty for all namespaces. */
  namespaces: z.array(z.string().min(1).max(253)).max(1000),
})

const attributeSchema = z.string().max(1024)
const accessCheckSchema = z.strictObject({
  verb: attributeSchema,
  group: attributeSchema,
  resource: attributeSchema,
  subresource: attributeSchema,
  namespace: attributeSchema,
  name: attributeSchema,
})

const querySchema = z.strictObject({
  sources: z.array(sourceSchema).min(1).max(100),
  labelSelector: z.string().max(10_000),
  fieldSelector: z.string().max(10_000),
  /** Search terms that must all match. Supports `a|b`, `column=value` and `column!=value`. */
  filter: z.string().max(1000),
  sort: sortSchema,
})

export const tables = {
  'tables.view': stateStream<TableFrame>()(
    querySchema.extend({ window: rowWindowSchema }),
    z.strictObject({
      filter: z.string().max(1000).optional(),
      sort: sortSchema.optional(),
      window: rowWindowSchema.optional(),
    }),
  ),
  /** Returns the matching rows as clipboard text. */
  'tables.copy': method<string>()(
    querySchema.extend({
      format: z.enum(['names', 'csv']),
      /** Row keys; empty for all matching rows. */
      keys: z.array(z.string()).max(100_000),
    }),
  ),
  /**
   * Fetches objects as multi-document YAML, in order, with Secret values masked. A failed object is reported
   * without blocking the others.
   */
  'tables.yaml': stateStream<YamlCopyProgress>()(
    z.strictObject({
      objects: z
        .array(z.strictObject({ context: contextId, ref: objectRef }))
        .min(1)
        .max(maxYamlObjects),
    }),
    noParams,
  ),
  /** Returns a kind's labels for autocompletion. Large collections are sampled. */
  'tables.labels': method<LabelSuggestions>()(z.strictObject({ context: contextId, resource })),
  /** Runs access reviews for menu entries. A result is null if the review failed. */
  'tables.access': method<readonly (boolean | null)[]>()(
    z.strictObject({ context: contextId, checks: z.array(accessCheckSchema).max(40) }),
  ),
}
