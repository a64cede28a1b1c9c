import type { LinkedObject } from '#shared/kinds/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, z } from './schemas.ts'

export interface TimelineChange {
  /** Milliseconds since the epoch, on the API server's clock. */
  readonly time: number
  /** Set if the exact time is unknown. The change was then made between `earliest` and `time`. */
  readonly earliest?: number | undefined
  readonly object: LinkedObject
  readonly type: 'created' | 'updated' | 'deleted'
  readonly source: 'metadata' | 'rollout' | 'helm' | 'delivery' | 'event' | 'recording'
  /** The field manager, which the client chooses and which does not identify a user. Empty if unknown. */
  readonly manager: string
  readonly summary: string
  /** The other objects of the same change, such as a ReplicaSet or the objects of a Helm release. */
  readonly related?: readonly LinkedObject[] | undefined
  /** The IDs of the saved versions before and after the change. Empty if the object does not exist. */
  readonly versions?: readonly string[]
}

export type TimeSpan = Readonly<Record<'from' | 'to', number>>

export interface ClusterTimeline extends TimeSpan {
  /** Newest first. Includes the earlier changes that were found in this time span, after a gap. */
  readonly changes: readonly TimelineChange[]
  /** The times when Gatehouse was not watching, newest first. */
  readonly gaps: readonly TimeSpan[]
  readonly incomplete: readonly string[]
  readonly isLoading: boolean
  /** When the cluster was read. Only recorded changes appear without a refresh. */
  readonly readAt: number
}

export const timeline = {
  'timeline.changes': stateStream<ClusterTimeline>()(
    z.strictObject({
      context: contextId,
      durationMs: z.number().positive(),
      /** Defaults to now, or to the time of a snapshot. */
      until: z.number().optional(),
      namespace: z.string().max(253),
      /** Several namespaces, if `namespace` is empty. */
      namespaces: z.array(z.string().max(253)).optional(),
      /** Limits the result to these objects, as `kind/namespace/name`. */
      objects: z.array(z.string()).optional(),
      refreshCount: z.int().optional(),
    }),
    z.strictObject({ refreshCount: z.int() }),
  ),
  /** The JSON text of saved versions, or '' for an empty ID. @throws AppError `gone` */
  'timeline.versions': method<readonly string[]>()(
    z.strictObject({ context: contextId, ids: z.array(z.string().regex(/^([0-9a-f]{32})?$/)).max(2) }),
  ),
}
