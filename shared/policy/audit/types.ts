import type { ManifestRef } from '#shared/kube/index.ts'

/** The `kind` of a Pod Security level, in audit results and in the policy catalog. */
export const podSecurityKind = 'Pod Security level'

/** What a policy would do if an existing object were resubmitted, from most to least severe. */
export const auditEffects = [
  'denied',
  /** A PolicyReport lists a failure. Reports do not state the policy's action. */
  'reported',
  /** Evaluation failed, but the failure does not block the request. */
  'error',
  'warned',
  'audited',
  'mutated',
  /** A webhook would be called. Its response is unknown. */
  'called',
  /** The result could not be determined. The message gives the reason. */
  'unknown',
] as const

export type AuditEffect = (typeof auditEffects)[number]

export type AuditedObject = ManifestRef

/** A rule of a policy engine. For Gatekeeper, `policy` is the template and `binding` is the constraint. */
export interface EngineRuleId {
  /** The display name, such as `Kyverno`. */
  readonly engine: string
  readonly kind: string
  readonly policy: string
  readonly binding?: string
  readonly rule?: string
}

/** An engine rule that matches objects but could not be evaluated for them. */
export interface UnevaluatedRule extends EngineRuleId {
  /** Why the rule was not evaluated, and what the user can do about it. */
  readonly reason: string
  readonly objects: number
}

/** A summary of the audit's Kyverno and Gatekeeper results. */
export interface EngineAudit {
  readonly policies: number
  readonly totals: AuditTotals
  readonly notEvaluated: readonly UnevaluatedRule[]
  readonly gaps: readonly string[]
}

export interface EngineReport extends EngineAudit {
  readonly findings: readonly AuditFinding[]
}

export interface AuditFinding extends Partial<Pick<EngineRuleId, 'engine' | 'rule'>> {
  /** API kind of the policy or webhook configuration. */
  readonly kind: string
  readonly policy: string
  readonly binding?: string
  readonly param?: string
  readonly webhook?: string
  readonly effect: AuditEffect
  readonly message: string
  /** The policy field that produced the result. */
  readonly field?: string
  readonly object: AuditedObject
  /** Whether the draft policy introduces (`new`) or resolves (`gone`) the finding. Absent without a draft. */
  readonly change?: AuditChange
  /** The engine rule that this native policy was generated from. */
  readonly generatedFrom?: EngineRuleId
  /** Where an externally reported finding came from. Absent for the audit's own findings. */
  readonly source?: 'report' | 'constraint'
  /** When the finding was reported or evaluated, in milliseconds since the epoch. */
  readonly time?: number
}

/** A policy or webhook that applies to an object, whatever its result. */
export interface Coverage extends Partial<Pick<EngineRuleId, 'engine' | 'binding' | 'rule'>> {
  readonly kind: string
  readonly policy: string
  readonly webhook?: string
  readonly operation: string
  /** False if the binding only warns or audits. */
  readonly isEnforced: boolean
}

/** Where a policy matched at least one audited object. */
export interface CheckedScope extends Pick<Coverage, 'kind' | 'policy'> {
  /** The name of a Gatekeeper constraint or a Kyverno rule. */
  readonly binding: string | undefined
  /** An empty name stands for cluster-scoped objects. */
  readonly namespaces: readonly string[]
}

export type AuditChange = 'new' | 'gone' | 'same'

/** Findings with the same policy, binding, effect and message. */
export interface AuditGroup
  extends Omit<AuditFinding, 'engine' | 'param' | 'field' | 'object' | 'generatedFrom' | 'time'> {
  readonly count: number
  /** Sorted by descending count. `otherNamespaces` counts those not listed. */
  readonly namespaces: readonly { readonly namespace: string; readonly count: number }[]
  readonly otherNamespaces: number
  /** The first few objects in the group. */
  readonly examples: readonly AuditedObject[]
}

/** User-facing messages about what an audit could not check (`gaps`) and what it assumed. */
export interface AuditCaveats {
  readonly gaps: readonly string[]
  readonly assumptions: readonly string[]
  /** Absent if the cluster has no policy engine and no reports. */
  readonly engines?: EngineReport
  /** Whether Kyverno and Gatekeeper results keep their severity in SARIF, instead of becoming notes. */
  readonly countEngines?: boolean
}

export interface AuditTotals {
  readonly objects: number
  /** The number of object-policy pairs that were evaluated. */
  readonly evaluations: number
  readonly findings: number
  /** The number of findings that were counted but are missing from exports. */
  readonly omitted: number
  /** The number of findings left ungrouped because the group limit was reached. */
  readonly ungrouped: number
  readonly byEffect: Readonly<Partial<Record<AuditEffect, number>>>
  /** Empty without a draft. */
  readonly byChange: Readonly<Partial<Record<AuditChange, number>>>
  /** Counts the findings that the draft introduces. */
  readonly newByEffect: Readonly<Partial<Record<AuditEffect, number>>>
}
