import type { EntryFinding } from '#shared/admission/findings/types.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import type { TypeWarning } from '#shared/admission/model/typeChecking.ts'
import type { Labels, ObjectRef, SourceLoadState } from '#shared/kube/index.ts'

/** `Call` is for webhooks, whose response is not known in advance. */
export type PolicyAction = 'Deny' | 'Warn' | 'Audit' | 'Mutate' | 'Generate' | 'Delete' | 'Call'

/**
 * `failing`: a malfunction blocks requests or bypasses the policy. `exempt`: the namespace is excluded.
 * `inactive`: the namespace is not selected, or the policy has no effect in any namespace.
 * In order of precedence. An unknown binding may deny, so it outranks one that only warns.
 */
export const coverageStates = [
  'failing',
  'enforced',
  'unknown',
  'warned',
  'audited',
  'mutated',
  'called',
  'exempt',
  'inactive',
] as const

export type CoverageState = (typeof coverageStates)[number]

export interface CoverageOutcome {
  readonly state: CoverageState
  /** A full sentence. */
  readonly reason: string
}

export interface CatalogNamespace {
  readonly name: string
  /** Null if the Namespace could not be read. */
  readonly labels: Labels | null
}

export interface CatalogField {
  readonly label: string
  readonly text: string
}

export interface ParameterValues {
  /** The first few values. Each label is the name of the field. */
  readonly fields: readonly CatalogField[]
  readonly omittedCount: number
  /** Equal for equal values, including those that are omitted or shortened. */
  readonly digest: string
}

export interface CatalogParameter {
  readonly kind: string
  /** The name or the selector. */
  readonly name: string
  readonly state: 'found' | 'missing' | 'unknown'
  readonly refs: readonly ObjectRef[]
  /** True if a request uses the parameter objects of its own namespace. */
  readonly isPerNamespace: boolean
}

/** Binds a policy to namespaces and actions. `ref` is null for engines without binding objects. */
export interface CatalogBinding {
  /** The `binding` URL parameter. */
  readonly id: string
  readonly name: string
  /** Shown in the graph, such as `Binding` or `Constraint`. */
  readonly caption: string
  readonly ref: ObjectRef | null
  readonly actions: readonly PolicyAction[]
  /** All conditions must match. Null if the binding matches only cluster-scoped resources. */
  readonly namespaces: readonly NamespaceCondition[] | null
  /** True if the rules can also match cluster-scoped resources. */
  readonly hasClusterKinds?: boolean
  /** True for a rule that never runs during admission, such as a cleanup rule. */
  readonly isBackgroundOnly?: boolean
  /** True for a Kyverno rule that matches or excludes users, groups or roles. */
  readonly selectsUsers?: boolean
  /** Descriptions of further restrictions within a namespace, such as an object selector. */
  readonly restrictions: readonly string[]
  /**
   * The outcome to show instead of the one that `actions` implies, for example if a parameter is missing.
   * Applies to the given namespaces, or to all matching ones by default.
   */
  readonly outcomeOverride?: CoverageOutcome & { readonly namespaces?: readonly string[] }
  readonly parameter: CatalogParameter | null
  /** The parameters in a Gatekeeper constraint. */
  readonly inlineValues?: ParameterValues
  /** Set for native bindings. */
  readonly matchPolicy?: string | undefined
  /** Empty if the binding does not narrow the policy's rules. */
  readonly resourceRules: readonly Rule[]
  readonly excludedRules: readonly Rule[]
  readonly fields: readonly CatalogField[]
  readonly problems: readonly EntryFinding[]
}

export interface CatalogCode {
  readonly language: 'cel' | 'text'
  readonly text: string
  readonly warnings: readonly TypeWarning[]
}

/** A validation, mutation, variable or match condition. */
export interface CatalogRule {
  /** The `rule` URL parameter, such as `validations[1]`. */
  readonly path: string
  readonly title: string
  readonly code: CatalogCode | null
  readonly message: string
  readonly messageCode?: CatalogCode
  readonly note?: string
}

export interface PolicyStatus {
  readonly tone: 'good' | 'warning' | 'bad' | 'unknown'
  readonly label: string
}

export interface CatalogPolicy {
  /** The `policy` URL parameter. Unique across engines. */
  readonly id: string
  /** The display name, such as `Kubernetes` or `Kyverno`. */
  readonly engine: string
  /** With `name`, this identifies the policy in audit results. */
  readonly kind: string
  readonly name: string
  /** The first sentence of the author's description. */
  readonly description?: string
  /** Null for a Pod Security level, and for a missing policy that a binding references. */
  readonly ref: ObjectRef | null
  readonly resourceRules: readonly Rule[]
  readonly excludedRules: readonly Rule[]
  /** Set for native policies. */
  readonly matchPolicy?: string
  readonly paramKind?: { readonly apiVersion: string; readonly kind: string } | null
  readonly rules: readonly CatalogRule[]
  readonly bindings: readonly CatalogBinding[]
  /** Replaces the result for namespaces that no listed binding covers, for example if bindings are unreadable. */
  readonly fallbackOutcome?: CoverageOutcome
  /** The result of checking the rules, such as the API server's type check. */
  readonly check?: Partial<PolicyStatus> & { readonly label: string; readonly detail: string }
  readonly fields: readonly CatalogField[]
  /** The policy's own problems, excluding those of its bindings. */
  readonly problems: readonly EntryFinding[]
  /** When the policy or a binding last changed, in milliseconds since the epoch. Older audit results do not apply. */
  readonly changedAt?: number
  /** Changes whenever a parameter object does. */
  readonly parameterRevision?: string
  /** Related objects: PolicyExceptions, and any admission policy that is generated from this policy. */
  readonly related?: readonly { readonly role: string; readonly ref: ObjectRef; readonly note: string }[]
  /** The IDs of the generated native policy and its bindings. Links to them select this policy. */
  readonly aliases?: readonly string[]
  /** The IDs of the webhooks that run the policy. */
  readonly webhooks?: readonly string[]
  /** The Gatehouse tools that can evaluate this policy. */
  readonly supportedTools: readonly ('audit' | 'playground')[]
  /** True while checks that can add problems are still running. */
  readonly isChecking?: boolean
}

/** The policies of one engine and their load status. Both lists are empty if the engine is not installed. */
export interface CatalogSource {
  readonly sources: readonly SourceLoadState[]
  readonly policies: readonly CatalogPolicy[]
}

export interface PolicyCatalog extends CatalogSource {
  /** Sorted by name. Null if namespaces could not be listed. */
  readonly namespaces: readonly CatalogNamespace[] | null
  /** True for a snapshot. The cluster may then have policy kinds that are missing from `sources`. */
  readonly isPartial?: boolean
}
