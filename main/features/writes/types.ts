import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import type { ApiRequest } from '#main/cluster/session/index.ts'
import type { StorageWarner } from '#main/platform/files/damagedData.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { ApplyConflict } from '#shared/apiserver/apply/predict.ts'
import type { Clock } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Consequence, ContextEntry, HandlersOf, Plan, StepPhase } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject, ManifestRef, ObjectRef, Resource } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { FilesPlan, PlanFilesOptions } from './text/filePlan.ts'
import type { ManifestFile } from './text/folders.ts'

/** A write request, before its dry run. Each request becomes one step of a plan. */
export interface PlannedRequest {
  /** The target object. Null if there is no single target or the server generates the name. */
  readonly ref: ObjectRef | null
  readonly kind: string
  /** Starts with a verb, e.g. `scale Deployment shop/web to 3`. */
  readonly title: string
  /** The object's kind and name, for requests made from a manifest: `Deployment shop/web`. */
  readonly objectLabel?: string
  /** The manifest sets `status`, which only the status subresource can change. */
  readonly isStatusIgnored?: boolean
  readonly method: ApiRequest['method']
  /** Already URL-encoded. */
  readonly path: string
  readonly query?: Readonly<Record<string, string | number | boolean>>
  readonly contentType?: string
  readonly body?: string | Uint8Array
  /** The Accept header. Defaults to JSON, which proxied backends may not return. */
  readonly accept?: string
  /**
   * `none` if the server does not support a dry run or would ignore it. For a `DELETE`, `query` also sets
   * `dryRun` in the body.
   */
  readonly dryRun: 'query' | 'none'
  /** Builds a substitute dry-run request from the live object, for a step that depends on another. */
  readonly buildDryRun?: (
    live: KubeObject,
  ) => Pick<PlannedRequest, 'method' | 'path' | 'query' | 'contentType' | 'body'>
  /** Indexes of the steps that must finish first. */
  readonly dependsOn?: readonly number[]
  /**
   * Indexes from `dependsOn` that create something the dry run needs, such as a Pod's ServiceAccount or a CRD.
   * The dry run may fail until those steps are applied.
   */
  readonly enabledBy?: readonly number[]
  /** Identifies the source document, target or history entry for `PlanRequest.replan`. */
  readonly sourceId?: string
  /** Steps in different stages never run concurrently. */
  readonly stage?: number
  /** Keeps the response in memory so that the UI can fetch it. */
  readonly keepResponse?: boolean
  /** `default` restores the state read just before the write. With `none`, `noUndoReason` explains why. */
  readonly undo?: 'none' | 'default'
  readonly noUndoReason?: string
  /** For server-side apply: takes ownership of the conflicts shown in the plan, but no others. */
  readonly force?: boolean
  /** Fields whose ownership will be forced, as paths like `spec.replicas`. Set during planning. */
  readonly forcedFields?: readonly string[]
  /** Ownership conflicts that the dry run would not report. */
  readonly conflicts?: readonly ApplyConflict[]
  /**
   * Rebuilds the body from the live object just before sending.
   * @throws AppError
   */
  readonly refreshBody?: (live: KubeObject) => string
  /** An error known in advance. The request is neither dry-run nor sent. */
  readonly knownError?: AppErrorBody
  /** Position of the document in the source text. */
  readonly position?: { readonly line: number; readonly column: number }
  /** Finds a field in the source text, to position server errors. */
  readonly locateField?: (field: string) => Promise<{ readonly line: number; readonly column: number } | null>
  /** The object as requested, to distinguish user changes from server changes. Defaults to the body. */
  readonly requestedObject?: unknown
  /** Fields that the request removes, as paths like `spec.replicas`. */
  readonly droppedFields?: readonly string[]
  /** Changes only `managedFields`. */
  readonly isOwnershipOnly?: boolean
  /** Stores the same content again. Without a dry run, the object is not read until the request is sent. */
  readonly isRewrite?: boolean
  /** A later step returns the forced fields to their previous managers. */
  readonly isOwnershipRestored?: boolean
  readonly warnings?: readonly string[]
  /** Sent even if nothing would change, as for a restart or a token request. */
  readonly isAlwaysSent?: boolean
  /** Comes after the plan's own requests, and is sent only if those in `dependsOn` were applied. */
  readonly isFollowUp?: boolean
}

export interface PlanRequest {
  readonly title: string
  readonly action?: Plan['action']
  readonly requests: readonly PlannedRequest[]
  readonly consequences?: readonly Consequence[]
  /** Text that the user must type to confirm. A confirmation that the settings require is always added. */
  readonly confirmation?: Plan['confirmation']
  /** Overrides how steps are sent. Must honor its abort signal. */
  readonly execute?: Executor
  /**
   * Rebuilds the requests with the given `sourceId` values from live state, for a retry. Omitted if the
   * requests do not depend on live state.
   */
  readonly replan?: (sourceIds: ReadonlySet<string>, signal: AbortSignal) => Promise<PlanRequest>
}

/** Requests to add to a plan. */
export interface FollowUps extends Pick<PlanRequest, 'requests' | 'consequences'> {
  /** Whether a follow-up needs one of the plan's own requests. */
  readonly needs: (followUp: PlannedRequest, request: PlannedRequest) => boolean
}

/** The changes that the selected steps of a plan would make. */
export interface PlannedChanges {
  readonly context: ContextId
  readonly changes: readonly ObjectChange[]
  readonly unpreviewed: readonly UnpreviewedStep[]
  /** Rejected steps make no changes. */
  readonly rejections: readonly RejectedStep[]
  readonly caveats: readonly Caveat[]
}

/** A limit of a local prediction. `type` is the list of `Impact` that shows it. */
export interface Caveat {
  readonly type: 'gaps' | 'notPredicted' | 'assumptions'
  readonly text: string
}

export interface Rejection {
  /** Secret values are masked. */
  readonly message: string
  readonly reason?: string | undefined
  /** The invalid field, such as `spec.ports[0].name`. */
  readonly field?: string | undefined
}

export interface RejectedStep extends Rejection {
  readonly object: ManifestRef
}

/** A write as admission receives it. `after` is null for a deletion. */
export interface SubmittedWrite extends ObjectChange {
  readonly ref: ObjectRef
  readonly title: string
  /** Whether `after` is already the stored object, which later writes only need to see. */
  readonly isAdmitted: boolean
  /** The request body, if its unknown fields are errors. */
  readonly strictBody?: unknown
}

/** The predicted response to a write that has no dry run. */
export type WritePrediction =
  | { readonly type: 'accepted'; readonly change: ObjectChange; readonly caveats: readonly Caveat[] }
  | ({ readonly type: 'rejected' } & Rejection)

/** A step whose result is not known, such as a deletion by selector. */
export interface UnpreviewedStep {
  readonly kind: string
  readonly title: string
  /** The request body, if it is the whole object. */
  readonly manifest: KubeObject | null
}

/** The interface that an executor uses to drive a run. */
export interface RunHandle {
  /**
   * Sends a step, records it in the history and updates its phase. Checks the outcome if the connection
   * drops.
   * @throws AppError if it failed or the outcome is unknown, after updating the step
   */
  send(index: number): Promise<{ readonly response: unknown; readonly warnings: readonly string[] }>
  setState(
    index: number,
    state: { readonly phase: StepPhase; readonly note?: string; readonly error?: AppErrorBody },
  ): void
  getPhase(index: number): StepPhase
}

/** @param indices the remaining steps in order; a subset of the plan when resuming */
export type Executor = (
  run: RunHandle,
  steps: readonly PlannedRequest[],
  signal: AbortSignal,
  indices: readonly number[],
) => Promise<void>

/** Plans, sends and records all cluster changes. */
export interface Writes {
  /**
   * Reads the live objects, dry-runs each request and caches the plan for an hour. Request errors are
   * reported in their steps.
   * @throws AppError `notOpen` or `cancelled`
   */
  plan(context: ContextId, request: PlanRequest, signal: AbortSignal): Promise<Plan>
  /** Like `plan`, for manifest files. Steps and errors include their file positions. */
  planFiles(files: readonly ManifestFile[], params: PlanFilesOptions, signal: AbortSignal): Promise<FilesPlan>
  /** The objects that the given steps of a plan would write, unmasked. @throws AppError `gone` */
  getChanges(plan: string, steps: readonly number[]): PlannedChanges
  /** A new plan with the steps of `plan`, then the follow-ups. `plan` stays valid. @throws AppError `gone` */
  extend(context: ContextId, plan: string, followUps: FollowUps, signal: AbortSignal): Promise<Plan>
  /** Joins plans in order for one forecast. The result cannot be sent. */
  combine(context: ContextId, plans: AsyncIterable<Plan>, signal: AbortSignal): Promise<Plan>
  readonly handlers: HandlersOf<'writes'>
  /** The drafts folder and the current history file. */
  readonly paths: { readonly drafts: string; readonly history: string }
  /**
   * Deletes all drafts except those being applied, or the history with its undo data.
   * @throws on file system errors
   */
  clear(target: 'drafts' | 'history'): Promise<void>
  /** Stops sending and waits for in-flight requests. */
  close(): Promise<void>
}

export interface WatchedObject {
  /** Null if it has not loaded or does not exist. */
  readonly object: KubeObject | null
  readonly phase: 'loading' | 'live' | 'stale' | 'deleted' | 'failed'
  readonly error?: AppErrorBody
}

export interface DryRunWrite {
  readonly ref: ObjectRef
  /** The submitted object. `old` is the existing one, and `stored` is the result of the dry run. */
  readonly object: KubeObject
  readonly old: KubeObject | null
  readonly stored: KubeObject
}

/** Attributes a changed field to an admission policy or webhook, based on a trace. */
export interface AdmissionChange {
  /** Uses the format of `FieldConflict.field`. Includes nested fields. */
  readonly field: string
  /** For example `policy team-label`. Null if admission changed the field but the exact source is unknown. */
  readonly changedBy: string | null
}

export interface WritesDependencies {
  readonly contexts: OpenContexts
  readonly clock: Clock
  readonly settings: SettingsStore
  /** Stores drafts and history. Created on demand. */
  readonly folder: string
  readonly warnAboutStorage: StorageWarner
  readonly listContexts: () => readonly ContextEntry[]
  readonly contextName: (context: ContextId) => string
  readonly contextLabel: (context: ContextId) => string
  readonly defaultNamespaceOf: (context: ContextId) => string
  /**
   * Reads manifests from files or folders.
   * @throws AppError
   */
  readonly readManifests: (paths: readonly string[], signal: AbortSignal) => Promise<readonly ManifestFile[]>
  /** Returns the object if a live watch already has it, which avoids refetching large objects. */
  readonly getCachedObject: (context: ContextId, ref: ObjectRef) => KubeObject | null
  readonly watchObject: (
    context: ContextId,
    ref: ObjectRef,
    listener: () => void,
  ) => { state(): WatchedObject; close(): void }
  /** @throws AppError if the server might ignore `dryRun` and apply the request */
  readonly assertDryRunSupported: (
    api: ApiClient,
    method: ApiRequest['method'],
    target: Resource & { readonly subresource: string },
    signal: AbortSignal,
  ) => Promise<void>
  /** Returns the known admission mutations of an object, which may be none. */
  readonly getAdmissionChanges: (
    api: ApiClient,
    write: DryRunWrite,
    signal: AbortSignal,
  ) => Promise<readonly AdmissionChange[]>
  /** Traces the writes in order, and returns one prediction for each. */
  readonly predictWrites: (
    api: ApiClient,
    writes: readonly SubmittedWrite[],
    signal: AbortSignal,
  ) => Promise<readonly WritePrediction[]>
  /**
   * Predicts the consequences of deleting objects of one kind.
   * @throws AppError
   */
  readonly predictDeletion: (
    context: ContextId,
    refs: readonly ObjectRef[],
    signal: AbortSignal,
  ) => Promise<Pick<Plan, 'consequences' | 'confirmation'>>
  /** Called for unexpected errors. */
  readonly onInternalError: (error: unknown) => void
}
