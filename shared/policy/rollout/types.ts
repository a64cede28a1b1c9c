import type { Rule } from '#shared/admission/model/rules.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { AuditorOptions } from '../audit/auditor.ts'
import { podSecurityKind } from '../audit/types.ts'
import type { CatalogBinding, CatalogNamespace, CatalogPolicy } from '../catalog/types.ts'

export const hasRollout = (kind: string): boolean =>
  kind === podSecurityKind ||
  /^((Cluster|(Namespaced)?Validating|ValidatingAdmission)?Policy|ConstraintTemplate)$/.test(kind)

/** Identifies a policy as audit results and the catalog do. */
export interface RolloutPolicy {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  readonly constraint?: string | undefined
}

export function toRolloutPolicy(
  { kind, name, ref }: CatalogPolicy,
  constraint?: CatalogBinding,
): RolloutPolicy {
  return { kind, name, namespace: ref?.namespace ?? '', constraint: constraint?.name }
}

export type Action = 'Deny' | 'Warn'

/** In the order in which they must be applied. */
export type Changes = readonly ObjectChange[]

export interface Exemption {
  readonly scope: 'workload' | 'namespace'
  /** The top-level owner of the violating object. */
  readonly workload: KubeObject
  readonly info: ResourceInfo
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  /** The rule of a ClusterPolicy or Policy. Defaults to all rules. */
  readonly rule?: string | undefined
  readonly reason: string
  /** Stops the evaluation that finds what the workload violates. */
  readonly limits?: Pick<AuditorOptions, 'isCanceled' | 'beforePolicy'>
}

export interface RolloutChange {
  readonly changes: Changes
  /** For an exception, these list everything that it lifts. */
  readonly warnings: readonly string[]
}

/** A part of a policy that has its own action in a namespace. */
export interface PolicyCheck {
  /** What the check rejects, such as `host ports`. It stays the same when the action changes. */
  readonly name: string
  readonly isDenied: boolean
}

/** The actions for one policy. Each throws an AppError if the engine cannot express the change. */
export interface Rollout {
  /** The name of the policy or constraint, then the names of its copies. */
  readonly names: readonly string[]
  /** The spec that contains the policy's rules. */
  readonly spec?: unknown
  /** The requests that the policy can deny. */
  readonly rules: readonly Rule[]
  /** Empty if the policy does not apply in the namespace. */
  getChecks(namespace: CatalogNamespace): readonly PolicyCheck[]
  /** Describes what changes from this rollout do besides setting an action or adding an exception. */
  getWarnings(changes: Changes): readonly string[]
  /** Sets the action everywhere: also in future namespaces, and for cluster-scoped objects. */
  setAction(action: Action): Changes
  denyIn(namespaces: readonly string[]): Changes
  exempt(exemption: Exemption): RolloutChange
}
