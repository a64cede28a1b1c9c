import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { ObjectQuery, ResourceInfo } from '#shared/kube/index.ts'
import type { ExpressionSet, ExpressionTexts } from '#shared/policy/findings/expressions.ts'
import type { ProbeRequest } from '#shared/policy/findings/probeRequest.ts'
import type { ExpressionOwner, SampleRun } from '#shared/policy/findings/sampleEvaluator.ts'

interface ExpressionJob {
  readonly texts: ExpressionTexts
  /** The Kubernetes minor version. */
  readonly minor: number
}

export interface SampleJob extends ExpressionJob {
  readonly type: 'evaluateSamples'
  /** The policy or webhook. Its `field` is the prefix of each expression's field path. */
  readonly owner: FindingObject
  readonly matchers: ExpressionOwner['matchers']
  readonly params: unknown
  /** Kinds whose sample objects were sent to the worker, along with their namespaces. */
  readonly samples: readonly SampleSource[]
}

/** Worker jobs that compile or evaluate CEL for findings. */
export type FindingJob =
  | (ExpressionJob & { readonly type: 'compile' })
  | (ExpressionJob & { readonly type: 'matchConditions'; readonly request: ProbeRequest })
  | SampleJob

/** A kind in one namespace, or in all if `namespace` is empty. */
export interface SampleSource {
  readonly info: ResourceInfo
  readonly namespace: string
}

/** Maximum number of objects of each kind that expressions are evaluated against. */
export const maxSamplesPerKind = 50

/** Returns the query under which a kind's sample objects are stored in the cluster state. */
export function sampleQuery({ group, version, kind }: ResourceInfo, namespace = ''): ObjectQuery {
  return { group, version, kind, namespace, name: '' }
}

export interface SampleRunResults {
  readonly sampleRuns: readonly SampleRun[]
  /** Number of objects skipped because their namespace is unknown. */
  readonly skippedCount: number
}

export interface FindingJobResults {
  readonly compile: ExpressionSet
  readonly matchConditions: boolean
  readonly evaluateSamples: SampleRunResults
}
