import type { AppErrorBody } from '#shared/errors/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, resource, z } from './schemas.ts'

const ignoreOptionsSchema = z.strictObject({
  serverFields: z.boolean(),
  defaults: z.boolean(),
  paths: z.array(z.string().max(1000)).max(200),
})

/** An object that differs between two contexts (`before` and `after`), or exists in only one. */
export interface ObjectDifference {
  readonly namespace: string
  readonly name: string
  readonly state: 'different' | 'onlyBefore' | 'onlyAfter'
  /** The number of changes; 0 if only one side has the object. */
  readonly changes: number
  /** The paths of the first few changes. Never includes values. */
  readonly fields: readonly string[]
}

export interface KindComparison {
  readonly phase: 'loading' | 'done' | 'failed'
  readonly loadedCounts: { readonly before: number; readonly after: number }
  readonly counts: {
    readonly same: number
    readonly different: number
    readonly onlyBefore: number
    readonly onlyAfter: number
  }
  /** The first 5,000 rows, sorted by namespace and name. */
  readonly rows: readonly ObjectDifference[]
  readonly error?: AppErrorBody
}

/** The result of comparing one manifest with its live object. */
export interface DriftRow {
  readonly index: number
  /** Relative to the requested path. */
  readonly file: string
  /** 1-based. */
  readonly line: number
  readonly column: number
  readonly kind: string
  readonly ref: ObjectRef | null
  readonly title: string
  /** `refused`: the API server rejected the manifest. `unread`: it was not read or built. See `message`. */
  readonly state: 'same' | 'different' | 'missing' | 'refused' | 'unread'
  readonly changes: number
  readonly fields: readonly string[]
  readonly message: string
}

export interface DriftReport {
  /** The run ID for the other drift methods. Valid while the stream is open. */
  readonly id: string
  readonly phase: 'loading' | 'comparing' | 'done' | 'failed'
  readonly fileCount: number
  readonly counts: Readonly<Record<DriftRow['state'], number>>
  readonly rows: readonly DriftRow[]
  readonly error?: AppErrorBody
}

const formatSchema = z.enum(['csv', 'json', 'patch'])

export const compare = {
  /** Compares all objects of a kind across two contexts, without watching. */
  'compare.kind': stateStream<KindComparison>()(
    z.strictObject({
      before: contextId,
      after: contextId,
      resource,
      /** Empty for all namespaces. */
      namespaces: z.array(z.string().max(253)).max(100),
      ignore: ignoreOptionsSchema,
    }),
    noParams,
  ),
  /** Masks a Secret from a manifest the same way as live Secrets, so equal values compare equal. */
  'compare.maskSecret': method<KubeObject>()(z.strictObject({ secret: z.record(z.string(), z.unknown()) })),
  /** Uses server-side dry runs to report what applying a file or folder would change. */
  'compare.drift': stateStream<DriftReport>()(
    z.strictObject({
      /** One of the clusters that a repository describes. */
      cluster: z.string().max(4096).optional(),

      context: contextId,
      path: z.string().min(1).max(4096),
      /** The default for namespaced objects that specify none. */
      namespace: z.string().max(253),
      /** Ignore rules in the settings format, with paths keyed by kind. */
      rules: ignoreOptionsSchema.extend({ paths: z.record(z.string(), ignoreOptionsSchema.shape.paths) }),
    }),
    noParams,
  ),
  /** Returns both sides of a row, with Secret values masked. A missing side is null. */
  'compare.driftRow': method<{ readonly live: KubeObject | null; readonly result: KubeObject | null }>()(
    z.strictObject({ id: z.uuid(), index: z.int().min(0) }),
  ),
  'compare.exportDrift': method<{ readonly text: string }>()(
    z.strictObject({ id: z.uuid(), format: formatSchema }),
  ),
  /** Writes the export to a new file in a local folder and returns its path. */
  'compare.saveDrift': method<{ readonly path: string }>()(
    z.strictObject({ id: z.uuid(), format: formatSchema, folder: z.string().min(1).max(4096) }),
  ),
}
