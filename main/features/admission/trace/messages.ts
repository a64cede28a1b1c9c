import type { RegoQuery, RegoResult } from '#shared/admission/engines/model.ts'
import type { DirectCall } from '#shared/admission/trace/directCall.ts'
import type {
  AssumeWebhooks,
  Dependency,
  SchemaLookup,
  Trace,
  TraceRequest,
  WebhookResponse,
} from '#shared/apiserver/request/types.ts'
import type { AuditFile, PlaygroundInput, PlaygroundResult } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectListState, ResourceInfo } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type {
  AuditCaveats,
  AuditedObject,
  AuditFinding,
  UnevaluatedRule,
} from '#shared/policy/audit/types.ts'
import type { AuthorizationQuery, AuthorizationResult } from '#shared/rbac/request.ts'
import type { AuditConfig, AuditProgress, ObjectId, RegoResults } from '../audit/messages.ts'
import type { FindingJob, FindingJobResults } from '../findings/messages.ts'
import type { AdmitJob, AdmitResults } from '../forecast/messages.ts'
import type { ManifestResult } from './manifest.ts'
import type { FullManifests } from './outline.ts'

/** An incremental update of a cluster state in the worker. */
export type StateUpdate =
  | {
      readonly type: 'served'
      readonly resources: readonly ResourceInfo[]
      readonly failedGroups: readonly string[]
      readonly mayLackCrds: boolean
      readonly assumeComplete?: boolean
    }
  | {
      readonly type: 'objects'
      /** The result of `objectQueryKey`. */
      readonly key: string
      readonly state: ObjectsState
      /** New and changed objects by `namespace/name`. */
      readonly upserted: readonly (readonly [string, KubeObject])[]
      readonly removed: readonly string[]
    }
  /** An object from an earlier document, which later requests see as stored. */
  | { readonly type: 'earlier'; readonly object: KubeObject }
  /** The changes that define the `after` side of a forecast. */
  | { readonly type: 'plan'; readonly changes: readonly ObjectChange[] }
  /** `key` is the result of `kindKey`. */
  | { readonly type: 'schema'; readonly key: string; readonly schema: SchemaLookup }
  | {
      readonly type: 'authorization'
      readonly request: AuthorizationQuery
      /** Null clears an earlier result. */
      readonly result: AuthorizationResult | null
    }

/** `ObjectListState` without its items. */
export type ObjectsState =
  | Omit<Extract<ObjectListState, { state: 'known' }>, 'items'>
  | Exclude<ObjectListState, { state: 'known' }>

interface RequestJob {
  readonly request: TraceRequest
  /** Manifests that were parsed as outlines. The worker restores the request's objects from them. */
  readonly texts?: FullManifests
  readonly minor: number
  /** Milliseconds since the epoch. */
  readonly now: number
}

export interface TraceJob extends RequestJob {
  readonly type: 'trace'
  /** Returns large objects as JSON text. */
  readonly isForRenderer?: boolean
  /** The request's object is an admitted workload, and only its Pod is traced. */
  readonly isPodOnly?: boolean
  readonly assumeWebhooks: AssumeWebhooks
  /** Results of the `queries` from an earlier run of the same job, by key. */
  readonly regoResults?: ReadonlyMap<string, RegoResult>
  /** Results of earlier `nextCall`s, by `directCallKey`. If set, a workload's Pod needs its own job. */
  readonly webhookResponses?: ReadonlyMap<string, WebhookResponse | null> | undefined
}

/** A job for the admission worker. */
export type Job =
  | {
      readonly type: 'parse'
      readonly text: string
      /** Returns an outline, which only identifies each object. The full objects stay in the worker. */
      readonly isOutline?: boolean
    }
  | TraceJob
  | AdmitJob
  | (RequestJob & { readonly type: 'evaluate'; readonly playgroundInput: PlaygroundInput })
  | { readonly type: 'auditFindings'; readonly start: number }
  | { readonly type: 'auditNotEvaluated'; readonly object: ObjectId }
  | { readonly type: 'endAudit' }
  | { readonly type: 'beginAudit'; readonly config: AuditConfig }
  | {
      readonly type: 'audit'
      readonly regoResults: RegoResults
      /** For an impact preview, the top-level owner of each object. */
      readonly owners: readonly AuditedObject[]
      readonly objects: readonly KubeObject[]
      /** True if the batch must be evaluated now, without waiting for more cluster state. */
      readonly isFinal: boolean
    }
  | {
      readonly type: 'exportAudit'
      readonly format: 'csv' | 'json' | 'sarif'
      readonly caveats: AuditCaveats
    }
  | FindingJob
  | { readonly type: 'findings'; readonly jobs: readonly FindingJob[] }

export type AuditJob = Extract<Job, { type: 'beginAudit' | 'audit' | 'endAudit' }>

/** The data that a computation read, and the part of it that was not loaded. */
export interface DependencyReport {
  readonly dependencies: readonly Dependency[]
  readonly missing: readonly Dependency[]
}

export interface JobResults extends FindingJobResults {
  readonly findings: readonly FindingJobResults[FindingJob['type']][]
  readonly admit: DependencyReport & AdmitResults
  readonly parse: ManifestResult
  readonly trace: DependencyReport & {
    readonly trace: Trace
    /** `trace.objects` as JSON. If set, `trace.objects` is empty. */
    readonly objectsJson?: string
    readonly durationMs: number
    /** Rego that must run before the trace is complete. */
    readonly queries: readonly RegoQuery[]
    /** The first call to a mutating webhook that `webhookResponses` has no result for. */
    readonly nextCall?: DirectCall | undefined
  }
  readonly evaluate: DependencyReport & { readonly result: PlaygroundResult }
  readonly beginAudit: AuditProgress
  readonly audit: AuditProgress
  readonly endAudit: AuditProgress
  readonly auditFindings: readonly AuditFinding[]
  readonly auditNotEvaluated: readonly UnevaluatedRule[]
  readonly exportAudit: AuditFile
}
