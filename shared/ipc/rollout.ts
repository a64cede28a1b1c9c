import type { Commit } from '#shared/gitops/index.ts'
import type { CoverageState } from '#shared/policy/catalog/types.ts'
import { hasRollout } from '#shared/policy/rollout/types.ts'
import { method } from './define.ts'
import { contextId, z } from './schemas.ts'
import type { Plan } from './writes.ts'

const name = z.string().max(1024)
const policy = z.strictObject({
  kind: name.refine(hasRollout),
  namespace: name,
  name,
  constraint: name.optional(),
})
const targetSchema = z.strictObject({ context: contextId, policy })

const changeSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('setAction'), action: z.enum(['Deny', 'Warn']) }),
  z.strictObject({ type: z.literal('denyIn'), namespaces: z.array(name).min(1).max(10_000) }),
  z.strictObject({
    type: z.literal('exempt'),
    scope: z.enum(['workload', 'namespace']),
    object: z.strictObject({ apiVersion: name, kind: name, namespace: name, name }),
    /** The traced object, which may not exist in the cluster. */
    manifest: z.record(z.string(), z.unknown()).optional(),
    rule: name.optional(),
    reason: name,
  }),
])
const requestSchema = targetSchema.extend({ change: changeSchema })

export type RolloutRequest = z.infer<typeof requestSchema>
export type ExemptRequest = Extract<RolloutRequest['change'], { type: 'exempt' }>

export interface NamespaceReadiness {
  /** Empty for cluster-scoped objects, whose `state` is null. */
  readonly name: string
  readonly state: CoverageState | 'partlyEnforced' | null
  /** Why the policy cannot be enforced here. */
  readonly blocker?: string | undefined
  /** The number of top-level owners that the enforced policy would deny. A minimum if `isPartial`. */
  readonly violations: number
  readonly isPartial: boolean
}

export type Readiness = Readonly<{ namespaces: readonly NamespaceReadiness[]; gaps: readonly string[] }>

export interface RolloutCommits {
  readonly commits: readonly Commit[]
  /** The changed objects that the commits do not cover. */
  readonly omitted: readonly string[]
}

/** Enforce and Add exception. Each method throws an AppError if the policy cannot be read or changed that way. */
export const rollout = {
  /** Audits what enforcing the policy everywhere would deny, for each namespace that it applies to. */
  'rollout.readiness': method<Readiness>()(targetSchema),
  /** Returns warnings about the change, without a dry run. An exception's reason can still be empty. */
  'rollout.check': method<{ readonly warnings: readonly string[]; readonly hasCommits: boolean }>()(
    requestSchema,
  ),
  /** What to commit if Flux or Argo CD manages the objects. */
  'rollout.commits': method<RolloutCommits>()(requestSchema),
  'rollout.plan': method<Plan>()(requestSchema),
  /** Saves the changed objects as YAML in a local folder. */
  'rollout.save': method<{ readonly path: string }>()(requestSchema.extend({ folder: z.string().max(4096) })),
}
