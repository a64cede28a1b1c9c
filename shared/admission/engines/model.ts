/** The engine-neutral model of Kyverno's and Gatekeeper's policies. docs/reference/engines.md describes the behavior. */

import type { Rule } from '#shared/admission/model/rules.ts'
import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { Webhook, WebhookPhase } from '#shared/admission/model/webhooks.ts'
import type {
  ClusterState,
  Evidence,
  ExpressionTrace,
  TraceRequest,
  TraceStatus,
} from '#shared/apiserver/request/types.ts'
import type { Fields, JsonObject, KubeObject, ResourceInfo, Target } from '#shared/kube/index.ts'
import type { Matcher, MatchInput, UserRoles } from './matcher.ts'

export type EngineId = 'kyverno' | 'gatekeeper'

export type EngineAction = 'Deny' | 'Warn' | 'Audit' | 'Mutate' | 'Generate' | 'Delete'

/** The subset of `ClusterState` needed to read policies. */
export type EngineObjects = Pick<ClusterState, 'objects' | 'servedApis'>

/** A Kubernetes object that belongs to an engine. */
export type EngineResource = Target

export interface Readiness {
  /** `unknown` if the engine has not written a status, as in a manifest. */
  readonly state: 'ready' | 'notReady' | 'unknown'
  /** The engine's own error messages. */
  readonly errors: readonly string[]
}

/** A Kyverno policy, a Gatekeeper ConstraintTemplate or a Gatekeeper mutator. */
export interface EnginePolicy extends EngineResource {
  readonly engine: EngineId
  readonly isDeprecated: boolean
  readonly readiness: Readiness
  /** Null for Gatekeeper, which sets `failurePolicy` only on its webhook. */
  readonly failurePolicy: string | null
  readonly rules: readonly EngineRule[]
  /** A template's constraints. Null for kinds that need no binding. */
  readonly bindings: readonly EngineBinding[] | null
  /** One check per Kyverno rule, Gatekeeper constraint or mutator. Not serializable. */
  readonly checks: readonly EngineCheck[]
  readonly exceptions: readonly EngineException[]
  /** The native admission policy that the engine generates from this one, or null if there is none. */
  readonly generated: {
    readonly kind: 'ValidatingAdmissionPolicy' | 'MutatingAdmissionPolicy'
    readonly name: string
    /** True if the native policy has replaced the engine's own evaluation. */
    readonly replacesWebhook: boolean
  } | null
}

export interface EngineRule {
  /** Empty for kinds without named rules. */
  readonly name: string
  /** The path in the policy, such as `spec.rules[0]`. */
  readonly field: string
  readonly type: 'validate' | 'mutate' | 'generate' | 'verifyImages' | 'delete'
  /** `other` covers Kyverno's patterns and JMESPath, and Gatekeeper's mutators. */
  readonly language: 'cel' | 'rego' | 'other'
  readonly expressions: readonly EngineExpression[]
  /** The Pod controller kinds that Kyverno extends the rule to. */
  readonly autogen: readonly string[]
}

export interface EngineExpression {
  readonly role: 'condition' | 'variable' | 'validation' | 'mutation' | 'rego'
  /** The path in the policy. Equal to the `field` of the corresponding `ExpressionTrace`. */
  readonly field: string
  readonly source: string
  /** The name of a condition or variable, or the message of a validation. */
  readonly label: string
}

/** A Gatekeeper constraint. */
export interface EngineBinding extends EngineResource {
  readonly readiness: Readiness
  /** Current and former names of the generated ValidatingAdmissionPolicyBinding. */
  readonly generatedNames: readonly string[]
}

export interface EngineException extends EngineResource {
  /** The exempted policies. Legacy exceptions leave `kind` empty; CEL exceptions leave `rules` empty. */
  readonly targets: readonly {
    readonly kind: string
    readonly name: string
    readonly rules: readonly string[]
  }[]
  /** Milliseconds since the epoch. */
  readonly expiresAt: number | null
  /** Whether Kyverno's flags enable it. Null if Kyverno's Deployment could not be read. */
  readonly isEnabled: boolean | null
}

/** The unit of matching and evaluation: one rule, with its constraint if it has one. */
export interface EngineCheck {
  readonly rule: EngineRule
  readonly binding: EngineBinding | null
  /** The default actions, before per-namespace overrides are applied. */
  readonly actions: readonly EngineAction[]
  /**
   * The resources that the rule applies to, in webhook rule format, including Kyverno's autogen Pod
   * controllers. Name, label and user criteria may narrow the match further.
   */
  readonly resources: readonly Rule[]
  /** The policy's own namespace scope. `getNamespaceConditions` adds the engine-wide exclusions. */
  readonly namespaces: readonly NamespaceCondition[]
  /** Null if the rule does not run during admission. */
  readonly webhook: { readonly phase: WebhookPhase; readonly path: string } | null
  /** One outcome, or several if generated rules also match. */
  evaluate(context: EngineContext): readonly CheckOutcome[]
}

/** The Kyverno and Gatekeeper resources of one cluster. */
export interface EngineState {
  readonly policies: readonly EnginePolicy[]
  /** Includes exceptions that name no existing policy. */
  readonly exceptions: readonly EngineException[]
  /** The engines that have resources in the cluster. */
  readonly installations: readonly Installation[]
  /**
   * The kinds that could not be listed (still loading or forbidden), so policies or exceptions may be
   * missing.
   */
  readonly gaps: readonly { readonly engine: EngineId; readonly kind: string; readonly reason: string }[]
}

export interface Installation {
  readonly engine: EngineId
  readonly policies: readonly EnginePolicy[]
  readonly exceptions: readonly EngineException[]
  /** Placeholder policies for constraints whose template is missing. Matched but never evaluated. */
  readonly placeholderPolicies?: readonly EnginePolicy[]
  /** The engine-wide exclusions: Kyverno's ConfigMap or Gatekeeper's Config. */
  filter(check: EngineCheck, point: EnforcementPoint): Matcher
  /** The namespaces that `filter` excludes entirely from admission. Null if the configuration is unknown. */
  getExemptions(check: EngineCheck): readonly NamespaceCondition[] | null
  /** Kyverno's minor version, such as 19 for 1.19. Null if unknown. */
  version(): number | null
  /**
   * Where Kyverno accepts PolicyExceptions: in one namespace, `*` for all, or an empty string for none. Null if
   * unknown.
   */
  exceptionNamespace(isLegacy: boolean): string | null
  /** The data of Kyverno's ConfigMap. Null if it could not be read. */
  settings?(): Fields | null
  /** Gatekeeper's ExpansionTemplates. */
  readonly expansions: readonly KubeObject[]
  /** Gatekeeper's `data.inventory` as JSON, or why it is unknown. */
  inventory(): { readonly json: string; readonly hasSecrets: boolean } | { readonly reason: string }
}

export interface PolicyEngine {
  readonly id: EngineId
  readonly name: string
  /** Whether the resource is one of the engine's policy, constraint or exception kinds. */
  ownsResource(resource: ResourceInfo): boolean
  read(objects: readonly EngineResource[], source: EngineObjects, isOffline: boolean): Installation
  /** Whether the webhook is one of the engine's policy webhooks. */
  ownsWebhook(webhook: Webhook): boolean
  /** The denial and warnings that the engine's webhook returns for these results. */
  buildResponse(
    results: readonly EngineResult[],
    request: TraceRequest,
  ): Pick<EngineResponse, 'denial' | 'warnings'>
}

/** `audit` is a background scan of an existing object. `test` is `kyverno test` or `gator verify`. */
export type EnforcementPoint = 'admission' | 'audit' | 'test'

export interface EngineOptions {
  /** The default is `admission`. */
  readonly enforcementPoint?: EnforcementPoint
  /** Looks up a Rego result. If the query has not run yet, returns undefined and `CheckOutcome.query` is set. */
  readonly rego?: (query: RegoQuery) => RegoResult | undefined
  /** Omits sub-expression values from traces, which speeds up evaluating many objects. */
  readonly omitValues?: boolean
  readonly isCanceled?: () => boolean
  /** Passes only the object to Gatekeeper, without an admission operation. Always true in an audit. */
  readonly isBareObject?: boolean
  /** Test data: registry metadata by image. */
  readonly images?: ReadonlyMap<string, unknown>
  /** Test data: the variables of a Kyverno rule, by names such as `request.operation`. */
  readonly values?: (policy: string, rule: string) => Fields
  /** Test data: the user's roles, instead of those from RoleBindings. */
  readonly roles?: UserRoles
}

export interface EngineContext extends EngineOptions {
  readonly enforcementPoint: EnforcementPoint
  readonly request: TraceRequest
  readonly cluster: ClusterState
  readonly policy: EnginePolicy
  readonly installation: Installation
  readonly matchInput: MatchInput
}

export interface CheckOutcome {
  /** `skip` means that the rule matched, but a condition or an exception applies. */
  readonly outcome: 'notMatched' | 'skip' | 'pass' | 'fail' | 'error' | 'notEvaluated'
  /** One or two sentences. For `notEvaluated`, they include how to get a result. */
  readonly reason: string
  /** The path of the field that determined the outcome, in the policy or in `source` if that is set. */
  readonly field: string
  /** The constraint, exception or engine configuration that `field` belongs to. */
  readonly source?: Pick<EngineResource, 'kind' | 'ref'>
  /** The rule's name in denials and reports, such as `autogen-require-labels`. */
  readonly ruleName?: string
  /** The engine's messages for `fail` and `error`. */
  readonly messages?: readonly string[]
  readonly expressions?: readonly ExpressionTrace[]
  readonly evidence?: readonly Evidence[]
  /** Set if a namespace override changes the check's actions. */
  readonly actions?: readonly EngineAction[]
  /** The mutated object, if a mutation succeeded. */
  readonly object?: JsonObject
  /** For `notEvaluated`: how to get a result. `runQuery` requires `query`. */
  readonly remedy?: 'dryRun' | 'installOpa' | 'runQuery' | 'provideObject'
  readonly query?: RegoQuery
  /** For `notEvaluated`: it is also unknown whether the rule matches. */
  readonly isMatchUnknown?: boolean
  /** For `notEvaluated`: the rule may deny the request, whatever its actions say. */
  readonly isActionUnknown?: boolean
  /** Why the engine may skip the request despite this outcome, such as an unreadable configuration. */
  readonly uncertainty?: string
}

export interface EngineResult extends CheckOutcome {
  readonly policy: EnginePolicy
  readonly check: EngineCheck
  readonly actions: readonly EngineAction[]
}

export interface EngineResponse {
  /** `allowed` only if every rule that could deny or mutate the request was evaluated. */
  readonly verdict: 'allowed' | 'denied' | 'unknown'
  /**
   * The webhook's status, without the API server's prefix. Can be set for `unknown` if a result has an
   * `uncertainty`.
   */
  readonly denial: Pick<TraceStatus, 'code' | 'message'> | null
  readonly warnings: readonly string[]
}

export interface RegoProgram {
  readonly rego: string
  readonly libs: readonly string[]
  readonly version: 'v0' | 'v1'
}

/** One evaluation of a template's `violation` rule. Serializable, so a worker thread can post it. */
export interface RegoQuery {
  /** Identifies the query for caching. */
  readonly key: string
  /** Equal for queries with the same program and inventory. */
  readonly batchKey: string
  readonly program: RegoProgram
  /** JSON of `input`. */
  readonly input: string
  /** JSON of `data.inventory`. */
  readonly inventory: string
}

export type RegoResult =
  | { readonly type: 'violations'; readonly messages: readonly string[] }
  /** The Rego does not compile, or fails at run time. */
  | { readonly type: 'error'; readonly message: string }
  /** The `opa` binary is missing or exceeded a limit, or the template needs a disabled built-in. */
  | { readonly type: 'unavailable'; readonly reason: string; readonly isOpaMissing?: boolean }
