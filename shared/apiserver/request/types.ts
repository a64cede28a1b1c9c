import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { GroupVersionKind, JsonObject, ObjectListState, ObjectQuery } from '#shared/kube/index.ts'
import type { AuthorizationLookup, AuthorizationQuery, Subject } from '#shared/rbac/request.ts'
import type { ServedResources } from './served.ts'

/** An API request to trace through admission. */
export interface TraceRequest {
  readonly operation: Operation
  /** Verb of the request, for authorization: `create`, `update`, `patch`, `delete`, `get`, … */
  readonly verb: string
  readonly resource: GroupVersionResource
  readonly kind: GroupVersionKind
  /** Empty for the resource itself. */
  readonly subresource: string
  /** Empty for cluster-scoped objects. For a Namespace, its own name. */
  readonly namespace: string
  /** From the URL or the object. Empty with `generateName` and for collections. */
  readonly name: string
  /** The submitted object, or null for a delete. */
  readonly object: JsonObject | null
  /** The stored object, or null for a create. */
  readonly oldObject: JsonObject | null
  /** CreateOptions, UpdateOptions and so on. Null if unknown. */
  readonly options: JsonObject | null
  readonly user: Subject
  readonly dryRun: boolean
  /** If false, `object` is a placeholder and steps that depend on its content are unknown. */
  readonly isObjectKnown: boolean
}

/** `none` means that the API server publishes no schema for the kind. */
export type SchemaLookup =
  | { readonly state: 'known'; readonly root: string; readonly schemas: Readonly<Record<string, unknown>> }
  | { readonly state: 'loading' }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }
  | { readonly state: 'none' }

/**
 * Synchronous access to cluster data. Data that is not loaded yet is reported as `loading` or `undefined`,
 * and the caller fetches it and traces again.
 */
export interface ClusterState {
  /** The API server's minor version, such as 36. */
  readonly minor: number
  readonly servedApis: ServedResources
  /** Milliseconds since the epoch. */
  readonly now: number
  objects(query: ObjectQuery): ObjectListState
  /** The kind's OpenAPI v3 schema. `root` is its key in `schemas`. */
  schema(kind: GroupVersionKind): SchemaLookup
  /** Checks whether a user is authorized. The decision's reason names its source. */
  readonly authorize: AuthorizationLookup
  /** Returns null if the response is unknown. */
  readonly webhookResponse: (call: WebhookCall) => WebhookResponse | null
}

/** Data that must be loaded to complete a trace. */
export type Dependency =
  | { readonly type: 'objects'; readonly query: ObjectQuery }
  | { readonly type: 'schema'; readonly kind: GroupVersionKind }
  | { readonly type: 'authorization'; readonly query: AuthorizationQuery }

export interface WebhookCall {
  readonly phase: 'mutating' | 'validating'
  readonly configuration: string
  readonly webhook: string
  /** Position in its configuration. */
  readonly index: number
  /** 0 for the first call, 1 for a reinvocation. */
  readonly round: number
  /** The kind and resource in the AdmissionReview. An equivalent match may have converted them. */
  readonly kind: GroupVersionKind
  readonly resource: GroupVersionResource
  readonly object: JsonObject | null
  readonly oldObject: JsonObject | null
}

export type WebhookResponse =
  | {
      readonly type: 'responded'
      readonly allowed: boolean
      readonly status?: Partial<Omit<TraceStatus, 'causes'>> & {
        readonly details?: Pick<TraceStatus, 'causes'>
      }
      /** A JSON patch, as its operations or as the text that the webhook sent. */
      readonly patch?: readonly unknown[] | { readonly text: string }
      readonly warnings?: readonly string[]
      readonly auditAnnotations?: Readonly<Record<string, string>>
    }
  /** A connection error, timeout or invalid AdmissionReview. */
  | { readonly type: 'failed'; readonly message: string }

export type Phase =
  | 'authorization'
  | 'mutatingPolicy'
  | 'mutatingWebhook'
  | 'schema'
  | 'validatingPolicy'
  | 'validatingWebhook'
  | 'builtIn'

export type StepOutcome =
  /** The rules or selectors do not match the request. */
  | 'notMatched'
  /** A match condition is false or has an ignored error, or an earlier step denied the request. */
  | 'skipped'
  /** The webhook is called, but its response is unknown. */
  | 'called'
  | 'passed'
  | 'warned'
  | 'audited'
  | 'denied'
  | 'mutated'
  /** A failure ignored by `failurePolicy`. A failure that stops the request is `denied`. */
  | 'error'
  | 'unknown'

export type Certainty = 'predicted' | 'observed' | 'unknown'

export interface TraceStep {
  readonly phase: Phase
  /** API kind behind the step, or the name of the built-in plugin, e.g. `LimitRanger`. */
  readonly kind: string
  /** The name of the policy, configuration, role or quota. Empty if there is none. */
  readonly name: string
  /** Name of the webhook within its configuration. */
  readonly webhook?: string
  readonly binding?: string
  /** `namespace/name` or name of the parameter. */
  readonly param?: string
  /** 0, or 1 when the mutating chain runs again. */
  readonly round: number
  readonly outcome: StepOutcome
  readonly certainty: Certainty
  /** User-facing explanation of the outcome. */
  readonly reason: string
  /** Why the webhook matches the request. Set only if the trace cannot predict the webhook's response. */
  readonly matchReason?: string
  /** For authorization: the user who makes the request. */
  readonly access?: { readonly user: string }
  /** The field that determined the outcome, such as `webhooks[0].namespaceSelector`. */
  readonly field?: string
  /** The response status, if this step denied the request. */
  readonly status?: TraceStatus
  readonly failurePolicy?: string
  /** Webhooks only. */
  readonly timeoutSeconds?: number
  /** For policies: the binding's `validationActions`. */
  readonly actions?: readonly string[]
  /** If the step changed the object: indexes of both versions in `Trace.objects`. */
  readonly change?: {
    readonly before: number
    readonly after: number
    /**
     * The steps that may have made the change, if that is ambiguous. Set only on the last of those steps.
     */
    readonly candidates?: readonly string[]
  }
  readonly expressions?: readonly ExpressionTrace[]
  /** One entry for each validation that is false or has an error. */
  readonly evidence?: readonly Evidence[]
  /** The possible outcomes, if the webhook's response is unknown. */
  readonly branches?: readonly Branch[]
  /** Gatehouse called this webhook itself, through a port forward. */
  readonly isDirectCall?: true
  /** True if an earlier step denied the request. */
  readonly isNotReached?: boolean
  /** On a schema step: the kind's own validation rules are not modeled, so the API server may still reject the object. */
  readonly isUnmodeled?: true
  /** On a passed ResourceQuota step: the quota with this request added to its usage. */
  readonly chargedQuota?: JsonObject
  /** The equivalent resource that matched, such as `autoscaling/v1 horizontalpodautoscalers`. */
  readonly matchedAs?: string
  /** On a Kyverno or Gatekeeper webhook: one step for each rule or constraint that the webhook runs. */
  readonly children?: readonly TraceStep[]
  /**
   * The originating Kyverno or Gatekeeper rule. Set on child steps and on admission policies generated from
   * such a rule.
   */
  readonly origin?: PolicyOrigin
}

/** A rule of a Kyverno or Gatekeeper policy. */
export interface PolicyOrigin {
  readonly engine: 'kyverno' | 'gatekeeper'
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly constraint?: { readonly kind: string; readonly name: string }
  /** The rule's name in a ClusterPolicy or Policy. */
  readonly rule?: string
  /** The rule or expression in the policy. */
  readonly field: string
}

export interface ExpressionTrace {
  /** A path such as `spec.validations[0].expression`. */
  readonly field: string
  readonly source: string
  readonly result:
    | { readonly type: 'value'; readonly text: string }
    | { readonly type: 'error'; readonly message: string }
    | { readonly type: 'unknown'; readonly why: string }
  /** The CEL cost. Absent if the expression was not evaluated. */
  readonly cost?: number
  /** The source annotated with values, such as `object.spec.replicas (7) <= 5`. */
  readonly explanation?: string
  /** Set when the expression is false and only compares a field with a field or literal. Secret values are masked. */
  readonly comparison?: { readonly left: string; readonly operator: string; readonly right: string }
}

/** Field names and list indexes, from the root of an object. */
export type ObjectPath = readonly (string | number)[]

/** Why an expression failed. */
export interface Evidence {
  /** The `field` of its `ExpressionTrace`. */
  readonly field: string
  /** The ranges of the source that determined the result, with their values. Secret values are masked. */
  readonly operands: readonly { readonly start: number; readonly end: number; readonly value: string }[]
  /** The fields of the object that those operands read. */
  readonly paths: readonly ObjectPath[]
}

/** A possible outcome. `when` is a condition such as `the webhook denies the request`. */
export interface Branch {
  readonly when: string
  readonly then: string
}

export interface TraceStatus {
  /** The HTTP status code, or 0 if the API server drops the connection. */
  readonly code: number
  readonly reason: string
  readonly message: string
  /** From `details.causes`. Absent if there are none or they are unknown. */
  readonly causes?: readonly StatusCause[]
}

export interface StatusCause {
  /** For example `FieldValueInvalid`. Policies do not set it. */
  readonly reason?: string
  readonly message: string
  readonly field?: string
}

export type Verdict = 'allowed' | 'denied' | 'unknown' | 'incomplete'

/** A policy or webhook can treat users differently, so this response does not prove the controller's. */
export interface PodDryRun {
  /** The user who sent the dry run. */
  readonly sender: string
  /** The user who creates the real Pods. */
  readonly controller: string
  /** The error response. Null if the Pod was allowed. */
  readonly status: TraceStatus | null
}

export interface Trace {
  readonly verdict: Verdict
  /** The error response. Null if the request is allowed or the response is unknown. */
  readonly status: TraceStatus | null
  readonly steps: readonly TraceStep[]
  /** Values of the `Warning` response headers. */
  readonly warnings: readonly string[]
  readonly auditAnnotations: Readonly<Record<string, string>>
  /** The submitted object, then the result of each change. The last one would be stored. */
  readonly objects: readonly (JsonObject | null)[]
  /** User-facing descriptions of the assumptions behind this trace. */
  readonly assumptions: readonly string[]
  /**
   * Errors from reading cluster data. If there are any, an otherwise certain verdict becomes `incomplete`.
   */
  readonly gaps: readonly AppErrorBody[]
  /** When the input data became stale, in milliseconds since the epoch. Absent if it is current. */
  readonly staleSince?: number
  /** Data that is still loading. The trace is final when this is empty. */
  readonly dependencies: readonly Dependency[]
  /** For a workload that is not denied: the trace of the Pod that its controller would create. */
  readonly pods?: Trace
  /** Set on a Pod's trace if its dry run could not be sent as the controller. */
  readonly podDryRun?: PodDryRun
}

/** The response to assume for webhooks. */
export type AssumeWebhooks = 'allow' | 'deny' | 'unknown'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
