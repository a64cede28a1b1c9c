import type { WorkloadRevision } from '#shared/changes/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { method } from './define.ts'
import { contextId, objectRef, z } from './schemas.ts'
import type { Consequence, Plan } from './writes.ts'

const nameSchema = z.string().max(253)
const keyChangesSchema = z.record(z.string().max(400), z.string().max(300_000).nullable())
const propagationSchema = z.enum(['Background', 'Foreground', 'Orphan'])
const bytesSchema = z.instanceof(Uint8Array)
/** -1 uses each object's own grace period, and 0 forces deletion. */
const graceSecondsSchema = z.int().min(-1).max(86_400)

/** Actions on objects other than editing their YAML. Each produces a `Plan`. */
export const operation = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('scale'), replicas: z.int().min(0).max(1_000_000) }),
  z.strictObject({ type: z.literal('restart') }),
  z.strictObject({ type: z.literal('pause') }),
  z.strictObject({ type: z.literal('resume') }),
  /** For a Deployment, StatefulSet or DaemonSet. Revision 0 means the previous one. */
  z.strictObject({ type: z.literal('rollBack'), revision: z.int().min(0) }),
  z.strictObject({ type: z.literal('cordon') }),
  z.strictObject({ type: z.literal('uncordon') }),
  z.strictObject({
    type: z.literal('drain'),
    grace: graceSecondsSchema,
    /** Seconds to wait before reporting the remaining pods; 0 waits indefinitely. */
    timeout: z.int().min(0).max(86_400),
    /** Also evicts pods with emptyDir volumes, losing their data. */
    deleteEmptyDir: z.boolean(),
    /** Also evicts pods that have no controller. */
    deleteUnmanaged: z.boolean(),
    podSelector: z.string().max(1000),
  }),
  /** A null value removes the key. */
  z.strictObject({ type: z.literal('labels'), changes: keyChangesSchema }),
  z.strictObject({ type: z.literal('annotations'), changes: keyChangesSchema }),
  z.strictObject({
    type: z.literal('taints'),
    set: z
      .array(
        z.strictObject({
          key: z.string().max(400),
          value: z.string().max(63),
          effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
        }),
      )
      .max(100),
    remove: z
      .array(
        z.strictObject({
          key: z.string().max(400),
          effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute', '']),
        }),
      )
      .max(100),
  }),
  z.strictObject({ type: z.literal('evict'), grace: graceSecondsSchema }),
  /** Uses the pod's `resize` subresource. An empty quantity removes the request or limit. */
  z.strictObject({
    type: z.literal('resize'),
    containers: z.record(
      z.string(),
      z.strictObject({
        requests: z.record(z.string(), z.string().max(60)),
        limits: z.record(z.string(), z.string().max(60)),
      }),
    ),
  }),
  /** Edits a workload's pod template. For a pod, only the image can change. */
  z.strictObject({
    type: z.literal('containers'),
    containers: z.record(
      z.string(),
      z.strictObject({
        image: z.string().max(1000).optional(),
        /** Null removes the variable. A value also replaces `valueFrom`. */
        env: keyChangesSchema.optional(),
        requests: z.record(z.string(), z.string().max(60)).optional(),
        limits: z.record(z.string(), z.string().max(60)).optional(),
      }),
    ),
  }),
  z.strictObject({
    type: z.literal('token'),
    audiences: z.array(z.string().max(1000)).max(20),
    /** The token lifetime; 0 uses the server default. */
    seconds: z.int().min(0).max(1_000_000_000),
    boundPod: nameSchema,
  }),
  z.strictObject({ type: z.literal('approve'), reason: nameSchema, message: z.string().max(2000) }),
  z.strictObject({ type: z.literal('deny'), reason: nameSchema, message: z.string().max(2000) }),
  z.strictObject({ type: z.literal('bind'), node: nameSchema }),
  z.strictObject({ type: z.literal('suspend') }),
  z.strictObject({ type: z.literal('unsuspend') }),
  z.strictObject({ type: z.literal('reconcile'), withSource: z.boolean() }),
  /** Resets the failure counts of a Flux HelmRelease. */
  z.strictObject({ type: z.literal('retry') }),
  z.strictObject({ type: z.literal('refresh'), isHard: z.boolean() }),
  z.strictObject({ type: z.literal('sync'), prune: z.boolean() }),
  /** Creates a Job from a CronJob. */
  z.strictObject({ type: z.literal('trigger'), jobName: nameSchema }),
  /** Sets ConfigMap or Secret keys to raw bytes. Null removes a key. */
  z.strictObject({
    type: z.literal('keys'),
    set: z.record(z.string().max(253), bytesSchema.nullable()),
    /** The values the user saw. The write is rejected if a key being set has changed since. */
    expected: z.record(z.string().max(253), bytesSchema).optional(),
  }),
  z.strictObject({
    type: z.literal('delete'),
    propagation: propagationSchema.nullable(),
    grace: graceSecondsSchema,
    /** Fails if the object was recreated (`uid`) or modified (`version`) since it was shown. */
    preconditions: z.enum(['none', 'uid', 'version']),
  }),
  z.strictObject({
    type: z.literal('deleteCollection'),
    namespace: nameSchema,
    labelSelector: z.string().max(4000),
    fieldSelector: z.string().max(4000),
    propagation: propagationSchema.nullable(),
    grace: graceSecondsSchema,
  }),
  z.strictObject({ type: z.literal('removeFinalizers'), finalizers: z.array(z.string().max(400)).max(100) }),
  z.strictObject({
    type: z.literal('retireVersion'),
    version: nameSchema.min(1),
    /** Also rewrites custom resources that would lose data or field ownership. */
    allowLoss: z.boolean().optional(),
  }),
])
export type Operation = z.infer<typeof operation>
export type OperationType = Operation['type']

/** Explains why a terminating object still exists. */
export interface StuckDeletion {
  /** Each finalizer with its controller, if known, and that controller's health. */
  readonly finalizers: readonly {
    readonly name: string
    readonly controller: string
    readonly state: string
  }[]
  readonly causes: readonly Consequence[]
}

/** The dependents that a deletion would remove or orphan. */
export interface DeletionPreview {
  readonly consequences: readonly Consequence[]
  readonly dependents: readonly {
    readonly kind: string
    readonly ref: ObjectRef
    readonly depth: number
    readonly isBlocking: boolean
  }[]
  /** False if a kind could not be read; `consequences` names it. */
  readonly isComplete: boolean
}

/** Describes one key of a ConfigMap or Secret, without its value. */
export interface KeySummary {
  readonly key: string
  readonly bytes: number
  /** `text` if the value is valid UTF-8. */
  readonly format: 'text' | 'binary'
  readonly isSecret: boolean
}

export const operations = {
  /** Plans an operation on objects of one kind, without writing anything. */
  'operations.plan': method<Plan>()(
    z.strictObject({ context: contextId, targets: z.array(objectRef).min(1).max(10_000), operation }),
  ),
  /**
   * Returns a new plan that restarts workloads after the ConfigMaps and Secrets of `plan` are written. Its steps and
   * consequences start with those of `plan`, which stays valid.
   */
  'operations.addRestarts': method<Plan>()(
    z.strictObject({ context: contextId, plan: z.uuid(), targets: z.array(objectRef).min(1).max(10_000) }),
  ),
  /** Describes the missing permission if the operation is forbidden on every target; otherwise null. */
  'operations.denial': method<string | null>()(
    z.strictObject({
      context: contextId,
      targets: z.array(objectRef).min(1).max(10_000),
      type: z.enum(operation.options.map(({ shape }) => shape.type.value)),
    }),
  ),
  /** Lists the revisions available for rollback, newest first. */
  'operations.revisions': method<readonly WorkloadRevision[]>()(
    z.strictObject({ context: contextId, ref: objectRef }),
  ),
  'operations.stuck': method<StuckDeletion | null>()(z.strictObject({ context: contextId, ref: objectRef })),
  'operations.deletionPreview': method<DeletionPreview>()(
    z.strictObject({
      context: contextId,
      targets: z.array(objectRef).min(1).max(1000),
      propagation: propagationSchema.nullable(),
    }),
  ),
  /** Saves the objects of a CRD as a manifest, before `version` is retired. */
  'operations.saveBackup': method<{ readonly path: string; readonly otherPaths: readonly string[] }>()(
    z.strictObject({ context: contextId, ref: objectRef, version: nameSchema, folder: z.string().max(4096) }),
  ),
  'operations.keys': method<readonly KeySummary[]>()(z.strictObject({ context: contextId, ref: objectRef })),
  /** Returns a key's raw bytes. Called only on explicit user request. */
  'operations.keyValue': method<Uint8Array>()(
    z.strictObject({ context: contextId, ref: objectRef, key: z.string().max(253) }),
  ),
  /** Saves a key's raw bytes to a new file, named after the key, on the engine's machine. */
  'operations.saveKey': method<{ readonly path: string }>()(
    z.strictObject({
      context: contextId,
      ref: objectRef,
      key: z.string().max(253),
      folder: z.string().max(4096),
    }),
  ),
}
