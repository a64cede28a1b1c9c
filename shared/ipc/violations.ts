import type { OwnerRow } from '#shared/policy/audit/owners.ts'
import type { AuditChange, AuditEffect } from '#shared/policy/audit/types.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

export interface Violation extends OwnerRow {
  /** The number of results grouped into this row. `members` may be truncated. */
  readonly count?: number
  /**
   * The number of objects that a rule was not evaluated for. Set only on the row that summarizes them,
   * whose `object` is blank.
   */
  readonly objects?: number
}

export interface ViolationGroup {
  /** Pass this as the query's `group` to list the group's members. */
  readonly key: string
  readonly name: string
  /** The policy's engine. Empty for a namespace. */
  readonly engine: string
  readonly violationCount: number
  /** The number of other results, such as errors and rules that were not evaluated. */
  readonly otherCount: number
  readonly time: number
}

/** A Gatekeeper constraint whose status lists only some violations, because Gatekeeper caps the list. */
export interface ViolationTruncation {
  readonly policy: string
  readonly binding: string
  readonly listed: number
  readonly total: number
}

export interface ViolationSources {
  readonly isLoading: boolean
  /** Whether the cluster serves PolicyReports or Gatekeeper constraints. */
  readonly hasReports: boolean
  /** Why reported violations may be missing or outdated. */
  readonly gaps: readonly string[]
  readonly truncations: readonly ViolationTruncation[]
  /** The ID of the completed audit whose results are included, or null. */
  readonly run: string | null
}

export interface ViolationsView extends ViolationSources {
  /** The stream ID for `violations.export`. */
  readonly id: string
  readonly start: number
  /** The visible window. Either `rows` or `groups` is empty. */
  readonly rows: readonly Violation[]
  readonly groups: readonly ViolationGroup[]
  /** The number of rows or groups that match the filter. */
  readonly matchCount: number
  /** The number of results before filtering. */
  readonly total: number
  readonly byEffect: Readonly<Partial<Record<AuditEffect, number>>>
  readonly newByEffect: ViolationsView['byEffect']
  readonly byChange: Readonly<Partial<Record<AuditChange, number>>>
}

/** Counts for one binding or constraint, or for a policy if the results have no binding. */
export interface ViolationCount {
  readonly kind: string
  readonly policy: string
  /** Empty for a cluster-scoped policy. */
  readonly namespace: string
  readonly binding?: string
  /** The namespace of the objects. Set only in the summary of one policy. */
  readonly objectNamespace?: string
  /** `count`, split by effect. */
  readonly byEffect: Readonly<Partial<Record<AuditEffect, number>>>
  /** The number of violations, counting each top-level owner once. */
  readonly count: number
  /** The number of violations reported by the cluster, excluding audit results. */
  readonly reported: number
  /** True if Gatekeeper truncated the constraint's violation list, so `reported` is a lower bound. */
  readonly isCapped?: boolean
  /** True if the count may be too low, because some results are errors, unknown or truncated. */
  readonly isPartial: boolean
}

export interface ViolationSummary extends ViolationSources {
  readonly counts: readonly ViolationCount[]
}

const nameSchema = z.string().max(1024)

const scopeSchema = z.strictObject({
  context: contextId,
  /** The ID of the audit to include. Defaults to the context's latest audit that used no draft policies. */
  run: z.string().max(100).optional(),
  /** Names of policies or constraints. */
  policies: z.array(nameSchema).max(2000).optional(),
  policyKind: nameSchema.optional(),
  namespaces: z.array(nameSchema).max(2000).optional(),
  object: z
    .strictObject({ group: nameSchema, kind: nameSchema, namespace: nameSchema, name: nameSchema })
    .optional(),
})

const querySchema = z.strictObject({
  start: z.int().min(0),
  count: z.int().min(0).max(1000),
  /** Words that must all occur in a row. */
  text: z.string().max(1000).optional(),
  effect: nameSchema.optional(),
  change: nameSchema.optional(),
  /** Lists every result instead of one row for each top-level owner. */
  isUnfolded: z.boolean().optional(),
  groupBy: z.enum(['policy', 'namespace']).optional(),
  /** Lists the members of this group instead of the groups. */
  group: z.string().max(4096).optional(),
  sort: z.strictObject({ column: nameSchema, descending: z.boolean() }).optional(),
})

export type ViolationScope = z.infer<typeof scopeSchema>
export type ViolationQuery = z.infer<typeof querySchema>

export const violations = {
  /** A window of the results from the audit, PolicyReports and constraint status. */
  'violations.view': stateStream<ViolationsView>()(scopeSchema.extend({ query: querySchema }), querySchema),
  /** Counts by policy and binding. With `policies`, also by Kyverno rule and by the objects' namespace. */
  'violations.summary': stateStream<ViolationSummary>()(
    scopeSchema.pick({ context: true, run: true, policies: true, policyKind: true, namespaces: true }),
    noParams,
  ),
  /** The filtered results of an open view as CSV. */
  'violations.export': method<string>()(z.strictObject({ id: nameSchema })),
  'violations.save': method<{ readonly path: string }>()(
    z.strictObject({ id: nameSchema, folder: z.string().min(1).max(4096) }),
  ),
}
