import type { ContextId, KubeObject } from '#shared/kube/index.ts'

/** What a policy does with an object that exists, were it sent again. */
export type AuditEffect =
  /** The request would be refused. */
  | 'denied'
  | 'warned'
  | 'audited'
  /** It failed, and its failure ends nothing. */
  | 'error'
  /** It would change the object. */
  | 'mutated'
  /** A webhook would be called, and its answer is not known. */
  | 'called'
  /** It cannot be told; the message says why. */
  | 'unknown'
  /** A PolicyReport lists a failure. Reports do not state the policy's action. */
  | 'reported'

/** The object that a finding is about. */
export interface AuditedObject {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** A rule of a policy engine. For Gatekeeper, `policy` is the template and `binding` is the constraint. */
export interface EngineRuleId {
  /** The display name, such as `Kyverno`. */
  readonly engine: string
  readonly kind: string
  readonly policy: string
  readonly binding?: string
  readonly rule?: string
}

/** An engine rule that matches objects but has no result for them. */
export interface NotEvaluated extends EngineRuleId {
  /** Includes how to get a result. */
  readonly reason: string
  readonly objects: number
}

/** The part of an audit that is about Kyverno and Gatekeeper. */
export interface EngineAudit {
  readonly policies: number
  readonly totals: AuditTotals
  readonly notEvaluated: readonly NotEvaluated[]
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
  /** Field of the policy that decided. */
  readonly field?: string
  readonly object: AuditedObject
  /** In a trial: `new` comes by the draft, `gone` ends by it. Absent where there is no draft. */
  readonly change?: AuditChange
  /** The engine rule that this native policy was generated from. */
  readonly generatedFrom?: EngineRuleId
  /** Absent if the audit evaluated the object. */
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

/** A planned write. `before` is null for a new object, and `after` for a deleted one. */
export interface ObjectChange {
  readonly before: KubeObject | null
  readonly after: KubeObject | null
}

/** The writes of a plan. */
export interface PlannedChanges {
  readonly context: ContextId
  readonly changes: readonly ObjectChange[]
  /** Steps whose result is not known, such as a deletion by selector. */
  readonly unknown: readonly { readonly kind: string; readonly title: string }[]
}

export type AuditChange = 'new' | 'gone' | 'same'

/** Findings that are alike: one policy, binding, effect and message. */
export interface AuditGroup extends Pick<AuditFinding, 'rule' | 'source'> {
  readonly kind: string
  readonly policy: string
  readonly binding?: string
  readonly webhook?: string
  readonly effect: AuditEffect
  readonly message: string
  readonly change?: AuditChange
  readonly count: number
  /** Most first; the rest is in `otherNamespaces`. */
  readonly namespaces: readonly { readonly namespace: string; readonly count: number }[]
  readonly otherNamespaces: number
  /** The first of its objects. */
  readonly examples: readonly AuditedObject[]
}

/** What makes the answer of an audit less than whole, and what it takes for granted; in sentences. */
export interface AuditRemarks {
  readonly gaps: readonly string[]
  readonly assumptions: readonly string[]
  /** Absent if the cluster has no policy engine and no reports. */
  readonly engines?: EngineReport
  /** Whether engine results and gaps keep their severity in SARIF. Otherwise they are notes. */
  readonly countsEngines?: boolean
}

export interface AuditTotals {
  readonly objects: number
  /** Pairs of object and policy that were evaluated. */
  readonly evaluations: number
  readonly findings: number
  /** Of the findings, how many are counted and no more: a file lacks them. */
  readonly omitted: number
  /** Of the findings, how many are in no group, because too many are unlike. */
  readonly ungrouped: number
  readonly byEffect: Readonly<Partial<Record<AuditEffect, number>>>
  /** Of a trial. */
  readonly byChange: Readonly<Partial<Record<AuditChange, number>>>
  /** Of a trial: what comes by the draft. */
  readonly newByEffect: Readonly<Partial<Record<AuditEffect, number>>>
}
