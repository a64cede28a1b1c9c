import type { LinkedObject } from '#shared/kinds/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'

export type DriftCategory =
  | 'policy'
  | 'webhook'
  | 'podSecurity'
  | 'crd'
  | 'helm'
  | 'rbac'
  | 'application'
  | 'role'

/** Compared only on request, so that existing checks keep their results. */
export const driftInclusions = ['applications', 'roles'] as const
export type DriftInclusion = (typeof driftInclusions)[number]

/** `current`: every Pod uses the template. `rollingOut`: some may still use an older one. */
export type WorkloadStatus = 'current' | 'rollingOut' | 'notReady' | 'scaledToZero' | 'suspended' | 'noStatus'

/** The Pod template of one workload in one cluster. */
export interface WorkloadVersion {
  readonly status: WorkloadStatus | 'absent' | 'unknown'
  /** Without those of init containers. */
  readonly tags: readonly string[]
  readonly images: readonly string[]
}

export interface DriftApplication {
  readonly namespace: string
  readonly name: string
}

/** `extra`: the reference lacks the object. `unknown`: something that decides the result could not be read. */
export type DriftState = 'same' | 'different' | 'missing' | 'extra' | 'unknown'

export interface Difference {
  /** A few words, such as `Warn here, Deny in staging`. */
  readonly summary: string
  /** The object that differs in each cluster, such as a policy's parameter. Null if the cluster lacks it. */
  readonly object: LinkedObject | null
  readonly reference: LinkedObject | null
}

export interface DriftCell {
  readonly state: DriftState
  /** Empty for `same`. For `unknown`, the summary says what could not be read. */
  readonly differences: readonly Difference[]
  /** Changes whenever the differences do. Empty for `same` and `unknown`, which cannot be marked as expected. */
  readonly fingerprint: string
  /** True if the `expectedDrift` setting has the fingerprint. */
  readonly isExpected: boolean
}

export interface DriftItem {
  readonly id: string
  readonly category: DriftCategory
  /** From the reference, or from the first cluster that has the object. */
  readonly object: LinkedObject
  /** One for each context after the reference. */
  readonly cells: readonly DriftCell[]
  /** Set for a workload, and for an object that differs with the version of its application. */
  readonly application?: DriftApplication
  /** For a workload: one for each context, starting with the reference. */
  readonly versions?: readonly WorkloadVersion[]
}

export interface DriftMatrix {
  readonly isLoading: boolean
  /** The clusters that are still loading. `kinds` is empty while a cluster connects. */
  readonly pending: readonly { readonly context: ContextId; readonly kinds: readonly string[] }[]
  /** Rows with a difference come first, then by category and name. Workloads are listed even if the same. */
  readonly items: readonly DriftItem[]
  /** The number of objects that are the same in every cluster. */
  readonly sameCount: number
  /** What could not be read. Objects of these kinds may be missing from `items`. */
  readonly incomplete: readonly { readonly context: ContextId; readonly message: string }[]
}

/** The compared fields of an object in the reference and in another cluster. */
export type DriftSides = Readonly<Record<'reference' | 'object', KubeObject | null>>
