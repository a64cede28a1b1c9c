import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { GroupVersionKind, JsonObject, Known, WantedObjects } from '#shared/kube/index.ts'
import type { AuthorizationLookup, AuthorizationQuestion, Subject } from '#shared/rbac/request.ts'
import type { Served } from './served.ts'

/** A request to the API server whose way through admission is asked for. */
export interface TraceRequest {
  readonly operation: Operation
  /** Verb of the request, for authorization: `create`, `update`, `patch`, `delete`, `get`, … */
  readonly verb: string
  readonly resource: GroupVersionResource
  readonly kind: GroupVersionKind
  /** Empty for the resource itself. */
  readonly subresource: string
  /** Empty for what is in no namespace. A request on a Namespace carries its own name. */
  readonly namespace: string
  /** Name in the URL, or of the object; empty under `generateName` and for a collection. */
  readonly name: string
  /** As sent; null for a delete. */
  readonly object: JsonObject | null
  /** As stored; null for a create. */
  readonly oldObject: JsonObject | null
  /** CreateOptions and their like; null where none are known. */
  readonly options: JsonObject | null
  readonly user: Subject
  readonly dryRun: boolean
  /**
   * False where only kind, operation and namespace are chosen: `object` is a bare frame then, and what
   * depends on its content is unknown.
   */
  readonly isObjectKnown: boolean
}

/** What is known of a schema. `none`: the server publishes none for the kind. */
export type SchemaKnown =
  | { readonly state: 'known'; readonly root: string; readonly schemas: Readonly<Record<string, unknown>> }
  | { readonly state: 'loading' }
  | { readonly state: 'unreadable'; readonly error: AppErrorBody }
  | { readonly state: 'none' }

/**
 * What a trace may ask for. Everything answers at once: what is not there yet answers `loading` or
 * `undefined`, is fetched by whoever holds the world, and the trace is computed again.
 */
export interface World {
  /** Minor of the server's release, e.g. 36. */
  readonly minor: number
  readonly served: Served
  /** Milliseconds since the epoch. */
  readonly now: number
  objects(wanted: WantedObjects): Known
  /** OpenAPI v3 of a kind, `root` naming its entry in `schemas`. */
  schema(kind: GroupVersionKind): SchemaKnown
  /** Answers of an authorizer, with where they come from in their reason. */
  readonly authorize: AuthorizationLookup
  /** What a webhook answers; `null` where it cannot be known from here. */
  readonly webhookAnswer: (call: WebhookCall) => WebhookAnswer | null
}

/** Data that must be loaded to complete a trace. */
export type Dependency =
  | { readonly type: 'objects'; readonly wanted: WantedObjects }
  | { readonly type: 'schema'; readonly kind: GroupVersionKind }
  | { readonly type: 'authorization'; readonly question: AuthorizationQuestion }

/** One call of a webhook. */
export interface WebhookCall {
  readonly phase: 'mutating' | 'validating'
  readonly configuration: string
  readonly webhook: string
  /** Position in its configuration. */
  readonly index: number
  /** 0, or 1 when it is called again. */
  readonly round: number
  /** Kind and resource of the review, which an equivalent match may have converted. */
  readonly kind: GroupVersionKind
  readonly resource: GroupVersionResource
  readonly object: JsonObject | null
  readonly oldObject: JsonObject | null
}

/** What came of a call. */
export type WebhookAnswer =
  | {
      readonly type: 'answered'
      readonly allowed: boolean
      readonly status?: Partial<Omit<TraceStatus, 'causes'>> & {
        readonly details?: Pick<TraceStatus, 'causes'>
      }
      /** A JSON patch, as its operations or as the text that the webhook sent. */
      readonly patch?: readonly unknown[] | { readonly text: string }
      readonly warnings?: readonly string[]
      readonly auditAnnotations?: Readonly<Record<string, string>>
    }
  /** The call failed: no connection, a timeout, an answer that is no review. */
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
  /** Its rules or selectors do not take the request. */
  | 'notMatched'
  /** A match condition is false, an error is ignored, or something before it ended the request. */
  | 'skipped'
  /** A webhook that is called and whose answer is not known. */
  | 'called'
  | 'passed'
  | 'warned'
  | 'audited'
  | 'denied'
  | 'mutated'
  /** It failed and the failure ends nothing, by its failure policy. A failure that ends the request is `denied`. */
  | 'error'
  | 'unknown'

export type Certainty = 'predicted' | 'observed' | 'unknown'

/** One step of a request's way. */
export interface TraceStep {
  readonly phase: Phase
  /** API kind behind the step, or the name of the built-in plugin, e.g. `LimitRanger`. */
  readonly kind: string
  /** Policy, configuration, or what decided (a role, a quota); empty where nothing has a name. */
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
  /** A sentence: what decided and why. */
  readonly reason: string
  /** For a webhook with an unknown response: why it is called. Stays true after a dry run. */
  readonly matchReason?: string
  /** For authorization: the user who makes the request. */
  readonly access?: { readonly user: string }
  /** Field that decided, of the configuration or policy, e.g. `webhooks[0].namespaceSelector`. */
  readonly field?: string
  /** The status with which it ended the request. */
  readonly status?: TraceStatus
  readonly failurePolicy?: string
  /** Seconds; of webhooks. */
  readonly timeoutSeconds?: number
  /** Of policies: what the binding does with a failed validation. */
  readonly actions?: readonly string[]
  /** Indexes into `Trace.objects` of the object before and after, where the step changed it. */
  readonly change?: {
    readonly before: number
    readonly after: number
    /** Names of the steps of which one or several made it, where it is not known which; the last of them carries it. */
    readonly among?: readonly string[]
  }
  readonly expressions?: readonly ExpressionTrace[]
  /** One entry for each validation that is false or has an error. */
  readonly evidence?: readonly Evidence[]
  /** What follows from each answer that it may give, where it is not known. */
  readonly branches?: readonly Branch[]
  /** True where something before it ended the request: it would not be reached. */
  readonly isNotReached?: boolean
  /** On a schema step: the kind's own validation rules are not modeled, so the API server may still reject the object. */
  readonly isUnmodeled?: true
  /** On a passed ResourceQuota step: the quota with this request added to its usage. */
  readonly chargedQuota?: JsonObject
  /** Resource of the match where an equivalent version was matched, e.g. `autoscaling/v1 horizontalpodautoscalers`. */
  readonly matchedAs?: string
  /** On a Kyverno or Gatekeeper webhook: one step for each rule or constraint that the webhook runs. */
  readonly children?: readonly TraceStep[]
  /** On a child step, and on a native policy that an engine generated. */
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

/** One expression that was evaluated. */
export interface ExpressionTrace {
  /** Where it stands, e.g. `spec.validations[0].expression`. */
  readonly field: string
  readonly source: string
  /** The value as text, the error, or why it is not known. */
  readonly result:
    | { readonly type: 'value'; readonly text: string }
    | { readonly type: 'error'; readonly message: string }
    | { readonly type: 'unknown'; readonly why: string }
  /** Units of cost; absent where nothing ran. */
  readonly cost?: number
  /** Sub-expressions that decided, with their values, e.g. `object.spec.replicas (7) <= 5`. */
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

export interface Branch {
  /** e.g. `it allows`, `it denies`, `it cannot be reached`. */
  readonly when: string
  readonly then: string
}

export interface TraceStatus {
  /** Of HTTP; 0 where the server drops the connection without an answer. */
  readonly code: number
  readonly reason: string
  readonly message: string
  /** `details.causes`; absent where the server gives none, or they are not known. */
  readonly causes?: readonly StatusCause[]
}

/** One of several reasons for a status. */
export interface StatusCause {
  /** e.g. `FieldValueInvalid`; policies give none. */
  readonly reason?: string
  readonly message: string
  readonly field?: string
}

export type Verdict = 'allowed' | 'denied' | 'unknown' | 'incomplete'

/** The whole way of one request. */
export interface Trace {
  readonly verdict: Verdict
  /** The answer of the server; null where it is not known, or allowed. */
  readonly status: TraceStatus | null
  readonly steps: readonly TraceStep[]
  /** As in `Warning` headers. */
  readonly warnings: readonly string[]
  readonly auditAnnotations: Readonly<Record<string, string>>
  /** The object as sent, and as each change left it; the last is what would be stored, as far as it is known. */
  readonly objects: readonly (JsonObject | null)[]
  /** What is taken for granted, in sentences: built-in plugins, defaults that are not static, … */
  readonly assumptions: readonly string[]
  /** What could not be read: verb, resource and scope. Not empty makes an otherwise certain verdict `incomplete`. */
  readonly gaps: readonly AppErrorBody[]
  /**
   * Since when something that it was computed from is not current: the connection is lost. Milliseconds
   * since the epoch; absent where all is current.
   */
  readonly staleSince?: number
  /** What is still being fetched; the trace is whole when there is none. */
  readonly wishes: readonly Dependency[]
  /** For a workload that is not denied: the trace of the Pod that its controller would create. */
  readonly pods?: Trace
}

/** How webhooks are taken whose answer cannot be known. */
export type AssumeWebhooks = 'allow' | 'deny' | 'unknown'

export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
