import type { FindingObject } from '#shared/admission/findings/types.ts'
import type { ResourceInfo, WantedObjects } from '#shared/kube/index.ts'
import type { ExpressionTexts, SeenExpressions } from '#shared/policy/findings/expressions.ts'
import type { Probe } from '#shared/policy/findings/probedRequest.ts'
import type { Trial, TrialSubject } from '#shared/policy/findings/trials.ts'

/** What findings ask of a computing thread: whatever compiles or runs expressions of a cluster. */
export type FindingJob =
  | { readonly type: 'compile'; readonly texts: ExpressionTexts; readonly minor: number }
  | {
      readonly type: 'holds'
      readonly texts: ExpressionTexts
      readonly minor: number
      readonly probe: Probe
    }
  | {
      readonly type: 'try'
      readonly texts: ExpressionTexts
      readonly minor: number
      /** The policy or webhook; its field is what stands before those of expressions. */
      readonly owner: FindingObject
      readonly matchers: TrialSubject['matchers']
      readonly params: unknown
      /** Kinds whose objects the world was told; namespaces are told with them. */
      readonly samples: readonly Sample[]
    }

/** A kind in one namespace, or in all if `namespace` is empty. */
export interface Sample {
  readonly info: ResourceInfo
  readonly namespace: string
}

/** Objects of one kind that expressions are tried on. */
export const objectsOfKind = 50

/** All objects of a kind, as a world is told them for trials. */
export function allOfKind({ group, version, kind }: ResourceInfo, namespace = ''): WantedObjects {
  return { group, version, kind, namespace, name: '' }
}

export interface Tried {
  readonly trials: readonly Trial[]
  /** Objects that were not tried because their namespaces are not known. */
  readonly leftAside: number
}

export interface FindingAnswers {
  readonly compile: SeenExpressions
  readonly holds: boolean
  readonly try: Tried
}
