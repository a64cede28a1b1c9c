import type { WebhookTest } from '#shared/admission/health/types.ts'
import type { BackendHealth, BackendInventory } from '#shared/admission/inventory/backendHealth.ts'
import type { PolicyInventory } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { KnownFunction } from '#shared/cel/kubernetes/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { PolicyComparison } from '#shared/policy/audit/comparisonVerdict.ts'
import type { AuditGroup, AuditTotals, CheckedScope, EngineAudit } from '#shared/policy/audit/types.ts'
import type { ParameterObject } from '#shared/policy/catalog/parameterValues.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import type { EvaluatedExpression } from '#shared/policy/playground/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, resource, z } from './schemas.ts'

export type {
  AuditGroup,
  AuditTotals,
  EvaluatedExpression,
  KnownFunction,
  PolicyInventory,
  Trace,
  WebhookInventory,
}

/** Maximum manifest length in characters, matching the API server's request size limit. */
const maxManifestLength = 3_145_728

const traceQuery = z.strictObject({
  operation: z.enum(['CREATE', 'UPDATE', 'DELETE', 'CONNECT']),
  /**
   * For UPDATE: `object` is the result of a patch or apply. The request is authorized as `patch`. Like an
   * apply, it creates a missing object, which also requires `create`.
   */
  isPatch: z.literal(true).optional(),
  resource,
  /** Empty for the resource itself. */
  subresource: z.string().max(253),
  /** Empty for cluster-scoped resources. */
  namespace: z.string().max(253),
  /** Empty if the name comes from the manifest or the request has none. */
  name: z.string().max(253),
  object: z.discriminatedUnion('type', [
    /** Only the kind, operation and namespace are specified. */
    z.strictObject({ type: z.literal('unknown') }),
    /** The live object, resubmitted unchanged or deleted. */
    z.strictObject({ type: z.literal('stored') }),
    /** YAML or JSON of one object. */
    z.strictObject({ type: z.literal('text'), text: z.string().max(maxManifestLength) }),
  ]),
  /** Null for the context's own user. */
  user: z
    .strictObject({ username: z.string().min(1).max(1024), groups: z.array(z.string().max(1024)).max(1000) })
    .nullable(),
  assumeWebhooks: z.enum(['allow', 'deny', 'unknown']),
  /** YAML or JSON of the old object. Defaults to the live object. */
  old: z.string().max(maxManifestLength).optional(),
})

/** A user's description of the request to trace. */
export type TraceQuery = z.infer<typeof traceQuery>

export type TraceView =
  /** The cluster data that the trace needs is still loading. */
  | { readonly state: 'loading'; readonly done: number; readonly total: number }
  /**
   * The request cannot be traced, for example because its manifest is invalid. `line` and `column` are
   * 1-based.
   */
  | {
      readonly state: 'invalid'
      readonly error: AppErrorBody
      readonly line?: number
      readonly column?: number
      /** The invalid field, e.g. `kind`. */
      readonly field?: string
    }
  | {
      readonly state: 'traced'
      readonly trace: Trace
      /** Large objects are sent here as JSON, leaving `trace.objects` empty. */
      readonly objectsJson?: string
      readonly durationMs: number
      /** The number of webhooks and policies that were matched. */
      readonly matched: { readonly webhooks: number; readonly policies: number }
    }

/** The result of a server-side dry run. */
export interface DryRunCheckResult {
  readonly allowed: boolean
  readonly code: number
  readonly reason: string
  readonly message: string
  readonly warnings: readonly string[]
  /** The trace, updated with the observed outcome. */
  readonly trace: Trace
  /** Differences between the predicted and observed outcome. */
  readonly differences: readonly string[]
  readonly durationMs: number
  /** Set if Gatehouse called mutating webhooks itself. */
  readonly webhookCalls?: WebhookCallReport
}

/** A webhook that the user agreed to call, at the address that the user saw. */
const webhookConsent = z.strictObject({
  configuration: z.string().max(253),
  name: z.string().max(253),
  address: z.string().max(4096),
})

export type WebhookConsent = z.infer<typeof webhookConsent>

export interface WebhookCallReport {
  readonly calledCount: number
  /** Matching webhooks that were not called, or that gave no usable response. */
  readonly skipped: readonly { readonly name: string; readonly reason: string }[]
  /** How the object after all patches compares with the object that the dry run returned. */
  readonly check: 'same' | 'different' | 'unchecked'
}

export type { FindingsView }

export type PolicyParameters = readonly ParameterObject[]

/** Options for auditing a cluster's existing objects. */
const auditRequest = z.strictObject({
  context: contextId,
  /** Policy names. Defaults to all bound policies. */
  policies: z.array(z.string().max(400)).max(2000).optional(),
  /** Compares two `policies`, or one with the draft. A policy can be named as `KIND/NAME`. */
  compare: z.literal(true).optional(),
  /**
   * YAML of draft policies, bindings and webhook configurations. Each is added, or replaces the live object
   * of the same name. Findings then show what the draft introduces or resolves.
   */
  draft: z.string().max(maxManifestLength).optional(),
  /** If absent or empty, audits all namespaces and cluster-scoped objects. */
  namespaces: z.array(z.string().max(253)).max(2000).optional(),
  /** Keeps the results out of the views that show the context's latest audit. */
  isPrivate: z.literal(true).optional(),
  /** The user did not start the audit. It is private, reads no Secrets, stops if the cluster is large,
   * and cannot be exported. */
  isBackground: z.literal(true).optional(),
  /** Also checks Pods and workloads against the Pod Security labels of their namespaces. */
  includesPodSecurity: z.literal(true).optional(),
})

export type AuditRequest = z.infer<typeof auditRequest>

export interface AuditView {
  /** The run ID for `admission.exportAudit`. Valid while the stream is open. */
  readonly runId: string
  readonly state: 'loading' | 'running' | 'done' | 'cancelled' | 'invalid' | 'failed'
  /** Why the audit failed to start or finish. */
  readonly error?: AppErrorBody
  /** The 1-based position of a parse error in the draft. */
  readonly line?: number
  readonly column?: number
  /** The number of objects audited, out of the total known so far. */
  readonly done: number
  readonly total: number
  readonly durationMs: number
  /**
   * The number of policies. This count, `totals`, `groups` and `gaps` cover only Kubernetes admission
   * policies, not Kyverno or Gatekeeper.
   */
  readonly policies: number
  readonly totals: AuditTotals
  /** Kyverno and Gatekeeper results. Absent if neither is installed. */
  readonly engines?: EngineAudit
  /** Set when an audit with `compare` is done or canceled. */
  readonly comparison?: PolicyComparison
  /** Sorted by finding count, descending, and truncated for display. */
  readonly groups: readonly AuditGroup[]
  readonly omittedGroupCount: number
  /** Errors that make the result incomplete, such as unreadable kinds. */
  readonly gaps: readonly AppErrorBody[]
  readonly assumptions: readonly string[]
  /** True if a policy matches Secrets, which a background audit does not list. */
  readonly skipsSecrets?: true
  /** Set when the audit is done. */
  readonly checked?: readonly CheckedScope[]
}

export interface AuditFile {
  readonly name: string
  readonly text: string
}

const playgroundInput = z.discriminatedUnion('type', [
  /** A single expression of any result type. */
  z.strictObject({ type: z.literal('expression'), text: z.string().max(maxManifestLength) }),
  /** YAML of a validating or mutating policy. All of its expressions are evaluated. */
  z.strictObject({ type: z.literal('policy'), text: z.string().max(maxManifestLength) }),
])

export type PlaygroundInput = z.infer<typeof playgroundInput>

export type PlaygroundResult =
  | {
      readonly state: 'evaluated'
      readonly expressions: readonly EvaluatedExpression[]
      readonly durationMs: number
      readonly assumptions: readonly string[]
    }
  | {
      readonly state: 'invalid'
      /** The input that failed to parse. */
      readonly part: 'input' | 'request'
      readonly error: AppErrorBody
      readonly line?: number
      readonly column?: number
    }

const consentFields = { readSecrets: z.literal(true).optional(), probeServers: z.literal(true).optional() }

export const admission = {
  /** Streams a context's policies with their bindings, parameters and scope. */
  'admission.policies': stateStream<PolicyInventory>()(z.strictObject({ context: contextId }), noParams),
  /** Streams the values of one Kubernetes policy's parameter objects. `admission.catalog` says which are missing. */
  'admission.parameters': stateStream<PolicyParameters>()(
    z.strictObject({ context: contextId, policy: z.string().max(400) }),
    noParams,
  ),
  /** Streams Kubernetes, Kyverno and Gatekeeper policies in a common format. */
  'admission.catalog': stateStream<PolicyCatalog>()(z.strictObject({ context: contextId }), noParams),
  /** Streams webhooks and their backends, in call order. */
  'admission.webhooks': stateStream<WebhookInventory>()(z.strictObject({ context: contextId }), noParams),
  /** Streams the health of conversion webhooks and aggregated APIs. */
  'admission.backends': stateStream<BackendInventory>()(z.strictObject({ context: contextId }), noParams),
  /** The certificate and endpoints of a conversion webhook or an aggregated API. */
  'admission.backend': stateStream<BackendHealth>()(
    z.strictObject({
      context: contextId,
      backend: z.strictObject({
        clientConfig: z.record(z.string(), z.unknown()),
        skipTlsVerify: z.boolean(),
        hasCaInjection: z.boolean(),
        isFromManifest: z.boolean(),
      }),
    }),
    noParams,
  ),
  /**
   * Streams configuration findings and policy engine health. Reading Secrets and connecting to Pods each
   * require a consent flag, which lasts until the context closes.
   */
  'admission.findings': stateStream<FindingsView>()(
    z.strictObject({ context: contextId, ...consentFields }),
    z.strictObject(consentFields),
  ),
  /** Streams the admission trace of a request, recomputed as the cluster changes. */
  'admission.trace': stateStream<TraceView>()(
    z.strictObject({ context: contextId, query: traceQuery, isPodOnly: z.boolean().optional() }),
    z.strictObject({ query: traceQuery }),
  ),
  /** Sends the request as a server-side dry run. */
  'admission.dryRun': method<DryRunCheckResult>()(
    z.strictObject({
      context: contextId,
      query: traceQuery,
      /** Whether the user agreed to call webhooks. Required in a read-only context. */
      consented: z.boolean().optional(),
    }),
  ),
  /** Like `admission.dryRun`, but also calls the given mutating webhooks. Never in a read-only context. */
  'admission.callWebhooks': method<DryRunCheckResult>()(
    z.strictObject({ context: contextId, query: traceQuery, webhooks: z.array(webhookConsent).max(1000) }),
  ),
  /** Tests a webhook with matching dry-run requests. A read-only context requires `consented`. */
  'admission.testWebhook': method<WebhookTest>()(
    z.strictObject({ context: contextId, ref: objectRef, name: z.string().max(253), consented: z.boolean() }),
  ),
  /** Writes a request, its policies and its predicted verdict to a new PolicyTest file. */
  'admission.saveTest': method<{ readonly path: string }>()(
    z.strictObject({ context: contextId, query: traceQuery, folder: z.string().min(1).max(4096) }),
  ),
  /** Audits existing objects against policies. Canceling keeps the findings so far. */
  'admission.audit': stateStream<AuditView>()(auditRequest, z.strictObject({ cancelled: z.literal(true) })),
  /** Returns all findings of an audit as file contents. */
  'admission.exportAudit': method<AuditFile>()(
    z.strictObject({ run: z.string().max(100), format: z.enum(['csv', 'json', 'sarif']) }),
  ),
  /** Writes the export to a local folder and returns the file's path. */
  'admission.saveAudit': method<{ readonly path: string }>()(
    z.strictObject({
      run: z.string().max(100),
      format: z.enum(['csv', 'json', 'sarif']),
      folder: z.string().min(1).max(4096),
    }),
  ),
  /** Lists the CEL functions and macros in a Kubernetes minor version, for autocompletion. */
  'admission.functions': method<readonly KnownFunction[]>()(
    z.strictObject({ minor: z.number().int().min(0).max(1000) }),
  ),
  /** Evaluates playground input against a request. */
  'admission.evaluate': method<PlaygroundResult>()(
    z.strictObject({ context: contextId, input: playgroundInput, query: traceQuery }),
  ),
}
