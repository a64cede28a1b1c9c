import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ContextId, FieldPath, KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

const writeMethodSchema = z.discriminatedUnion('type', [
  /** Server-side apply. `force` takes ownership of conflicting fields. */
  z.strictObject({
    type: z.literal('apply'),
    manager: z.string().min(1).max(128),
    /** Use `manager` even for objects that kubectl applied. */
    isManagerExplicit: z.boolean().optional(),
    force: z.boolean(),
  }),
  z.strictObject({ type: z.literal('create') }),
  /** A PUT with the resourceVersion from the manifest, or else the one the edit was merged onto. */
  z.strictObject({ type: z.literal('replace') }),
  /** Creates or replaces the object, but keeps the live fields that belong to its cluster, such as finalizers. */
  z.strictObject({ type: z.literal('overwrite') }),
  /** The text is a patch for the draft's object. */
  z.strictObject({ type: z.literal('patch'), patchType: z.enum(['json', 'merge', 'strategic']) }),
])
export type WriteMethod = z.infer<typeof writeMethodSchema>

/** Write options, saved with the draft because they determine if its text is a patch or an object. */
const draftChoicesSchema = z.strictObject({
  name: z.enum(['apply', 'create', 'replace', 'overwrite', 'json', 'merge', 'strategic']), // The method or patch type.
  fieldValidation: z.enum(['Strict', 'Warn', 'Ignore']),
  /** The default for namespaced objects that specify none. If empty, uses the context's namespace. */
  namespace: z.string().max(253),
})
export type DraftChoices = Readonly<z.infer<typeof draftChoicesSchema>>

/** A server-side apply conflict with another field manager. */
export interface FieldConflict {
  readonly path: FieldPath
  /** The formatted path, e.g. `spec.template.spec.containers[name=web].image`. */
  readonly field: string
  readonly managers: readonly string[]
  /** Truncated YAML, with Secret values masked. Absent if that side has no value. */
  readonly draftValue?: string
  readonly liveValue?: string
}

/** The origin of a difference between the live object and the dry-run result. */
export interface ChangeCause {
  /** `mine` is the user's edit, `admission` a policy or webhook, and `other` another field manager. */
  readonly by: 'mine' | 'defaulting' | 'admission' | 'other' | 'unknown'
  /** The policy, webhook or manager name if known; otherwise an explanation. */
  readonly text: string
}

export interface AttributedChange {
  readonly path: FieldPath
  readonly field: string
  readonly kind: 'added' | 'removed' | 'changed'
  readonly before?: string
  readonly after?: string
  readonly cause: ChangeCause
}

/**
 * One request in a plan, with its dry-run result. A confirmed `Plan` is executed as a `Run`, and each write
 * is recorded in the history for undo.
 */
export interface PlanStep {
  readonly index: number
  readonly context: ContextId
  /** Null if the request does not target a single object. */
  readonly ref: ObjectRef | null
  readonly kind: string
  /** For example `apply Deployment shop/web` or `evict Pod shop/web-1`. */
  readonly title: string
  readonly method: 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'GET'
  /** Includes the query string. */
  readonly path: string
  /** The request body as YAML or text, with Secret values masked. Empty if there is none. */
  readonly body: string
  /** The object before and after, with Secret values masked. Null if nonexistent or unavailable. */
  readonly live: KubeObject | null
  readonly result: KubeObject | null
  readonly changes: readonly AttributedChange[]
  readonly conflicts: readonly FieldConflict[]
  /** Changes to immutable fields, detected before sending. */
  readonly immutableChanges: readonly {
    readonly field: string
    readonly before: string
    readonly after: string
  }[]
  readonly warnings: readonly string[]
  /** Set if the API server or local validation rejects the step. */
  readonly problem?: AppErrorBody
  /** The problem's 1-based position in the draft. Absent for API errors without a field. */
  readonly position?: { readonly line: number; readonly column: number }
  /** False if the request does not support dry runs. */
  readonly hasDryRun: boolean
  /** A webhook rejected the dry run. The step can still be sent after a typed confirmation. */
  readonly isDryRunRejected?: boolean
  /** Whether the step changes only `managedFields`. */
  readonly isOwnershipOnly?: boolean
  /** Whether the manifest sets `status`, which only the status subresource can change. */
  readonly isStatusIgnored?: boolean
  readonly isUnchanged: boolean
  /** Indices of prerequisite steps, such as creating a namespace or CRD. */
  readonly dependsOn: readonly number[]
}

/** A side effect of a plan. */
export interface Consequence {
  readonly severity: 'info' | 'warning' | 'danger'
  readonly text: string
  /** Set if the text says what Flux, Argo CD or Helm does with the change. */
  readonly revert?: 'reverted' | 'stays' | 'unknown'
  /** The first few affected objects, out of `total`. */
  readonly refs: readonly { readonly kind: string; readonly ref: ObjectRef }[]
  readonly total: number
}

export interface Plan {
  readonly id: string
  /** For example `Apply 3 objects to prod` or `Drain node a`. */
  readonly title: string
  /** Set if the methods of the steps do not tell what the plan does. */
  readonly action?: 'drain'
  readonly context: ContextId
  readonly steps: readonly PlanStep[]
  readonly consequences: readonly Consequence[]
  /** The text that the user must type to confirm; null if a click is enough. */
  readonly confirmation: { readonly text: string; readonly reason: string } | null
  /** Whether the context is read-only, which blocks every step. */
  readonly isReadOnly: boolean
  /** At least one step can be sent. */
  readonly canSend: boolean
  /** For a retry: workloads whose edit was applied, but not their restart. Pass them to `operations.addRestarts`. */
  readonly dueRestarts?: readonly ObjectRef[]
}

export type StepPhase =
  | 'waiting'
  | 'sending'
  | 'done'
  | 'unchanged'
  | 'failed'
  /** Temporarily blocked, e.g. by a PodDisruptionBudget or a CRD that is not served yet. */
  | 'blocked'
  /** Sent, but no response arrived and the outcome cannot be determined. */
  | 'unknown'
  | 'skipped'

export interface RunStep {
  readonly index: number
  readonly title: string
  readonly ref: ObjectRef | null
  readonly phase: StepPhase
  /** A progress or result message. */
  readonly note?: string
  readonly error?: AppErrorBody
  readonly warnings: readonly string[]
  /** Whether a response, such as a token or object, is available in memory. */
  readonly hasResponse: boolean
  /** The history entry ID, if the step can be undone. */
  readonly entryId?: string
}

export interface Run {
  readonly id: string
  readonly title: string
  readonly context: ContextId
  readonly phase: 'running' | 'done' | 'cancelled' | 'failed'
  readonly startedAt: number
  readonly endedAt?: number
  readonly steps: readonly RunStep[]
  readonly counts: Readonly<Record<StepPhase, number>>
  /** Whether the remaining steps can be sent after a cancellation or failure. */
  readonly canResume: boolean
}

export type RunSummary = Omit<Run, 'steps'>

/** An edit that has not been applied to the cluster. Persisted on disk. */
export interface DraftSummary {
  readonly id: string
  readonly context: ContextId
  /** The object being edited; null for a free-form manifest. */
  readonly ref: ObjectRef | null
  readonly kind: string
  readonly title: string
  readonly changedAt: number
  /** `sent`: the app exited before the response arrived. `outcome` describes the result. */
  readonly state: 'open' | 'sent'
  readonly outcome?: string
  /** False if the draft contains Secret values, which are kept only in memory. */
  readonly isOnDisk: boolean
}

export interface Draft extends DraftSummary {
  readonly text: string
  /** Incremented on each save and returned by `writes.saveDraft`. */
  readonly version: number
  /** The text when first opened, for diffing. Null if equal to `text`, which can be megabytes. */
  readonly originalText: string | null
  /** Null until the user chooses write options. */
  readonly choices: DraftChoices | null
  /** The draft's file name. */
  readonly file: string
  readonly isSending: boolean
  /** The live resourceVersion; empty if not loaded or the object does not exist. */
  readonly liveVersion: string
  readonly liveState: 'loading' | 'same' | 'changed' | 'gone' | 'new' | 'failed'
  readonly liveError?: AppErrorBody
}

/** The result of merging live changes into a draft. */
export interface RebaseResult {
  /** Edits to the input text, last first, with UTF-16 offsets. */
  readonly edits: readonly { readonly from: number; readonly to: number; readonly insert: string }[]
  /** Fields that both sides changed. The draft keeps its value until the conflict is resolved. */
  readonly conflicts: readonly FieldConflict[]
  /** Changes that were merged in. `text` is for display: `kubectl changed spec.replicas`. */
  readonly incoming: readonly { readonly field: string; readonly text: string }[]
  readonly resourceVersion: string
}

export interface WriteHistoryEntry {
  readonly id: string
  readonly at: number // Milliseconds since the epoch.
  readonly context: ContextId
  readonly contextName: string
  readonly ref: ObjectRef | null
  readonly kind: string
  /** For example `apply Deployment shop/web`. */
  readonly title: string
  readonly method: string
  readonly path: string
  readonly outcome: 'done' | 'failed' | 'unknown'
  readonly message: string
  /** The first 200 changed fields. Never includes Secret values. */
  readonly fields: readonly string[]
  readonly canUndo: boolean
  readonly noUndoReason?: string
}

const id = z.uuid()
const text = z.string().max(16_000_000)
const scalarSchema = z.union([z.string(), z.number(), z.bigint(), z.boolean(), z.null()])
const listKeySchema = z.array(z.tuple([z.string(), scalarSchema]).readonly()).readonly()
const fieldPathSchema = z
  .array(
    z.union([
      z.string(),
      z.int(),
      z.strictObject({ key: listKeySchema }),
      z.strictObject({ value: scalarSchema }),
    ]),
  )
  .min(1)
  .max(500)
  .readonly()
const fieldPathsSchema = z.array(fieldPathSchema).max(10_000)
const objectFieldsSchema = z.array(z.strictObject({ ref: objectRef, path: fieldPathSchema })).max(10_000)

export const writes = {
  'writes.drafts': stateStream<readonly DraftSummary[]>()(noParams, noParams),
  /** Opens an object or text for editing, reusing the object's existing draft. */
  'writes.openDraft': method<{ readonly id: string }>()(
    z.strictObject({
      context: contextId,
      ref: objectRef.nullable(),
      text: text.optional(),
      title: z.string().max(300).optional(),
      choices: draftChoicesSchema.optional(),
      /** Warnings for every review of the draft, such as objects that were left out. */
      notes: z.array(z.string().max(5000)).max(10_000).optional(),
    }),
  ),
  /**
   * Opens manifest files and folders as one draft.
   * @throws AppError if they are unreadable or contain no manifests
   */
  'writes.openFiles': method<{ readonly id: string }>()(
    z.strictObject({ context: contextId, paths: z.array(z.string().min(1).max(4096)).min(1).max(1000) }),
  ),
  /** Ends with a `gone` error once the draft is applied or discarded. */
  'writes.draft': stateStream<Draft>()(z.strictObject({ id }), noParams),
  /** Resolves when the text is on disk (or in memory, for Secrets). */
  'writes.saveDraft': method<{ readonly version: number }>()(z.strictObject({ id, text })),
  'writes.saveChoices': method<null>()(z.strictObject({ id, choices: draftChoicesSchema })),
  /**
   * Saves the text as a new file in its original encoding.
   * @throws AppError
   */
  'writes.saveFile': method<{ readonly path: string }>()(
    z.strictObject({ id, text, folder: z.string().min(1).max(4096) }),
  ),
  'writes.discardDraft': method<null>()(z.strictObject({ id })),
  /** Merges live changes into the text. Conflicts listed in `theirs` resolve to the live value. */
  'writes.rebase': method<RebaseResult>()(z.strictObject({ id, text, theirs: fieldPathsSchema.optional() })),
  /** Accepts the result of `writes.rebase` as the new base. `undecided` paths remain conflicts. */
  'writes.rebased': method<{ readonly version: number }>()(
    z.strictObject({
      id,
      text,
      resourceVersion: z.string().max(200),
      undecided: fieldPathsSchema.optional(),
    }),
  ),
  /** Builds a plan by dry-running every document in the text. */
  'writes.plan': method<Plan>()(
    z.strictObject({
      context: contextId,
      text,
      draft: id.nullable(),
      method: writeMethodSchema,
      namespace: draftChoicesSchema.shape.namespace,
      fieldValidation: draftChoicesSchema.shape.fieldValidation,
      /** Conflicting fields to omit from the apply, leaving them to their current managers. */
      leave: objectFieldsSchema,
      /** Fields to give up ownership of. They keep their values and are omitted from the apply. */
      release: objectFieldsSchema.optional(),
      /** Write only the text's `status`, to the status subresource. The draft stays open. */
      subresource: z.literal('status').optional(),
    }),
  ),
  /** Plans a JSON patch of one object. Unless it has `test` operations, any change after the review fails it. */
  'writes.planPatch': method<Plan>()(
    z.strictObject({ context: contextId, ref: objectRef, kind: z.string().max(200), patch: text }),
  ),
  /**
   * Executes a plan. `typed` is the text that the user entered, which must match the plan's confirmation
   * text, if any. `steps` lists the indexes of the steps to send.
   * @throws AppError if the plan has expired, was already sent or is rejected
   */
  'writes.send': method<{ readonly run: string }>()(
    z.strictObject({
      plan: id,
      typed: z.string().max(5000),
      steps: z.array(z.int()).max(100_000).optional(),
    }),
  ),
  'writes.runs': stateStream<readonly RunSummary[]>()(noParams, noParams),
  'writes.run': stateStream<Run>()(z.strictObject({ id }), noParams),
  /** Stops sending steps and waits for in-flight requests. */
  'writes.cancelRun': method<null>()(z.strictObject({ id })),
  /** Sends the remaining steps. */
  'writes.resumeRun': method<null>()(z.strictObject({ id })),
  /**
   * Re-plans a run's failed and unsent steps, except `Plan.dueRestarts`. Sending the new plan moves them out
   * of the old run.
   */
  'writes.planRetry': method<Plan>()(z.strictObject({ run: id })),
  'writes.removeRun': method<null>()(z.strictObject({ id })),
  /**
   * Returns a step's unmasked response, such as a token. It can be retrieved only once.
   * @throws AppError `gone`
   */
  'writes.response': method<unknown>()(z.strictObject({ run: id, step: z.int() })),
  'writes.history': method<{ readonly entries: readonly WriteHistoryEntry[]; readonly total: number }>()(
    z.strictObject({
      search: z.string().max(300),
      context: z.string().max(4096),
      from: z.int().min(0),
      count: z.int().min(1).max(500),
    }),
  ),
  /** Increments whenever the history is appended to or cleared. */
  'writes.historyVersion': stateStream<number>()(noParams, noParams),
  /** Plans the inverse of writes to one context, in reverse order. */
  'writes.undo': method<Plan>()(z.strictObject({ entries: z.array(id).min(1).max(100_000) })),
}
