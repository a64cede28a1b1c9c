import type { AppErrorBody } from '#shared/errors/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

/** An observed or stored version of an object. */
export interface Revision {
  /** An opaque ID for `objects.revision`. */
  readonly id: string
  /** `observed`: seen since the object was opened. `stored`: from a ReplicaSet or ControllerRevision. */
  readonly origin: 'observed' | 'stored'
  /** For `template`, the object contains only `spec.template`. */
  readonly part: 'object' | 'template'
  /** For example `resourceVersion 4711` or `ReplicaSet web-5d4f, revision 3`. */
  readonly label: string
  /** Milliseconds since the epoch. */
  readonly timestamp: number
  /** Field managers that wrote since the previous revision, according to `managedFields`. */
  readonly managers: readonly string[]
  /** Only status and server-set fields changed, judging by the generation. */
  readonly isStatusOnly: boolean
  /** The content keeps returning to an earlier state, because clients are undoing each other's changes. */
  readonly isFlapping?: boolean
}

export type ObjectPhase =
  | { readonly phase: 'loading' }
  | { readonly phase: 'live'; readonly isPolling?: boolean }
  | { readonly phase: 'deleted'; readonly at: number }
  | { readonly phase: 'stale'; readonly since: number; readonly reason: AppErrorBody }
  | { readonly phase: 'failed'; readonly error: AppErrorBody }

export interface ObjectState {
  readonly status: ObjectPhase
  /** The full object, including `managedFields`. Secret values are replaced by their size. */
  readonly object: KubeObject | null
  /** Observed revisions, then stored ones, each newest first. */
  readonly revisions: readonly Revision[]
  /** Set if the stored revisions could not be read. */
  readonly storedRevisionsError?: AppErrorBody
}

export const objects = {
  'objects.watch': stateStream<ObjectState>()(
    z.strictObject({ context: contextId, ref: objectRef }),
    noParams,
  ),
  'objects.revision': method<KubeObject>()(
    z.strictObject({ context: contextId, ref: objectRef, id: z.string() }),
  ),
  /** Returns an unmasked, base64-encoded Secret value. Called only on explicit user request. */
  'objects.reveal': method<string>()(z.strictObject({ context: contextId, ref: objectRef, key: z.string() })),
}
